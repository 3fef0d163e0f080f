#include "chaos/judge/bounds.hpp"

#include "actors/venues/registry.hpp"

namespace cafnode::chaos {

bounds bounds_on(std::string_view venue, std::chrono::milliseconds query_lag) {
  const auto& row = *venues::find_venue(venue);
  bounds limits;
  limits.absence_margin_us = 1000 * (query_lag.count() != 0 ? query_lag.count() : row.proof.lag_max_ms);
  limits.question_us *= row.takeover.lookup_requests;
  limits.ends_with_connection = row.orders.end_with_connection;
  limits.only_acknowledges = row.orders.only_acknowledges;
  limits.remembers_labels = row.proof.remembers_labels;
  limits.client_pings = row.keep_alive == venues::keep_alive::asks;
  limits.reports_limits = !row.rate_rules.empty();
  limits.ban_us = std::chrono::microseconds{row.address.ban_lasts}.count();
  return limits;
}

} // namespace cafnode::chaos
