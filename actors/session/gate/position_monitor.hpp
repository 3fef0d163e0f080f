#pragma once

#include "actors/session/gate/ledger_writer.hpp"

namespace cafnode::orders {
struct position_finding;
} // namespace cafnode::orders

namespace cafnode::session::gate {

/// Compares the positions of the account with the exchange's. One gate of the account does it at a time.
class position_monitor {
public:
  position_monitor(gate_core& core, ledger_writer& writer) : core_{core}, writer_{writer} {}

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
  void publish(const orders::position_finding& found) const;

  gate_core& core_;
  ledger_writer& writer_;
  std::uint64_t token_ = 0; // of the question under way; 0: none
  orders::question asked_;
  orders::refused_questions refusals_;
  process::timer timer_;
  base::time_point timer_due_{};
};

} // namespace cafnode::session::gate
