#include "apps/ctl/setup/proxy_sample.hpp"

#include "actors/egress/proxy_dial.hpp"
#include "conf/egress_source.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::setup {

namespace {

void add_file_faults(const std::vector<conf::fault>& faults, findings& found) {
  for (const auto& each : faults)
    found.push_back(
        {"egress", each.severity == conf::severity::error ? verdict::fail : verdict::warn,
         fmt::format("{}{}: {}", each.file, each.line == 0 ? "" : fmt::format(":{}", each.line), each.message),
         each.hint.empty() ? "correct the file" : each.hint});
}

} // namespace

proxy_sample::proxy_sample(const conf::node_config& config) : section_{config.egress} {
  auto read = conf::load_egress(section_);
  add_file_faults(read.faults, faults_);
  if (conf::has_errors(read.faults))
    return;
  whole_ = std::move(read.config);
  for (const auto& group : whole_.groups) {
    const auto list = group.file.empty() ? conf::proxy_list{} : conf::read_proxy_list(group);
    add_file_faults(list.faults, faults_);
    if (!conf::has_errors(list.faults))
      whole_.proxies.insert(whole_.proxies.end(), list.proxies.begin(), list.proxies.end());
  }
  std::erase_if(whole_.proxies, [&config](const auto& each) { return !egress::serves_region(each, config.region); });
}

exchange_routes proxy_sample::routes_to(const conf::exchange_config& exchange) const {
  std::set<std::string> groups;
  for (const auto& connection : exchange.connections)
    groups.insert(conf::egress_group(section_, exchange.egress, connection.egress));
  exchange_routes routes;
  routes.is_direct = groups.erase("") != 0;
  for (const auto& group : groups)
    add_group(exchange.name, group, routes);
  return routes;
}

void proxy_sample::add_group(const std::string& exchange, const std::string& group, exchange_routes& routes) const {
  std::size_t count = 0;
  for (const auto& proxy : whole_.proxies)
    if (proxy.group == group && ++count <= sampled_proxies_max)
      routes.proxies.push_back(proxy);
  const bool has_command = std::ranges::any_of(
      whole_.groups, [&group](const auto& each) { return each.name == group && !each.command.empty(); });
  if (count > sampled_proxies_max)
    routes.notes.push_back({"egress", verdict::ok,
                            fmt::format("{}: {} of the {} proxies of the group {} were tried", exchange,
                                        sampled_proxies_max, count, group)});
  else if (count == 0 && has_command)
    routes.notes.push_back({"egress", verdict::warn,
                            fmt::format("{} was not dialed: the group {} comes from a command", exchange, group),
                            "once the node runs, see 'cafctl egress ls'"});
  else if (count == 0)
    routes.notes.push_back({"egress", verdict::fail,
                            fmt::format("{} was not dialed: the group {} has no proxy for this node", exchange, group),
                            "check the group's name and list, and the regions of its proxies"});
}

} // namespace cafnode::setup
