#include "actors/session/gate/outcomes.hpp"

#include "actors/orders/order_names.hpp"
#include "actors/session/asked_again.hpp"

namespace cafnode::session::gate {

namespace {

bool is_filled(const orders::intent& one) {
  return one.latest().report.state == venues::order_state::filled ||
         (!one.amount.is_zero() && one.filled >= one.amount);
}

} // namespace

order_outcome outcome_of(const orders::intent& one, std::string_view label, outcome what) {
  order_outcome answer;
  answer.outcome = what;
  answer.id = one.id;
  const auto* which = &one.latest();
  for (const auto& each : one.attempts)
    if (each.report.label == label && !each.is_second)
      which = &each;
  answer.order = which->report;
  speak_of_whole(answer.order, one);
  return answer;
}

order_outcome outcome_of(const orders::ledger& book, std::uint64_t intent, const std::string& label, outcome what) {
  if (const auto one = book.peek(intent))
    return outcome_of(*one, label, what);
  order_outcome answer;
  answer.outcome = what;
  answer.order.label = label;
  return answer;
}

order_outcome cancel_outcome(const orders::intent& one) {
  auto answer = outcome_of(one, {}, outcome::done);
  if (orders::may_live(one)) {
    answer.outcome = outcome::in_doubt;
    answer.reason = refusal_reason::order_in_doubt;
    answer.text = "it is not known yet whether this order lives: it is cancelled as soon as it is found";
  } else if (is_filled(one)) {
    answer.outcome = outcome::refused;
    answer.reason = refusal_reason::filled;
    answer.text = "this order is over: it was filled before it could be cancelled";
  } else {
    if (one.attempts.size() > 1) // whatever became of the last try to place it again
      answer.order.state = venues::order_state::cancelled;
    answer.text = "the exchange does not have this order now, and will not get it again";
  }
  return answer;
}

std::optional<order_outcome> why_not_editable(const orders::intent& one) {
  if (one.is_wanted && one.latest().has_unknown_edit())
    return refusal_of(refusal_reason::order_in_doubt, std::string{unknown_edit_text});
  if (one.is_wanted && !orders::is_settled(one) && !(is_filled(one) && !orders::may_live(one)))
    return std::nullopt;
  auto answer = outcome_of(one, {}, outcome::refused);
  answer.reason = is_filled(one) ? refusal_reason::filled : refusal_reason::cancelled;
  answer.text = is_filled(one)          ? "this order is over: it is filled; nothing was sent"
                : orders::may_live(one) ? "this order is being cancelled: nothing was sent"
                                        : "this order is over: nothing was sent";
  if (one.has_fired && is_filled(one)) // perhaps at the trigger of an earlier copy of this edit
    answer.text = "this stop has fired, and is filled";
  return answer;
}

order_outcome refusal_for(gate_verdict verdict) {
  const auto reason = [verdict] {
    switch (verdict) {
    case gate_verdict::not_live:
      return refusal_reason::not_live;
    case gate_verdict::over_rate:
      return refusal_reason::over_budget;
    case gate_verdict::too_many_asked:
      return refusal_reason::too_many_requests;
    case gate_verdict::held:
      return refusal_reason::config_changing;
    case gate_verdict::not_master:
      return refusal_reason::not_master;
    case gate_verdict::pass:
      break;
    }
    return refusal_reason::other;
  }();
  return refusal_of(reason, explain(verdict));
}

refusal_reason reason_of(const venues::request_failed& failed) noexcept {
  using venues::disposition;
  if (failed.reason != refusal_reason::none)
    return failed.reason;
  switch (failed.disposition) {
  case disposition::unknown:
    return refusal_reason::no_answer;
  case disposition::duplicate:
    return refusal_reason::order_in_doubt;
  case disposition::back_off:
    return refusal_reason::over_budget;
  case disposition::pause:
    return refusal_reason::instrument_closed;
  case disposition::reauthenticate:
  case disposition::fatal:
    return refusal_reason::not_permitted;
  default:
    return refusal_reason::exchange_refused;
  }
}

std::optional<order_outcome> why_ambiguous(const orders::ledger& book, const std::string& name) {
  if (!orders::is_ambiguous(book, name))
    return std::nullopt;
  return refusal_of(refusal_reason::bad_request,
                    "orders on several instruments have the exchange's id " + name +
                        ": nothing was sent; name the order by your own id or by its label");
}

} // namespace cafnode::session::gate
