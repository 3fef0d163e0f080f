#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace cafnode::chaos {

/// How long a node may take to know something while nothing is wrong and its connection is live. Computed from what the
/// node is configured with, all in microseconds.
struct bounds {
  std::int64_t valid_for_us = 5'000'000;      // an order may still be on its way to the exchange for so long
  std::int64_t absence_margin_us = 2'000'000; // and queries may lag behind the book by this
  std::int64_t look_every_us = 5'000'000;     // how often the open orders are compared with what the stream told
  std::int64_t query_deadline_us = 5'000'000; // then a question whose answer was lost is asked again
  std::int64_t question_us = 50'000;          // one question: 500 credits, of which 10,000 come back each second
  std::int64_t travel_us = 1'000'000;         // there and back, and the exchange's own queue
  std::int64_t order_us = 250'000;            // one order: 5 come back each second, of which a node leaves some

  // From the venue's row.
  std::int64_t stop_overdue_us = 0;  // a request for a stop takes no deadline, and may arrive so much later
  bool ends_with_connection = true;  // cancel-on-disconnect takes the orders of one connection
  bool only_acknowledges = false;    // what a request did is told later, by the stream
  bool remembers_labels = false;     // so an order that was proven absent is sent again under its label
  bool client_pings = false;         // the exchange asks for no sign of life
  bool reports_limits = false;       // a request beyond a limit is refused, and the connection stays
  std::int64_t ban_us = 0;           // how long an address stays away after a ban; 0: the venue has none
  bool warns_of_bans = false;        // an address is told that it is over its limit before it is banned
  std::int64_t edits_max = 0;        // of one order; zero: more than a run makes
  std::int64_t weight_window_us = 0; // in which it counts the weight of requests then
  std::int64_t dial_gap_us = 0;      // between dials with the smallest share of a limit per second; 0: it has none
  bool has_listen_key = false;
  bool announces_restarts = false;
  std::string_view timer_path{};    // of the request that sets a cancel timer; empty: the venue has none
  bool tells_timer_cancels = false; // else they look like a person's
  std::int64_t cancel_after_us = 0; // of the nodes' timers; 0: they are not known to set any

  /// Whether a second order may get the label of one that has ended, and orders outlive their connection.
  [[nodiscard]] bool frees_labels() const noexcept { return !remembers_labels && !ends_with_connection; }

  /// Whether an order that was taken, and then dropped by the engine, is shown as cancelled by the exchange.
  [[nodiscard]] bool cancels_expired() const noexcept { return frees_labels() && only_acknowledges; }

  /// How many of so many requests may be refused for their rate.
  [[nodiscard]] std::size_t overruns_max(std::size_t requests) const noexcept {
    return reports_limits ? 2 + requests / 50 : 0;
  }

  /// Until what the exchange did is in the lists, whatever the stream kept to itself: two looks, and a new start.
  [[nodiscard]] std::int64_t shown_us(std::size_t orders) const noexcept {
    return look_every_us + absence_margin_us + doubt_us(orders);
  }

  /// Until what a loss took is placed again: known, and as many orders as the lowest tier takes.
  [[nodiscard]] std::int64_t restored_us(std::size_t orders) const noexcept {
    return shown_us(orders) + static_cast<std::int64_t>(orders) * order_us;
  }

  /// Until nothing is in doubt: the last order is either refused as late or known, and was asked about after that.
  [[nodiscard]] std::int64_t doubt_us(std::size_t orders) const noexcept {
    return valid_for_us + absence_margin_us + query_deadline_us + travel_us +
           static_cast<std::int64_t>(orders) * question_us;
  }
};

/// For nodes that trade on the venue of this name, which exists. `query_lag` is their setting; zero: the venue's own.
[[nodiscard]] bounds bounds_on(std::string_view venue, std::chrono::milliseconds query_lag = {},
                               std::chrono::milliseconds cancel_after = {});

} // namespace cafnode::chaos
