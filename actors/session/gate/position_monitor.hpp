#pragma once

#include "actors/session/gate/ledger_writer.hpp"
#include "actors/session/gate/trade_searches.hpp"

namespace cafnode::orders {
struct listed_positions;
struct position_finding;
} // namespace cafnode::orders

namespace cafnode::session::gate {

/// Compares the positions of the account with the exchange's. One gate of the account does it at a time.
class position_monitor {
public:
  using held_since = std::map<std::string, base::time_point, std::less<>>; // by instrument, at the latest

  position_monitor(gate_core& core, ledger_writer& writer);

  /// Reads the positions before the account's first order, and lets orders go once that is done.
  void read_baseline();

  /// Asks the next question, if one is due and the account has credits to spare.
  void compare();
  /// The connection is live again: whatever happened while it was away is looked at soon.
  void hurry();
  /// Takes in the fills of this connection that another one has come upon.
  void learn_found_trades();
  /// False: this is not the answer to its question.
  bool take(const order_news& news);

  /// Takes instruments that have ended out of this connection's positions.
  void drop_expired();

  /// The connection that would have answered is gone.
  void forget_question() noexcept { token_ = 0; }

  void forget_refusals() { refusals_ = {}; }

private:
  void note_baseline();
  void drop_expired_after(const std::string& last_dropped);

  /// A time in which this connection has heard nothing.
  struct outage {
    std::int64_t compared_ms = 0; // the last comparison before it; 0: unknown
    base::time_point ended{};
  };

  void publish(const orders::position_finding& found) const;
  void take_listing(const orders::listed_positions& all);
  void search_outage(const orders::listed_positions& all);
  void add_search(const std::string& instrument, std::int64_t since_ms, std::int64_t now_ms);
  /// False: no search waits.
  bool ask_search(trade_searches& searches);
  /// False: there is no page, or it gets no further.
  bool take_search_page(const venues::fills_listed* page);
  void put_search_off(const venues::fills_listed* page, bool is_refused);

  gate_core& core_;
  held_since held_since_;
  ledger_writer& writer_;
  std::uint64_t token_ = 0; // of the question under way; 0: none
  orders::question asked_;
  trade_searches searches_;                // of the last week
  trade_searches background_searches_;     // of older weeks, and the rest of long ones; they wait for all else
  std::int64_t searched_until_ms_ = 0;     // the stream has told the later trades
  trade_searches* asked_search_ = nullptr; // whose question was the latest; null: a comparison's
  base::duration search_pause_{};          // after a search has kept failing
  base::time_point background_due_{};
  std::optional<outage> outage_; // whose trades have not been searched yet
  orders::refused_questions refusals_;
  process::timer timer_;
  base::time_point timer_due_{};
  process::timer expiry_timer_;
};

} // namespace cafnode::session::gate
