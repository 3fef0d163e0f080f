#pragma once

#include "actors/session/gate/ledger_writer.hpp"

namespace cafnode::session::gate {

/// Asks the questions of orders::rollback_check, beside those of the reconciler, before a connection is live for the
/// first time on its state. A takeover within a running cluster needs none.
class rollback_checker {
public:
  rollback_checker(gate_core& core, ledger_writer& writer) : core_{core}, writer_{writer} {}

  /// A reconciliation begins.
  void begin();
  /// Sends what is due.
  void serve();
  /// False: this is no answer to one of its questions.
  bool take(const order_news& news);

  /// Ends the check if nothing is left to ask. True: none runs.
  [[nodiscard]] bool finish();

  /// Why the state may lack a cancel or a refusal of this order; empty: it has all that became of it.
  [[nodiscard]] std::string_view why_outdated(const orders::intent& one) const;

private:
  using query = orders::rollback_check::query;

  [[nodiscard]] orders::rollback_facts facts() const;
  [[nodiscard]] bool is_from_before(const orders::intent& one) const;
  void learn(const venues::order_report& closed, std::int64_t asked_ms);
  void failed(query asked, const venues::request_failed* why);

  gate_core& core_;
  ledger_writer& writer_;
  std::map<std::uint64_t, query> asked_; // by token; a few
  base::time_point paused_until_{};
  base::time_point begun_{};
  process::timer timer_;
};

} // namespace cafnode::session::gate
