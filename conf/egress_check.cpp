#include "conf/egress_check.hpp"

#include "conf/egress_source.hpp"
#include "conf/scalar.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <limits>
#include <map>
#include <set>

namespace cafnode::conf {

namespace {

/// The connections to one host through one group.
struct group_use {
  const exchange_config* exchange = nullptr;
  std::string path; // of the first key that names the group
  std::size_t connections = 0;
};

fault use_fault(severity level, std::string path, std::string message, std::string hint) {
  fault out;
  out.code = fault_code::contradiction;
  out.severity = level;
  out.path = std::move(path);
  out.message = std::move(message);
  out.hint = std::move(hint);
  return out;
}

/// The most outgoing addresses of each group.
std::map<std::string, std::size_t> addresses_by_group(const egress_config& egress) {
  std::set<std::pair<std::string, std::string>> seen;
  std::map<std::string, std::size_t> counts;
  for (const auto& proxy : egress.proxies)
    counts[proxy.group] += seen.emplace(proxy.group, outgoing_address(proxy)).second ? 1U : 0U;
  for (const auto& group : egress.groups)
    counts[group.name] = std::max<std::size_t>(counts[group.name], group.size == 0 ? proxies_max : group.size);
  return counts;
}

/// By group and host. `named` is the section as the node's configuration has it.
std::map<std::pair<std::string, std::string>, group_use> uses_of(const node_config& config,
                                                                 const egress_config& named) {
  std::map<std::pair<std::string, std::string>, group_use> uses;
  for (const auto& exchange : config.exchanges)
    for (const auto& entry : exchange.connections) {
      const auto group = egress_group(named, exchange.egress, entry.egress);
      if (group.empty())
        continue;
      const auto path = entry.egress.empty()
                            ? fmt::format("exchanges.{}.egress", exchange.name)
                            : fmt::format("exchanges.{}.connections.{}.egress", exchange.name, entry.name);
      auto& use = uses.try_emplace({group, exchange.url.host}, group_use{&exchange, path, 0}).first->second;
      use.connections += entry.is_pool ? std::min(entry.count, entry.pool.node_max) : entry.count;
    }
  return uses;
}

fault missing_group(const std::string& group, const group_use& use, const std::map<std::string, std::size_t>& groups) {
  std::vector<std::string_view> names{no_egress};
  for (const auto& each : groups)
    names.emplace_back(each.first);
  const auto meant = nearest(group, names);
  return use_fault(severity::error, use.path,
                   fmt::format("{}: the group '{}' has no proxy and no list", use.path, group),
                   meant.empty() ? "name a group of the egress section, or write 'egress: none' to dial directly"
                                 : fmt::format("did you mean '{}'?", meant));
}

/// Proxies that are all in named groups serve only those who name them, which is easy to forget.
void note_direct_dials(const node_config& config, std::vector<fault>& faults) {
  const auto names_none = [](const connection_config& entry) { return entry.egress.empty(); };
  for (const auto& exchange : config.exchanges)
    if (exchange.egress.empty() && std::ranges::any_of(exchange.connections, names_none))
      faults.push_back(use_fault(
          severity::warning, fmt::format("exchanges.{}.egress", exchange.name),
          fmt::format("exchanges.{} dials directly: it names no group, and no proxy is in 'default'", exchange.name),
          "write 'egress: GROUP', or 'egress: none' if that is meant"));
}

std::vector<fault> check_uses(const node_config& config, const egress_config& whole) {
  const auto groups = addresses_by_group(whole);
  std::vector<fault> faults;
  for (const auto& [place, use] : uses_of(config, config.egress)) {
    const auto& rate = use.exchange->rate;
    const std::size_t sockets = rate.address_connections * whole.share_percent / 100;
    const auto group = groups.find(place.first);
    if (group == groups.end())
      faults.push_back(missing_group(place.first, use, groups));
    else if (sockets == 0 || rate.address_burst * whole.share_percent < 100)
      faults.push_back(
          use_fault(severity::error, "egress.share_percent",
                    fmt::format("egress.share_percent: {} % of what {} allows an address is less than one {}",
                                whole.share_percent, use.exchange->name, sockets == 0 ? "socket" : "request"),
                    "raise it, or the exchange's rate.address if that is too low"));
    else if (use.connections > sockets * group->second)
      faults.push_back(use_fault(
          severity::warning, use.path,
          fmt::format("{}: {} connections do not fit the {} sockets of the group '{}' ({} for each outgoing address): "
                      "the rest waits",
                      use.path, use.connections, sockets * group->second, place.first, sockets),
          "add proxies; those on one host count as one unless each has an `address`"));
  }
  if (!groups.empty() && !has_default_group(config.egress))
    note_direct_dials(config, faults);
  return faults;
}

/// A list's file may be written after the node has started.
void check_list_files(const egress_config& whole, std::vector<fault>& faults) {
  for (const auto& group : whole.groups)
    for (auto& each : group.file.empty() ? std::vector<fault>{} : read_proxy_list(group).faults) {
      if (each.code == fault_code::not_readable || each.code == fault_code::empty)
        each.severity = severity::warning;
      faults.push_back(std::move(each));
    }
}

} // namespace

std::vector<fault> check_egress_use(const node_config& config) {
  return config.egress.file.empty() ? check_uses(config, config.egress) : std::vector<fault>{};
}

bool is_about_group_use(const fault& found) noexcept {
  return found.code == fault_code::contradiction && found.path.ends_with(".egress");
}

void check_egress_files(loaded& into, bool with_lists) {
  if (!into.usable())
    return;
  auto whole = load_egress(into.config.egress);
  std::ranges::move(whole.faults, std::back_inserter(into.faults));
  if (!into.usable())
    return;
  for (auto& each : check_uses(into.config, whole.config)) {
    each.file = whole.config.file.empty() ? "egress" : whole.config.file;
    if (std::ranges::count(into.faults, each.message, &fault::message) == 0)
      into.faults.push_back(std::move(each));
  }
  if (with_lists)
    check_list_files(whole.config, into.faults);
}

} // namespace cafnode::conf
