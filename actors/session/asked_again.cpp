#include "actors/session/asked_again.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::session {

orders::order_terms terms_of(const place_order& wanted) {
  const bool rests =
      wanted.kind == venues::order_kind::limit &&
      (wanted.tif == venues::time_in_force::good_til_cancelled || wanted.tif == venues::time_in_force::good_til_day);
  return {wanted.instrument,
          wanted.side,
          wanted.kind,
          wanted.tif,
          wanted.post_only,
          wanted.reduce_only,
          wanted.amount,
          wanted.price,
          wanted.after_loss.value_or(rests ? orders::after_loss::restore : orders::after_loss::leave)};
}

void speak_of_whole(venues::order_report& order, const orders::intent& whole) {
  if (whole.attempts.size() < 2)
    return;
  order.amount = whole.amount;
  order.filled = whole.filled;
}

order_outcome answer_again(const orders::intent& known, const place_order& wanted) {
  order_outcome answer;
  if (known.asked != terms_of(wanted)) {
    answer.text =
        fmt::format("the id {} stands for another order, of {} {} at {}: nothing was sent; take a new "
                    "id for a new order",
                    wanted.id, known.asked.amount.to_string(), known.asked.instrument, known.asked.price.to_string());
    return answer;
  }
  // Where only the rest was refused, after a loss, the order is what it was before.
  const auto had = std::find_if(known.attempts.rbegin(), known.attempts.rend(),
                                [](const orders::attempt& each) { return each.is_known() && !each.is_second; });
  const bool is_rest = known.latest().ending == orders::ending::refused && had != known.attempts.rend();
  const auto& latest = is_rest ? *had : known.latest();
  const bool was_refused = latest.is_over() && !latest.is_known();
  const bool is_settled = latest.standing == orders::standing::open || latest.is_over();
  answer.outcome = was_refused ? outcome::refused : is_settled ? outcome::done : outcome::in_doubt;
  answer.id = known.id;
  answer.order = latest.report;
  speak_of_whole(answer.order, known);
  answer.text = was_refused ? latest.refusal : "this order was placed before: nothing was sent now";
  if (is_rest)
    answer.text += "; a loss took what was left of it, and the exchange refused that: " + known.latest().refusal;
  if (orders::wants_again(known)) { // whoever takes it for over places another one
    answer.outcome = outcome::in_doubt;
    answer.text = "the exchange does not have this order now: this node places it again as soon as it may, unless it "
                  "is cancelled here";
  }
  return answer;
}

} // namespace cafnode::session
