#pragma once

#include "actors/venues/binance/connection.hpp"
#include "actors/venues/binance/decode_answer.hpp"
#include "actors/venues/rest/ping_watch.hpp"

#include <array>

namespace cafnode::binance {

/// Asks the lanes for signs of life: Binance itself pings only every three minutes. On a socket of streams that is
/// free, but must not be too often. On the trade lane it costs weight, so that lane is spared where there is another.
class probes {
public:
  static constexpr std::chrono::milliseconds stream_gap{300};
  static constexpr std::chrono::milliseconds trade_gap{900};
  /// On a socket of streams. A stalled link delivers them at once, and Binance closes it beyond ten in a second.
  static constexpr std::size_t unanswered_max = 4;
  static constexpr std::chrono::seconds patience_min{5};

  explicit probes(connection& link) : link_{link} {}

  void start() { last_beat_ = link_.now().steady; }

  /// `machine::answer_heartbeat`. `has_second`: the second lane is open.
  void ask_all(bool has_second);

  /// An order has no answer: is it the answer that was lost, or the lane?
  void ask_trade_lane();

  /// `machine::probe_orders`. While the trade lane is spared, the other one stands for it.
  void ask_for_orders() { ask(is_trade_lane_spared() ? private_lane : trade_lane, true); }

  /// Any answer shows life, also an error. Gives when it was asked for, if that is known.
  std::optional<base::time_point> on_answer(venues::lane from, venues::request_id id);

  /// What the trade lane says of the address's weight. Near its limit that lane is not asked until the next minute.
  void heard_weight(limit_use weight);

  /// The lane that does not answer, if any.
  [[nodiscard]] std::optional<venues::lane> tick();
  [[nodiscard]] std::optional<base::time_point> next_due() const;

private:
  struct lane_state {
    venues::request_id last_id = 0;
    std::optional<base::time_point> sent{};
    std::optional<base::time_point> owed{}; // one is to be sent then
    std::size_t unanswered = 0;
  };

  void ask(venues::lane on, bool at_once);

  [[nodiscard]] bool is_trade_lane_spared() const { return link_.is_held() || link_.now().steady < spared_until_; }

  [[nodiscard]] base::time_point beat_due() const { return last_beat_ + link_.config().heartbeat_interval; }

  connection& link_;
  venues::rest::ping_watch watch_{2};
  std::array<lane_state, 2> lanes_{};
  base::time_point last_beat_{};
  base::time_point spared_until_{};
  bool owes_beat_ = false; // `test_requested` was told
};

} // namespace cafnode::binance
