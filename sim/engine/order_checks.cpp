#include "sim/engine/order_entry.hpp"

#include <algorithm>

namespace cafnode::sim {

namespace {

/// A price that is certain to be nonsense, this many times the highest that may trade.
constexpr std::int64_t absurd_multiple = 100;

} // namespace

check_result order_entry::refuse(const order_request& asked, base::moment now) {
  if (is_late(asked, now))
    return refusal{refusal_kind::deadline_passed};
  if (is_label_taken(asked, now))
    return refusal{refusal_kind::duplicate_label};
  if (auto why = check_shape(asked))
    return why;
  if (auto why = check_limits(asked))
    return why;
  if (is_trigger(asked.type))
    return {};
  if (asked.at->fails_stops && !asked.stop_id.empty())
    return refusal{refusal_kind::unexplained};
  if (asked.type == order_type::market && asked.at->has_gap && rules_.at_band == band_rule::refuses &&
      asked.at->book.first_against(asked.direction, asked.price) == nullptr)
    return refusal{refusal_kind::book_beyond_band};
  if (meets_own(asked))
    return refusal{refusal_kind::self_trade};
  return asked.reduce_only ? check_result{} : check_funds(asked, asked.price, {});
}

bool order_entry::is_late(const order_request& asked, base::moment now) {
  return asked.valid_until_ms.has_value() && base::to_unix_ms(now.wall) > *asked.valid_until_ms;
}

bool order_entry::is_label_taken(const order_request& asked, base::moment now) const {
  if (rules_.labels == label_reuse::always || !asked.stop_id.empty())
    return false;
  return std::ranges::any_of(orders_.with_label(asked.account, asked.label), [&](const order* each) {
    if (is_trigger(each->type) != is_trigger(asked.type)) // stops have labels of their own
      return false;
    return rules_.labels == label_reuse::once_closed ? each->is_live() : orders_.is_remembered(*each, now);
  });
}

bool order_entry::meets_own(const order_request& asked) const {
  return options_.self_trades == self_trade_mode::reject_taker && !asked.post_only &&
         asked.at->book.meets_own(asked.direction, asked.price, asked.amount, asked.account);
}

check_result order_entry::check_shape(const order_request& asked) const {
  const auto& what = asked.at->what;
  if (asked.amount <= numeric{})
    return refusal{refusal_kind::amount_not_positive};
  if (!asked.amount.is_multiple_of(what.amount_step))
    return refusal{refusal_kind::amount_off_step};
  if (asked.amount < what.min_amount)
    return refusal{refusal_kind::amount_too_low};
  if (asked.amount > what.max_amount)
    return refusal{refusal_kind::amount_too_high, what.max_amount};
  const bool market = !has_limit(asked.type);
  if (market && !what.max_market_amount.is_zero() && asked.amount > what.max_market_amount)
    return refusal{refusal_kind::amount_too_high, what.max_market_amount};
  if (asked.post_only &&
      (market || asked.tif == time_in_force::fill_or_kill || asked.tif == time_in_force::immediate_or_cancel))
    return refusal{refusal_kind::post_only_not_allowed};
  if (auto why = check_trigger(asked))
    return why;
  if (!has_limit(asked.type))
    return {};
  if (asked.price <= numeric{} && !what.is_spread())
    return refusal{refusal_kind::price_not_positive};
  if (!asked.price.is_multiple_of(what.tick_at(asked.price)))
    return refusal{refusal_kind::price_off_tick};
  return is_trigger(asked.type) ? check_result{} : check_band(*asked.at, asked.direction, asked.price);
}

check_result order_entry::check_trigger(const order_request& asked) {
  if (!is_trigger(asked.type))
    return {};
  if (asked.trigger_price <= numeric{})
    return refusal{refusal_kind::invalid_trigger_price};
  if (!asked.trigger_price.is_multiple_of(asked.at->what.tick_at(asked.trigger_price)))
    return refusal{refusal_kind::trigger_off_tick};
  const auto price = asked.at->price_of(asked.trigger);
  if (!is_reached(asked.type, asked.direction, asked.trigger_price, price))
    return {};
  const bool waits_for_rise = is_stop_loss(asked.type) == (asked.direction == side::buy);
  return refusal{waits_for_rise ? refusal_kind::trigger_too_low : refusal_kind::trigger_too_high, price};
}

check_result order_entry::check_limits(const order_request& asked) {
  if (const auto most = static_cast<std::int64_t>(options_.stops_max);
      is_trigger(asked.type) && orders_.stop_count(asked.account) >= most)
    return refusal{refusal_kind::too_many_stops, whole(most)};
  if (!asked.stop_id.empty() || orders_.live_count(asked.account) < options_.open_orders_max)
    return {};
  return refusal{refusal_kind::too_many_orders,
                 whole(static_cast<std::int64_t>(options_.open_orders_max)),
                 {},
                 asked.at->what.kind == instrument_kind::spot};
}

/// A reduce-only order never opens: it is cut to the position, and refused when there is none to reduce.
check_result order_entry::check_reduce_only(order_request& asked) {
  if (!asked.reduce_only || is_trigger(asked.type))
    return {};
  const auto room = reducible(*accounts_.of(asked.account), asked.at->number, asked.direction);
  if (room.is_zero())
    return refusal{refusal_kind::nothing_to_reduce};
  asked.amount = std::min(asked.amount, room);
  if (!rules_.counts_open_reducing)
    return {};
  auto claimed = asked.amount;
  for (const order* other : orders_.live(asked.account))
    if (other->reduce_only && other->state == order_state::open && other->on == asked.at->number &&
        other->direction == asked.direction)
      claimed += other->left();
  return claimed > room ? check_result{refusal{refusal_kind::nothing_to_reduce}} : check_result{};
}

/// The band stops prices that would trade far from the mark; resting far away on the passive side is allowed.
check_result order_entry::check_band(const listing& at, side direction, numeric price) const {
  const auto highest = at.highest_price(options_.price_band_permille);
  const auto lowest = at.lowest_price(options_.price_band_permille);
  if (direction == side::buy && price > highest)
    return refusal{refusal_kind::price_too_high, highest};
  if (direction == side::sell && price < lowest)
    return refusal{refusal_kind::price_too_low, lowest};
  const auto absurd = scale(highest, absurd_multiple, 1);
  if (price > absurd)
    return refusal{refusal_kind::price_too_high, absurd};
  return {};
}

check_result order_entry::check_funds(const order_request& asked, numeric price, numeric held_already) {
  const auto& who = *accounts_.of(asked.account);
  const auto& what = asked.at->what;
  const auto& currency = accounts_.margin_currency(asked.at->number, asked.direction);
  const auto needed = accounts_.margin_for(who, asked.at->number, asked.direction, asked.amount, price);
  if (needed <= accounts_.available(who, currency, floor_.marks()) + held_already)
    return {};
  return refusal{refusal_kind::not_enough_funds, {}, currency, what.kind == instrument_kind::spot};
}

check_result order_entry::slide_post_only(const listing& at, side direction, numeric& price, bool reject) const {
  const auto best = at.book.best_price(opposite(direction));
  if (!at.book.has(opposite(direction)) || (direction == side::buy ? price < best : price > best))
    return {};
  const auto slid = direction == side::buy ? best - at.what.tick_at(best - at.what.tick)
                                           : best + at.what.tick_at(best + at.what.tick);
  if (reject || (slid <= numeric{} && !at.what.is_spread()))
    return refusal{refusal_kind::post_only_would_trade};
  price = slid;
  return {};
}

} // namespace cafnode::sim
