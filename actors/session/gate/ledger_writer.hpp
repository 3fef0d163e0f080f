#pragma once

#include "actors/session/gate/cancel_explainer.hpp"
#include "actors/session/gate/commit_barrier.hpp"
#include "actors/session/gate/edit_echoes.hpp"

namespace cafnode::session::gate {

/// Writes what the exchange says, and what is proven, into the ledger, and publishes the events that follow.
class ledger_writer {
public:
  ledger_writer(gate_core& core, commit_barrier& barrier) : core_{core}, barrier_{barrier} {}

  /// `source` is for the event; `asked_ms` is when a query was answered, by the exchange's clock. False: the report is
  /// nothing new, or not about an order of ours.
  bool learn(const venues::order_report& report, std::string_view source, std::int64_t asked_ms = 0);
  /// A row of any query. Only the look-up that `follows_marker` gives up an edit in doubt: any other answer with the
  /// old terms may show the past.
  bool learn_listed(const venues::order_report& report, std::int64_t asked_ms, bool follows_marker = false);
  /// The answer to an edit.
  void learn_edited(const venues::order_report& report);
  void learn(const venues::fill_report& fill);
  /// The account's stream also has the orders of other connections, and the trades of others.
  void learn_streamed(const venues::order_report& report);
  void learn_streamed(const venues::fill_report& fill);
  void doubt(const std::string& label, const std::string& why);
  /// The exchange has answered an edit with an error. The next query says what the order is, without a wait for the
  /// edit's deadline.
  void look_up_after_edit(const std::string& label, const std::string& why);
  /// The exchange answered a new order with an error that does not say whether it was placed.
  void note_error(const std::string& label, const venues::request_failed& failed);
  /// Raises the alarm for a query that the exchange refuses for good. `label` may be empty.
  void tell_refused_query(const std::string& label, const venues::request_failed& failed) const;
  /// What was proven of an order by what the exchange does not say.
  void conclude(const orders::command::any& proven);
  /// The order is not placed again, and an alarm says why.
  void give_up(std::uint64_t intent, const std::string& why);
  /// Likewise for an everyday reason, without an alarm.
  void drop(std::uint64_t intent, const std::string& why);
  /// The exchange has refused the replacement of a lost order.
  void tell_refused_restore(fact::order_alarm order, venues::refusal_reason why, std::string cause) const;

  /// Takes a label that the ledger never gave out as proof of a rollback, while that is checked. False: it is none.
  bool notice_rollback(const std::string& label, const std::string& instrument, std::int64_t at_ms);

private:
  bool take(venues::order_report report, std::string_view source, std::int64_t asked_ms, bool answers_edit);
  void raise_alarm(const orders::applied& taken, const std::string& order_id, std::int64_t at_ms);
  void warn_if_unprotected(std::uint64_t intent, const venues::order_report& report, bool has_waited = false);
  void stop_double(const orders::told_fill& fill);
  [[nodiscard]] bool is_bygone(const std::string& label) const;
  /// Whether the ledger has to take in what the exchange says under this label, although it never gave it out.
  bool adopts_after_rollback(const std::string& label, const std::string& instrument, std::int64_t at_ms);

  gate_core& core_;
  commit_barrier& barrier_;
  edit_echoes echoes_;
  cancel_explainer cancels_{core_};
  std::vector<process::timer> warnings_; // one for each stop that was cancelled just now
  std::uint64_t skipped_ = 0;            // order numbers up to this were left out after a rollback
};

} // namespace cafnode::session::gate
