#pragma once

#include "actors/session/gate/edit_table.hpp"
#include "actors/session/gate/in_flight_table.hpp"
#include "actors/session/gate/risk_check.hpp"
#include "actors/session/gate/rollback_checker.hpp"

namespace cafnode::session::gate {

/// Places what is left of lost orders again, or gives them up with an alarm.
class order_restorer {
public:
  order_restorer(gate_core& core, ledger_writer& writer, const rollback_checker& rollback, in_flight_table& in_flight,
                 edit_table& edits)
      : core_{core}, writer_{writer}, rollback_{rollback}, in_flight_{in_flight}, edits_{edits} {}

  /// Sends those that are due, as far as the budget allows.
  void place_lost();

private:
  void refuse_restore(const orders::errand& task, const risk::risk_refusal& why, waiting_edit edit);
  [[nodiscard]] const waiting_edit* allowed_edit(const orders::intent& lost);
  void doubt_next_attempt(const orders::errand& task, const base::moment& at);
  void place_again(orders::errand task, const base::moment& at);
  [[nodiscard]] std::optional<waiting_edit> amend(std::uint64_t intent);
  [[nodiscard]] bool is_lost_for_long(const orders::intent& one) const;
  [[nodiscard]] bool is_too_small(const orders::intent& one) const;
  /// False: nothing speaks against placing it again.
  bool give_up_if_due(const orders::intent& one, const base::moment& at);
  void on_placed_again(const orders::errand& task, const std::string& label, order_outcome answer, waiting_edit& edit);

  gate_core& core_;
  risk_check risk_{core_};
  ledger_writer& writer_;
  const rollback_checker& rollback_;
  in_flight_table& in_flight_;
  edit_table& edits_;
};

} // namespace cafnode::session::gate
