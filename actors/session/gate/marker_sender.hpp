#pragma once

#include "actors/session/gate/gate_core.hpp"
#include "actors/session/gate/unlogged_orders.hpp"

#include <deque>
#include <map>
#include <set>

namespace cafnode::session::gate {

/// Sends the markers that proofs of absence wait for: see orders/marker.hpp. A marker is held to no limit of risk,
/// since the order in doubt may use up the limit. It obeys halts, the rate budget and the node's lease.
class marker_sender {
public:
  marker_sender(gate_core& core, unlogged_orders& sender) : core_{core}, sender_{sender} {}

  /// Sends those that are due.
  void serve();
  /// Sends one now, in the instrument of `task`. None: it waits for the rate budget, or for the ticker.
  [[nodiscard]] std::optional<orders::marking> try_to_send(const orders::errand& task);
  /// False: this is no answer to the question for a marker's price.
  bool take_ticker(const order_news& news);
  void answered(const unlogged_orders::answer& answer);

  /// The connection that would have answered is gone.
  void forget() { tickers_.clear(); }

private:
  struct ticker_reading {
    std::uint64_t token = 0; // 0: no question is under way
    base::time_point asked_at{};
    base::duration pause{}; // until the next question; it grows while no marker comes of them
    venues::market_price price{};
  };

  [[nodiscard]] venues::market_price fresh_price(const std::string& instrument) const;
  [[nodiscard]] bool awaits_ticker(const std::string& instrument);
  /// In place of a marker that was refused. False: none was sent.
  [[nodiscard]] bool send_reducing(const venues::order_request& refused);
  /// For an exit in doubt, where no marker that opens can be sent. `rules` may be null.
  [[nodiscard]] std::optional<orders::marking> send_like_exit(const orders::errand& task, const orders::intent& exit,
                                                              const venues::instrument_rules* rules);
  [[nodiscard]] bool has_room();
  void send(venues::order_request marker, permission_check stopped);
  void warn(const std::string& instrument, std::string_view why);
  void warn_if_lasting(const orders::errand& task, std::string_view why);

  gate_core& core_;
  unlogged_orders& sender_;
  std::map<std::string, ticker_reading> tickers_;          // by instrument, until a marker is sent
  std::deque<base::time_point> sent_at_;                   // of those of the last minute
  std::map<std::string, base::time_point> withheld_since_; // by instrument, until one is sent or none is due
  base::time_point withheld_at_{};
  base::time_point quiet_until_{};
};

} // namespace cafnode::session::gate
