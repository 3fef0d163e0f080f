#include "actors/orders/stop_rules.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::orders {

bool is_before_firing(const attempt& which, const venues::order_report& news) noexcept {
  return news.trigger && (!which.report.trigger || (which.report.state == venues::order_state::triggered &&
                                                    news.state == venues::order_state::untriggered));
}

void note_fired(intent& one, const attempt& which) {
  one.has_fired = !CAFNODE_MUTANT(fired_stop_waits_again);
  if (&which != &one.latest() && one.is_wanted) {
    one.is_wanted = false;
    one.note = "fired: a stop that was taken for lost has fired, so its replacement is cancelled";
  }
}

void follow_firing(intent& one, attempt& which, const std::string& order_id, std::int64_t at_ms) {
  note_fired(one, which);
  which.report.trigger.reset();
  which.report.order_id = order_id;
  which.report.state = venues::order_state::unknown; // so that its next report counts as its first
  which.report.cancel_reason.clear();
  which.report.updated_ms = at_ms;
  which.ending = ending::none;
  const bool is_followed = which.standing == standing::asked || which.standing == standing::open;
  which.standing = is_followed ? standing::open : standing::in_doubt;
}

void on_restore_refused(intent& one, attempt& refused) {
  const auto rested = std::find_if(one.attempts.rbegin(), one.attempts.rend(),
                                   [](const attempt& each) { return each.is_known() && !each.is_second; });
  if (rested == one.attempts.rend())
    return;
  refused.may_again = one.asked.is_protective && refused.refusal.find("reduce_only") == std::string::npos &&
                      refusals_in_a_row(one) < stop_refusals_max && !CAFNODE_MUTANT(refused_stop_given_up);
  if (!refused.report.trigger || !rested->report.trigger)
    return;
  const auto& was = rested->report;
  if (was.trigger->price != one.trigger_price || was.amount != one.amount || was.price != one.price) {
    one.trigger_price = was.trigger->price;
    one.amount = was.amount;
    one.price = was.price;
    refused.may_again = !CAFNODE_MUTANT(refused_edit_ends_stop);
  } else if (refused.refusal.starts_with(trigger_passed_note)) {
    one.has_fired = refused.may_again = !CAFNODE_MUTANT(passed_trigger_ends_stop);
  }
}

bool follows_edit(const intent& stop, std::uint32_t number, std::int64_t at_ms, const loss_windows& cancels) {
  const auto before = std::ranges::find(stop.attempts, number - 1, &attempt::number);
  return stop.asked.is_protective && before != stop.attempts.end() && before->is_known() && before->report.trigger &&
         cancels.was_cancelling(before->report.label, at_ms);
}

std::size_t refusals_in_a_row(const intent& one) noexcept {
  const auto taken = std::find_if(one.attempts.rbegin(), one.attempts.rend(),
                                  [](const attempt& each) { return each.ending != ending::refused; });
  return static_cast<std::size_t>(taken - one.attempts.rbegin());
}

bool needs_more_liquidity(const intent& one) noexcept {
  const auto is_unfilled = [&one](const attempt& each) {
    const auto& end = each.report;
    const bool lacks_reason = one.asked.kind == venues::order_kind::market && !end.trigger && // as at Deribit
                              end.state == venues::order_state::cancelled && end.cancel_reason.empty();
    return each.ending == ending::told && (end.cause() == venues::cancel_cause::not_filled || lacks_reason);
  };
  return one.asked.is_protective && one.has_fired && one.asked.after_loss == after_loss::restore &&
         is_unfilled(one.latest()) &&
         std::cmp_less(std::ranges::count_if(one.attempts, is_unfilled), stop_refusals_max) &&
         !CAFNODE_MUTANT(unfilled_stop_ends);
}

/// An exit that has only fired, or traded in part, may never close the position. Nor does an exit that an edit has made
/// the smaller one. If the exchange has cut it, the position is closed.
bool ends_partner(const intent& one, const intent& other) noexcept {
  const auto is_filled = [](const intent& each) {
    return each.latest().report.state == venues::order_state::filled || each.filled >= each.amount;
  };
  const bool leaves_position = (one.is_resized || other.is_resized) && other.remainder() > one.filled;
  return is_filled(one) && other.is_wanted && other.partner == one.id && !is_filled(other) && !leaves_position;
}

std::string why_no_pair(const order_terms& terms, std::string_view key, const intent* other, bool is_other_paired) {
  if (other == nullptr || !other->is_wanted || other->origin.key != key || other->filled >= other->amount)
    return "the other exit is not an open order of this connection";
  if (is_other_paired)
    return "the other exit is one of a pair already";
  if (other->asked.instrument != terms.instrument || other->asked.side != terms.side)
    return "the exits of a pair have one instrument and one side";
  if (other->asked.follows_position != terms.follows_position)
    return "both exits of a pair have the amount `position`, or neither";
  if (other->remainder() != terms.amount && !terms.follows_position)
    return "the exits of a pair have one amount, since one ends all of the other: that has " +
           other->remainder().to_string() + " left";
  if (!other->asked.reduce_only || !terms.reduce_only)
    return "both exits of a pair have to be reduce-only, since both can trade before one is cancelled";
  return {};
}

} // namespace cafnode::orders
