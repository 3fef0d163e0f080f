#include "chaos/script/proxy_checks.hpp"

#include "conf/node_config.hpp"
#include "conf/venue_profile.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace cafnode::chaos {

namespace {

struct address_use {
  std::size_t opened = 0;
  bool has_peak = false;
  double connections = 0;
  double requests = 0;
};

using address_uses = std::map<std::string, address_use>;

std::string audit_text(const boost::json::object& line, std::string_view key) {
  const auto* value = line.if_contains(key);
  return value != nullptr && value->is_string() ? std::string{value->get_string()} : std::string{};
}

double audit_number(const boost::json::object& line, std::string_view key) {
  const auto* value = line.if_contains(key);
  return value != nullptr && value->is_number() ? value->to_number<double>() : 0;
}

void add_audit_line(std::string_view text, address_uses& uses) {
  boost::system::error_code torn; // the exchange may be writing the last one
  const auto value = boost::json::parse(text, torn);
  const auto* line = value.if_object();
  const auto kind = line == nullptr ? std::string{} : audit_text(*line, "kind");
  if (kind == "opened" || kind == "upgrade_refused")
    ++uses[host_of_peer(audit_text(*line, "peer"))].opened;
  if (kind != "address_peak")
    return;
  auto& use = uses[audit_text(*line, "address")];
  use.has_peak = true;
  use.connections = std::max(use.connections, audit_number(*line, "connections"));
  use.requests = std::max(use.requests, audit_number(*line, "requests"));
}

address_uses uses_in(std::string_view audit) {
  address_uses uses;
  while (!audit.empty()) {
    const auto end = std::min(audit.find('\n'), audit.size() - 1) + 1;
    add_audit_line(audit.substr(0, end), uses);
    audit.remove_prefix(end);
  }
  return uses;
}

void conclude_check(recorded_check& check, const std::vector<std::string>& problems, std::string summary) {
  check.result = problems.empty() ? finding::passed : finding::failed;
  check.found = problems.empty() ? std::move(summary) : fmt::format("{}", fmt::join(problems, "; "));
}

recorded_check check_never_direct(recorded_check check, const address_uses& uses,
                                  const std::vector<proxy_status>& proxies) {
  check.id = "never-direct";
  check.wants = "the exchange sees only the addresses of the proxies";
  std::vector<std::string> problems;
  std::size_t opened = 0;
  for (const auto& [address, use] : uses) {
    opened += use.opened;
    if (std::ranges::count(proxies, address, &proxy_status::address) == 0)
      problems.push_back(fmt::format("{} is no proxy, and the exchange saw it (connections: {})", address, use.opened));
  }
  if (opened == 0)
    problems.emplace_back("the exchange's log has no connection, so nothing was checked");
  conclude_check(check, problems, fmt::format("{} connections from {} addresses", opened, uses.size()));
  return check;
}

recorded_check check_within_share(recorded_check check, const address_uses& uses,
                                  const std::vector<proxy_status>& proxies, const address_share& share) {
  check.id = "within-share";
  check.wants = fmt::format("no address has over {} connections, or a burst of over {} requests at {} a second",
                            share.sockets, share.burst, share.per_second);
  std::vector<std::string> problems;
  address_use most;
  for (const auto& proxy : proxies) {
    const auto found = uses.find(proxy.address);
    const auto use = found == uses.end() ? address_use{} : found->second;
    const auto held = std::chrono::duration<double>{proxy.longest_hold}.count();
    const auto connections = held > 0 ? static_cast<double>(proxy.clients_max) : use.connections;
    const auto burst = static_cast<double>(share.burst) + static_cast<double>(share.per_second) * held;
    if (use.opened > 0 && !use.has_peak)
      problems.push_back(fmt::format("the exchange's log has no address_peak of {}", proxy.name));
    if (connections > static_cast<double>(share.sockets))
      problems.push_back(fmt::format("{} had {:g} connections at once", proxy.name, connections));
    if (use.requests > burst)
      problems.push_back(
          fmt::format("{} had a burst of {:g} requests, of {:g} allowed", proxy.name, use.requests, burst));
    most = {0, most.has_peak || use.has_peak, std::max(most.connections, connections),
            std::max(most.requests, use.requests)};
  }
  if (problems.empty() && !most.has_peak)
    problems.emplace_back("the exchange's log has no address_peak of a proxy, so nothing was checked");
  conclude_check(check, problems,
                 fmt::format("at most {:g} connections and a burst of {:g}", most.connections, most.requests));
  return check;
}

} // namespace

address_share default_share(conf::venue venue) {
  const auto limits = conf::default_exchange(venue).rate;
  const auto percent = conf::egress_config{}.share_percent;
  return {limits.address_connections * percent / 100, limits.address_per_second * percent / 100,
          limits.address_burst * percent / 100};
}

std::string host_of_peer(std::string_view peer) {
  return std::string{std::ranges::count(peer, ':') == 1 ? peer.substr(0, peer.find(':')) : peer};
}

std::vector<recorded_check> check_proxy_use(std::string_view audit, const std::vector<proxy_status>& proxies,
                                            std::int64_t at_us, conf::venue venue) {
  if (proxies.empty())
    return {};
  recorded_check check;
  check.phase = run_phase::rest;
  check.at_us = at_us;
  const auto uses = uses_in(audit);
  return {check_never_direct(check, uses, proxies), check_within_share(check, uses, proxies, default_share(venue))};
}

} // namespace cafnode::chaos
