#pragma once

#include "actors/egress/address_budget.hpp"
#include "actors/venues/rate_rule.hpp"
#include "conf/node_config.hpp"

#include <string>
#include <vector>

namespace cafnode::egress {

struct route;

/// One outgoing address at an exchange that has address rules.
struct outgoing_address {
  std::string exchange;
  std::string address; // as configured; else "host HOST" or "node NAME"
  std::string proxy;   // empty: direct
  venues::address_rules rules{};
  std::vector<budget_id> names{}; // under which it is banned: for each host of the exchange
  budget_id dials = 0;            // under which these are counted
  budget_id requests = 0;
  std::uint32_t percent = 100; // of the limits, for all nodes
};

[[nodiscard]] const venues::address_rules& rules_of(const conf::exchange_config& exchange);

/// Whether the exchange counts or bans addresses by rules of its own.
[[nodiscard]] constexpr bool has_any(const venues::address_rules& rules) noexcept {
  return rules.ban_status != 0 || rules.region_status != 0 || rules.http_requests != 0 || rules.dials != 0;
}

[[nodiscard]] bool has_address_rules(const conf::node_config& config);

/// What `node` dials from without a proxy. Its own bans hold for it also when the address gets another name.
[[nodiscard]] outgoing_address direct_address(const conf::exchange_config& exchange, const conf::node_config& config,
                                              const std::string& node);

[[nodiscard]] outgoing_address proxy_address(const conf::exchange_config& exchange, const route& through,
                                             std::uint32_t share_percent);

} // namespace cafnode::egress
