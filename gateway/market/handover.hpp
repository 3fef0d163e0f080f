#pragma once

#include "gateway/market/feed_item.hpp"

#include <chrono>
#include <optional>
#include <utility>
#include <vector>

namespace cafnode::gateway {

/// Decides when a successor replaces the connection that delivers now, and holds the successor's feed until then.
///
/// Once the successor has subscribed, it gets all that follows. What came before is in the old connection's batches; a
/// heartbeat that is sent there a batch later is answered behind them. Pure.
class handover {
public:
  /// For the successor's set-up, and again for the old connection's answer.
  static constexpr std::chrono::seconds step_deadline{5};
  /// The exchange's 100 ms, and a margin.
  static constexpr std::chrono::milliseconds batch_interval{150};
  /// New subscriptions wait for the switch, but no longer than this.
  static constexpr std::chrono::seconds subscription_wait_max{1};
  static constexpr std::size_t held_bytes_max = std::size_t{32} << 20U;

  enum class step : std::uint8_t {
    wait,
    probe_old, // send a heartbeat on the old connection
    switch_over,
    drop_successor,
    drop_old // it lags by more than the deadline
  };

  struct status {
    bool is_successor_live = false;
    bool has_successor_failed = false;
    base::time_point old_confirmed{}; // when the latest heartbeat that the old connection got an answer to was sent
    bool was_old_held = false;        // its unanswered heartbeat has waited for the address's budget
    bool has_new_topics = false;
  };

  /// Without channels nothing can be missed, so the old connection is not asked.
  handover(base::time_point now, bool has_channels) : deadline_{now + step_deadline}, has_channels_{has_channels} {}

  void hold(feed_item item);
  [[nodiscard]] step next(const status& is, base::time_point now);

  [[nodiscard]] std::vector<feed_item> take_held() { return std::exchange(held_, {}); }

private:
  base::time_point deadline_;
  bool has_channels_;
  std::optional<base::time_point> probe_from_;
  std::optional<base::time_point> topics_wait_until_;
  bool has_probed_ = false;
  bool is_spoiled_ = false; // the successor's feed has a gap, or is too much to hold
  std::vector<feed_item> held_;
  std::size_t held_bytes_ = 0;
};

} // namespace cafnode::gateway
