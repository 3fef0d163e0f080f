#pragma once

#include "chaos/judge/judge.hpp"
#include "chaos/plan/proxy_plan.hpp"
#include "chaos/proxies/proxy_history.hpp"

#include <array>
#include <map>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// Situations that runs with proxies must meet now and then.
inline constexpr std::array<std::string_view, 10> proxy_hazards{
    "proxy_runs",  "proxy_failures", "failovers",  "sockets_at_share", "requests_at_share",
    "late_orders", "far_side_held",  "bans_heard", "restarts_in_ban",  "orders_moved"};

struct proxy_findings {
  std::vector<violation> violations; // the first of each rule and excuse
  std::map<std::string_view, std::size_t> hazards;
};

/// Checks what the proxies and the exchange saw. A rule that finds nothing to check is reported as `egress_unchecked`.
/// Pure.
[[nodiscard]] proxy_findings check_proxies(const proxy_history& history, const address_share& share,
                                           const exchange_story& exchange);

/// The hazards of a sweep in one line; empty if it had no run with proxies.
[[nodiscard]] std::string summarize_proxy_hazards(const std::map<std::string, std::uint64_t, std::less<>>& counters);

/// A sentence for each hazard that a sweep with at least 100 such runs never met. With an `address_load` above 1 the
/// shares are drawn too wide to be reached.
[[nodiscard]] std::vector<std::string>
missing_proxy_hazards(const std::map<std::string, std::uint64_t, std::less<>>& counters, std::uint32_t address_load);

/// Each socket as a line of a story.
[[nodiscard]] std::string to_text(const dial_record& dial);

} // namespace cafnode::chaos
