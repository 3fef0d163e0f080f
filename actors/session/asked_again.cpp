#include "actors/session/asked_again.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::session {

namespace {

std::string price_text(const orders::order_terms& terms) {
  const auto price = terms.kind == venues::order_kind::market ? "the market" : terms.price.to_string();
  return terms.trigger ? price + " on a trigger of " + terms.trigger->price.to_string() : price;
}

} // namespace

orders::order_terms terms_of(const place_order& wanted) {
  const bool rests =
      (wanted.kind == venues::order_kind::limit || wanted.trigger) &&
      (wanted.tif == venues::time_in_force::good_til_cancelled || wanted.tif == venues::time_in_force::good_til_day);
  return {wanted.instrument,
          wanted.side,
          wanted.kind,
          wanted.tif,
          wanted.post_only,
          wanted.reduce_only,
          wanted.amount,
          wanted.price,
          wanted.is_protective
              ? orders::after_loss::restore
              : wanted.after_loss.value_or(rests ? orders::after_loss::restore : orders::after_loss::leave),
          wanted.purpose,
          wanted.trigger,
          wanted.is_protective,
          wanted.follows_position};
}

void tell_whole_history(venues::order_report& order, const orders::intent& whole) {
  const auto& latest = whole.latest();
  // The exchange's own figure stands while one attempt has all the fills.
  if (whole.filled != latest.traded || order.average_price.is_zero())
    order.average_price = whole.totals.average_price().value_or(order.average_price);
  for (const auto& each : whole.attempts)
    if (each.report.created_ms != 0 && (order.created_ms == 0 || each.report.created_ms < order.created_ms))
      order.created_ms = each.report.created_ms;
}

void speak_of_whole(venues::order_report& order, const orders::intent& whole) {
  if (whole.attempts.size() < 2)
    return;
  order.amount = whole.amount;
  order.filled = whole.filled;
  if (const auto& latest = whole.latest(); order.state == venues::order_state::filled) // its last fills may follow
    order.filled += std::max(base::numeric{}, latest.report.filled - latest.traded);
  tell_whole_history(order, whole);
}

order_outcome answer_again(const orders::intent& known, const place_order& wanted) {
  order_outcome answer;
  if (!orders::is_same_request(known.asked, terms_of(wanted))) {
    answer.reason = refusal_reason::id_taken;
    answer.text = fmt::format("the id {} stands for another order, to {} {} {} at {}: nothing was sent; take a new "
                              "id for a new order",
                              wanted.id, known.asked.side == venues::side::buy ? "buy" : "sell",
                              known.asked.amount.to_string(), known.asked.instrument, price_text(known.asked));
    return answer;
  }
  // Where only the rest was refused, after a loss, the order is what it was before.
  const auto had = std::find_if(known.attempts.rbegin(), known.attempts.rend(),
                                [](const orders::attempt& each) { return each.is_known() && !each.is_second; });
  const bool is_rest = known.latest().ending == orders::ending::refused && had != known.attempts.rend();
  const auto& latest = is_rest ? *had : known.latest();
  const bool was_rejected = known.attempts.size() == 1 && latest.is_known() &&
                            latest.report.state == venues::order_state::rejected; // after it was taken
  const bool was_refused = latest.is_over() && (!latest.is_known() || was_rejected);
  const bool is_settled = latest.standing == orders::standing::open || latest.is_over();
  answer.outcome = was_refused ? outcome::refused : is_settled ? outcome::done : outcome::in_doubt;
  answer.id = known.id;
  answer.order = latest.report;
  speak_of_whole(answer.order, known);
  answer.text = was_rejected  ? "the exchange took the order, and rejected it: " + latest.report.cancel_reason
                : was_refused ? latest.refusal
                              : "this order was placed before: nothing was sent now";
  if (was_refused && !answer.text.empty())
    answer.text += "; that was the answer to the first request with this id: take a new id to try again";
  if (is_rest)
    answer.text += "; a loss took what was left of it, and the exchange refused that: " + known.latest().refusal;
  if (orders::wants_again(known)) { // whoever takes it for over places another one
    answer.outcome = outcome::in_doubt;
    answer.text = "the exchange does not have this order now: this node places it again as soon as it may, unless it "
                  "is cancelled here";
  }
  if (answer.outcome != outcome::done)
    answer.reason = answer.outcome == outcome::in_doubt                        ? refusal_reason::order_in_doubt
                    : latest.report.cause() == venues::cancel_cause::post_only ? refusal_reason::would_cross
                    : latest.refusal.empty() && !was_rejected                  ? refusal_reason::cancelled
                                                                               : refusal_reason::exchange_refused;
  return answer;
}

} // namespace cafnode::session
