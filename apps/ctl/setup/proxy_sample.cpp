#include "apps/ctl/setup/proxy_sample.hpp"

#include "actors/egress/proxy_dial.hpp"
#include "conf/egress_source.hpp"
#include "conf/proxy_variables.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::setup {

namespace {

void add_file_faults(const std::vector<conf::fault>& faults, findings& found) {
  for (const auto& each : faults)
    found.push_back(
        {"egress", each.severity == conf::severity::error ? verdict::fail : verdict::warn,
         fmt::format("{}{}: {}", each.file, each.line == 0 ? "" : fmt::format(":{}", each.line), each.message),
         each.hint.empty() ? "correct the file" : each.hint});
}

bool has_barred_address(const proxy_facts& proxy) {
  return proxy.state == "banned" || proxy.state == "refused";
}

void add_proxy_faults(const proxy_facts& proxy, findings& found) {
  const auto warn = [&](const std::string& what, const char* advice) {
    found.push_back({"egress", verdict::warn, fmt::format("{}: {}", proxy.exchange, what), advice});
  };
  const auto cause = proxy.cause.empty() ? "" : ": " + proxy.cause;
  if (has_barred_address(proxy))
    warn(fmt::format("the address {} of {} is {}, so it was not tried{}", proxy.address, proxy.id, proxy.state, cause),
         "send nothing from that address; 'cafctl egress ls' shows how long the node waits");
  else if (proxy.state == "ejected" || (proxy.state == "checking" && !cause.empty()))
    warn(fmt::format("{} fails on the running node{}", proxy.id, cause), "correct or remove that proxy");
  if (!proxy.refused_key.empty())
    warn(fmt::format("the key of {} is refused through {}", proxy.refused_key, proxy.id),
         "put its address on the key's allow-list, then run 'cafctl egress check' on each node");
}

} // namespace

proxy_sample::proxy_sample(const conf::node_config& config, const std::vector<proxy_facts>& seen)
    : section_{config.egress} {
  if (auto unused = conf::unused_proxy_variables(config); !unused.empty())
    faults_.push_back({"egress", verdict::warn, std::move(unused), std::string{conf::proxy_variables_advice}});
  for (const auto& proxy : seen) {
    add_proxy_faults(proxy, faults_);
    for (const auto& exchange : config.exchanges)
      if (exchange.name == proxy.exchange && has_barred_address(proxy))
        barred_.emplace(exchange.url.host, proxy.address);
  }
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
    add_group(exchange, group, routes);
  return routes;
}

bool proxy_sample::is_barred(const conf::proxy_config& proxy, const conf::exchange_config& exchange) const {
  return barred_.contains({exchange.url.host, conf::outgoing_address(proxy)});
}

void proxy_sample::add_group(const conf::exchange_config& exchange, const std::string& group,
                             exchange_routes& routes) const {
  std::size_t count = 0, tried = 0;
  for (const auto& proxy : whole_.proxies) {
    if (proxy.group != group)
      continue;
    ++count;
    if (tried < sampled_proxies_max && !is_barred(proxy, exchange)) {
      ++tried;
      routes.proxies.push_back(proxy);
    }
  }
  const bool has_command = std::ranges::any_of(
      whole_.groups, [&group](const auto& each) { return each.name == group && !each.command.empty(); });
  if (count != 0 && tried == 0)
    routes.notes.push_back(
        {"egress", verdict::warn,
         fmt::format("{} was not dialed: it has banned or refused every address of the group {}", exchange.name, group),
         "run this again afterwards, to compare the clocks too"});
  else if (count > tried)
    routes.notes.push_back(
        {"egress", verdict::ok,
         fmt::format("{}: {} of the {} proxies of the group {} were tried", exchange.name, tried, count, group)});
  else if (count == 0 && has_command)
    routes.notes.push_back({"egress", verdict::warn,
                            fmt::format("{} was not dialed: the group {} comes from a command", exchange.name, group),
                            "once the node runs, see 'cafctl egress ls'"});
  else if (count == 0)
    routes.notes.push_back(
        {"egress", verdict::fail,
         fmt::format("{} was not dialed: the group {} has no proxy for this node", exchange.name, group),
         "check the group's name and list, and the regions of its proxies"});
}

} // namespace cafnode::setup
