#pragma once

#include "gateway/market/feed_clock.hpp"
#include "gateway/market/topic_table.hpp"

#include <vector>

namespace cafnode::gateway {

/// Finds the topics whose values no longer hold although their connection lives, calls them stale, and says when to
/// repair them. Pure.
///
/// Exchanges send only what changes, so silence proves nothing. A topic needs evidence against it: its own timestamps,
/// another channel of its instrument, a pace that the exchange promises, or a new subscription that brings nothing.
class feed_watch {
public:
  static constexpr std::chrono::seconds late_max{3};
  /// For so long a book may be crossed, or stand still while its ticker shows other best prices; and the reverse.
  static constexpr std::chrono::seconds contradicted_max{2};
  static constexpr std::chrono::seconds first_update_max{4};
  /// A ticker that is silent for so long is subscribed anew; sooner if price limits need its mark price.
  static constexpr std::chrono::seconds quiet_max{10};
  static constexpr std::chrono::milliseconds mark_quiet_max{2'500};
  /// Where subscriptions are scarce and no stream repeats the mark price, tickers that are silent for half of this
  /// time are subscribed anew together, once in this time.
  static constexpr std::chrono::seconds scarce_check_gap{60};
  /// A book is fetched anew when fewer levels than these are left of a side of its snapshot.
  static constexpr std::size_t known_levels_min = 20;
  /// The first repair is made at once. The pause then doubles, and starts again after `calm_after` without a fault.
  static constexpr std::chrono::seconds repair_pause_min{2};
  static constexpr std::chrono::seconds repair_pause_max{64};
  static constexpr std::chrono::seconds calm_after{30};

  struct repairs {
    std::vector<topic_name> topics; // to be subscribed anew
    bool needs_connection = false;  // that has not helped: another connection may
  };

  /// `topics` outlives it.
  explicit feed_watch(topic_table& topics) : topics_{topics} {}

  /// Dates the mark price of an update. False: the update does not hold, and is not to be published.
  [[nodiscard]] bool admit(topic& of, market_update& update);

  /// Several times a second, while the connection is live. `may_check`: quiet tickers may be subscribed anew now.
  [[nodiscard]] repairs look(base::time_point now, bool may_check);

  /// Its subscription has ended: what comes next is of a new one.
  static void on_unsubscribed(topic& of);

  /// From now on updates come over another connection. `has_gap`: the market may have moved unheard in between.
  void on_new_connection(bool has_gap);

  [[nodiscard]] feed_clock& clock() noexcept { return clock_; }

private:
  [[nodiscard]] bool is_on_time(topic& of, const market_update& update);
  [[nodiscard]] bool date_mark(topic& of, market_update& update);
  void look_at_book(topic& book, base::time_point now);
  void look_at_ticker(topic& ticker, base::time_point now);
  void look_at_trades(topic& trades, base::time_point now);
  [[nodiscard]] bool is_contradicted(topic& suspect, topic_kind witness_kind, base::time_point now);
  [[nodiscard]] bool needs_check(const topic& of, base::time_point now) const;
  [[nodiscard]] bool needs_scarce_check(const topic& ticker, base::time_point now) const;

  topic_table& topics_;
  feed_clock clock_;
  base::time_point look_from_{};
  base::time_point check_from_{};
  base::time_point scarce_check_from_{};
  base::time_point new_connection_from_{};
};

} // namespace cafnode::gateway
