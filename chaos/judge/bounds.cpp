#include "chaos/judge/bounds.hpp"

#include "actors/venues/registry.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "conf/venue_profile.hpp"

#include <algorithm>

namespace cafnode::chaos {

bounds bounds_on(std::string_view venue, std::chrono::milliseconds query_lag, std::chrono::milliseconds cancel_after) {
  const auto& row = *venues::find_venue(venue);
  bounds limits;
  limits.absence_margin_us = 1000 * (query_lag.count() != 0 ? query_lag.count() : row.proof.lag_max_ms);
  limits.question_us *= row.takeover.lookup_requests;
  if (row.proof.cancels_absent && row.takeover.open_orders_per_page != 0) {
    constexpr std::int64_t proof_requests = 4; // a look-up, and the pages of open orders and of trades
    const auto rate = conf::default_exchange(*venue_named(venue)).rate;
    limits.question_us = proof_requests * row.query_credits * 100'000'000 / (rate.other_per_second * rate.use_percent);
  }
  limits.look_every_us =
      std::max<std::int64_t>(limits.look_every_us, std::chrono::microseconds{row.orders.poll_every}.count());
  limits.ends_with_connection = row.orders.end_with_connection;
  limits.only_acknowledges = row.orders.only_acknowledges;
  limits.remembers_labels = row.proof.remembers_labels;
  limits.client_pings = row.keep_alive == venues::keep_alive::asks;
  limits.reports_limits = !row.rate_rules.empty();
  limits.ban_us = std::chrono::microseconds{row.address.ban_lasts}.count();
  limits.warns_of_bans = row.address.warning_status != 0;
  limits.weight_window_us = limits.warns_of_bans ? std::chrono::microseconds{row.address.http_window}.count() : 0;
  if (row.address.dials != 0 && row.address.dial_window <= std::chrono::seconds{1})
    limits.dial_gap_us = std::chrono::microseconds{row.address.dial_window}.count() * 11 / 10; // as the node counts it
  const auto& own = simulated(venue_named(venue).value_or(conf::venue{}));
  limits.has_listen_key = own.has_listen_key;
  limits.announces_restarts = own.announces_restarts;
  limits.timer_path = own.timer_path;
  limits.tells_timer_cancels = row.orders.tells_cancel_cause;
  limits.cancel_after_us = std::chrono::microseconds{cancel_after}.count();
  return limits;
}

} // namespace cafnode::chaos
