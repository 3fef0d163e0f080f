#include "sim/engine/order_entry.hpp"

#include <algorithm>

namespace cafnode::sim {

namespace {

/// The order as it would be after the edit.
order_request wish_of(const order& changing, const edit_request& asked, listing& at) {
  order_request wish = terms_of(changing, at);
  wish.type = asked.type.value_or(changing.type);
  wish.amount = asked.amount.value_or(changing.amount);
  wish.price = asked.price.value_or(changing.price);
  wish.trigger_price = asked.trigger_price.value_or(changing.trigger_price);
  wish.trigger = asked.trigger.value_or(changing.trigger);
  wish.post_only = asked.post_only.value_or(changing.post_only);
  wish.reject_post_only = asked.reject_post_only.value_or(changing.reject_post_only);
  wish.reduce_only = asked.reduce_only.value_or(changing.reduce_only);
  wish.valid_until_ms = asked.valid_until_ms;
  return wish;
}

} // namespace

order_result order_entry::edit(order& changing, const edit_request& asked, base::moment now) {
  auto wish = wish_of(changing, asked, floor_.at(changing.on));
  if (auto why = refuse_edit(changing, wish, now)) {
    recorder_.on_refusal(wish, *why);
    if (why->kind == refusal_kind::post_only_would_trade) { // it costs the order
      engine_.cancel(changing, cancel_reason::edit_post_only, now);
      if (!options_.crossing_edit_fails || rules_.cancels_crossing_post_only)
        return order_outcome{&changing, {}};
    }
    return base::failure{std::move(*why)};
  }
  const auto before = engine_.user_trades_made(changing.account);
  orders_.about_to_change(changing, now);
  changing.post_only = wish.post_only;
  changing.reject_post_only = wish.reject_post_only;
  changing.reduce_only = wish.reduce_only;
  changing.type = wish.type;
  changing.trigger_price = wish.trigger_price;
  changing.trigger = wish.trigger;
  changing.replaced = true;
  changing.updated_ms = base::to_unix_ms(now.wall);
  ++changing.edits;
  requeue(changing, wish.amount, wish.price, now);
  return order_outcome{&changing, trades_since(before, changing)};
}

check_result order_entry::check_edit(const order& changing, const edit_request& asked, base::moment now) {
  auto edited = wish_of(changing, asked, floor_.at(changing.on));
  auto why = refuse_edit(changing, edited, now);
  const bool is_taken = why && why->kind == refusal_kind::post_only_would_trade && rules_.cancels_crossing_post_only;
  return is_taken ? check_result{} : why;
}

check_result order_entry::refuse_edit(const order& changing, order_request& wish, base::moment now) {
  if (!changing.is_live())
    return refusal{refusal_kind::order_closed};
  if (is_late(wish, now))
    return refusal{refusal_kind::deadline_passed};
  if (!is_trigger(changing.type) && (wish.trigger_price != changing.trigger_price || wish.trigger != changing.trigger))
    return refusal{changing.stop_id.empty() ? refusal_kind::invalid_trigger_price : refusal_kind::stop_has_fired};
  if (auto why = check_shape(wish))
    return why;
  if (wish.amount <= changing.filled)
    return refusal{refusal_kind::already_filled};
  if (rules_.cuts_reducing_edits && wish.amount > changing.amount) {
    auto unfilled = wish;
    unfilled.amount = wish.amount - changing.filled;
    if (auto why = check_reduce_only(unfilled))
      return why;
    wish.amount = unfilled.amount + changing.filled;
  }
  const bool moves = wish.price != changing.price || wish.amount > changing.amount;
  if (!moves || changing.state != order_state::open)
    return {};
  if (wish.post_only)
    if (auto why = slide_post_only(*wish.at, wish.direction, wish.price, wish.reject_post_only))
      return why;
  auto rest = wish;
  rest.amount = wish.amount - changing.filled;
  if (meets_own(rest))
    return refusal{refusal_kind::self_trade};
  return wish.reduce_only ? check_result{} : check_funds(rest, wish.price, changing.reserved);
}

/// Gives an order its new amount and price. Less of the same price keeps the place in the queue; else it goes to the
/// end.
void order_entry::requeue(order& changing, numeric amount, numeric price, base::moment now) {
  auto& book = floor_.at(changing.on).book;
  const bool in_book = changing.state == order_state::open;
  const bool keeps_place = !rules_.edits_lose_place && price == changing.price && amount <= changing.amount;
  if (in_book && keeps_place)
    book.reduce(changing, changing.amount - amount);
  else if (in_book)
    book.remove(changing);
  changing.amount = amount;
  changing.price = price;
  engine_.release_margin(changing);
  if (in_book && !changing.reduce_only)
    engine_.hold_margin(changing, accounts_.margin_for(*accounts_.of(changing.account), changing.on, changing.direction,
                                                       changing.left(), price));
  engine_.announce(order_event::edited, changing);
  if (!in_book || keeps_place)
    return;
  engine_.take(changing, price, now);
  if (changing.state == order_state::open)
    engine_.rest(changing);
}

} // namespace cafnode::sim
