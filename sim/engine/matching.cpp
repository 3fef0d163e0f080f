#include "sim/engine/matching.hpp"

#include <algorithm>

namespace cafnode::sim {

namespace {

std::string counter_of(id_scope scope, const instrument& on) {
  if (scope == id_scope::exchange)
    return {};
  return scope == id_scope::currency ? on.settlement : on.name;
}

std::string id_of(const venue_rules::id_format& format, const instrument& on, std::uint64_t count) {
  return format ? format(on, count) : std::to_string(count);
}

} // namespace

matching::matching(const exchange_options& options, const venue_rules& rules, listings& floor, order_store& orders,
                   ledger& accounts, matching_listener& listener, order_recorder& recorder)
    : options_{options},
      rules_{rules},
      floor_{floor},
      orders_{orders},
      accounts_{accounts},
      listener_{listener},
      recorder_{recorder} {}

void matching::take(order& taker, numeric limit, base::moment now) {
  auto& at = floor_.at(taker.on);
  while (!taker.left().is_zero()) {
    order* const maker = at.book.first_against(taker.direction, limit);
    if (maker == nullptr)
      return;
    const bool own = !taker.account.empty() && maker->account == taker.account;
    const auto usual =
        options_.self_trades == self_trade_mode::cancel_maker ? self_match::cancel_maker : self_match::usual;
    const auto rule = !own ? self_match::usual : taker.on_self_match == self_match::usual ? usual : taker.on_self_match;
    if (rule == self_match::cancel_maker || rule == self_match::cancel_both)
      cancel(*maker, cancel_reason::self_trade, now);
    if (rule == self_match::cancel_taker || rule == self_match::cancel_both)
      return cancel(taker, cancel_reason::self_trade, now, false);
    const auto most =
        taker.reduce_only ? reducible(*accounts_.of(taker.account), taker.on, taker.direction) : taker.left();
    if (most.is_zero()) // an edit has made it larger than the position
      return cancel(taker, cancel_reason::reduce_only, now, false);
    if (rule == self_match::usual)
      fill(taker, *maker, std::min({most, taker.left(), maker->left()}), now);
  }
}

void matching::rest(order& maker) {
  floor_.at(maker.on).book.add(maker);
}

void matching::cancel(order& closing, cancel_reason reason, base::moment now, bool in_book) {
  if (in_book && closing.state == order_state::open)
    floor_.at(closing.on).book.remove(closing);
  if (closing.account.empty()) {
    closing.state = order_state::cancelled;
    return;
  }
  orders_.about_to_change(closing, now);
  closing.state = order_state::cancelled;
  closing.cancelled_for = reason;
  closing.updated_ms = base::to_unix_ms(now.wall);
  release_margin(closing);
  announce(order_event::cancelled, closing);
  orders_.retire(closing, now);
}

void matching::fill_resting(order& maker, numeric amount, base::moment now) {
  order nobody;
  nobody.on = maker.on;
  nobody.direction = opposite(maker.direction);
  nobody.amount = amount;
  fill(nobody, maker, std::min(amount, maker.left()), now);
}

void matching::print_trade(listing& at, numeric price, base::moment now) {
  listener_.on_trade(make_trade(at, price < at.last ? side::sell : side::buy, at.what.min_amount, price, now));
}

user_trade matching::liquidate(const std::string& account, std::size_t on, base::moment now, std::int64_t percent) {
  auto& at = floor_.at(on);
  auto& owner = *accounts_.of(account);
  const auto size = owner.positions[on].size;
  order created;
  created.key = next_key();
  created.id = next_order_id(at.what);
  created.account = account;
  created.on = on;
  created.direction = size < numeric{} ? side::buy : side::sell;
  created.price = floor_to(at.mark, at.what.tick);
  created.amount = part_of(size, percent, at.what);
  created.is_liquidation = true;
  created.created_ms = base::to_unix_ms(now.wall);
  created.created_at = now.steady;
  auto& closing = orders_.add(std::move(created));
  apply(closing, closing.amount, closing.price, now);
  const auto made = make_trade(at, closing.direction, closing.amount, closing.price, now);
  const auto booked = accounts_.book(owner, on, closing.direction, made.amount, made.price, false);
  user_trade mine{made,         account,       closing.id, {},           {}, closing.direction,
                  closing.type, closing.state, booked.fee, booked.profit};
  mine.is_liquidation = true;
  keep(mine);
  listener_.on_trade(made);
  listener_.on_order(closing);
  listener_.on_user_trade(mine);
  orders_.retire(closing, now);
  return mine;
}

void matching::hold_margin(order& opening, numeric margin) {
  auto& held = accounts_.of(opening.account)->wallets[accounts_.margin_currency(opening.on, opening.direction)].held;
  opening.reserved += margin;
  held += margin;
}

void matching::release_margin(order& closing) {
  hold_margin(closing, -closing.reserved);
}

void matching::announce(order_event event, const order& changed) {
  recorder_.on_change(event, changed, floor_.at(changed.on).what, served_);
  listener_.on_order(changed);
}

const std::deque<user_trade>& matching::user_trades(const std::string& account) {
  static const std::deque<user_trade> none;
  const auto found = user_trades_.find(account);
  return found == user_trades_.end() ? none : found->second.kept;
}

std::uint64_t matching::user_trades_made(const std::string& account) const {
  const auto found = user_trades_.find(account);
  return found == user_trades_.end() ? 0 : found->second.made;
}

void matching::forget_instruments(const std::set<std::size_t>& numbers) {
  for (auto& [account, trades] : user_trades_)
    std::erase_if(trades.kept, [&](const user_trade& each) { return numbers.contains(each.what.on); });
}

std::string matching::next_order_id(const instrument& on) {
  return id_of(rules_.order_id, on, ++order_numbers_[counter_of(rules_.ids, on)]);
}

std::string matching::next_trigger_id(const instrument& on, const order& waiting) {
  return rules_.trigger_id ? rules_.trigger_id(on, waiting, ++triggers_) : next_order_id(on);
}

std::string matching::next_trade_id(const instrument& on) {
  return id_of(rules_.trade_id, on, ++trade_numbers_[counter_of(rules_.ids, on)]);
}

void matching::fill(order& taker, order& maker, numeric amount, base::moment now) {
  // Another order may have closed the position while this one rested.
  if (maker.reduce_only) {
    amount = std::min(amount, reducible(*accounts_.of(maker.account), maker.on, maker.direction));
    if (amount.is_zero())
      return cancel(maker, cancel_reason::reduce_only, now);
  }
  auto& at = floor_.at(maker.on);
  const auto price = maker.price;
  at.book.reduce(maker, amount);
  apply(maker, amount, price, now);
  apply(taker, amount, price, now);
  if (maker.left().is_zero())
    at.book.remove(maker);
  const bool self_trade = !taker.account.empty() && taker.account == maker.account;
  const auto made = make_trade(at, taker.direction, amount, price, now);
  listener_.on_trade(made);
  trade_legs(taker, maker, made, now);
  book_side(taker, made, false, self_trade, now);
  book_side(maker, made, true, self_trade, now);
}

void matching::apply(order& of, numeric amount, numeric price, base::moment now) {
  if (!of.account.empty()) {
    orders_.about_to_change(of, now);
    hold_margin(of, -scale(of.reserved, amount, of.left()));
  }
  of.filled += amount;
  of.cost += cost_of(floor_.at(of.on).what, amount, price);
  of.updated_ms = base::to_unix_ms(now.wall);
  if (of.left().is_zero())
    of.state = order_state::filled;
}

trade matching::make_trade(listing& at, side direction, numeric amount, numeric price, base::moment now) {
  if (price > at.last)
    at.tick_direction = 0;
  else if (price < at.last)
    at.tick_direction = 2;
  else
    at.tick_direction = at.tick_direction < 2 ? 1 : 3;
  trade made;
  made.number = ++trade_numbers_[counter_of(rules_.ids, at.what)];
  made.id = id_of(rules_.trade_id, at.what, made.number);
  made.seq = ++at.trade_seq;
  made.on = at.number;
  made.direction = direction;
  made.price = price;
  made.amount = amount;
  made.mark_price = at.mark;
  made.index_price = at.index;
  made.tick_direction = at.tick_direction;
  made.at_ms = base::to_unix_ms(now.wall);
  at.record(made);
  return made;
}

void matching::book_side(order& of, const trade& made, bool maker, bool self_trade, base::moment now) {
  if (of.account.empty())
    return;
  const auto booked = accounts_.book(*accounts_.of(of.account), of.on, of.direction, made.amount, made.price, maker);
  user_trade mine{made,       of.account,    of.id, of.label,     of.original_type, of.direction, of.type, of.state,
                  booked.fee, booked.profit, maker, of.post_only, of.reduce_only,   self_trade,   of.mmp};
  keep(mine);
  recorder_.on_fill(mine, of, floor_.at(of.on).what);
  listener_.on_order(of);
  listener_.on_user_trade(mine);
  if (of.state == order_state::filled)
    orders_.retire(of, now);
}

/// A trade of a spread is a trade of each leg, too. The sold leg goes at its mark.
void matching::trade_legs(const order& taker, const order& maker, const trade& spread, base::moment now) {
  const auto& legs = floor_.at(spread.on).what.legs;
  for (const auto& leg : legs) {
    const auto& sold = *floor_.find(std::ranges::find(legs, false, &spread_leg::is_bought)->instrument);
    const auto price = floor_to(sold.mark, sold.what.tick) + (leg.is_bought ? spread.price : numeric{});
    const auto direction = leg.is_bought ? taker.direction : maker.direction;
    const auto made = make_trade(*floor_.find(leg.instrument), direction, spread.amount, price, now);
    listener_.on_trade(made);
    book_leg(taker, made, spread, leg.is_bought, false);
    book_leg(maker, made, spread, leg.is_bought, true);
  }
}

/// A leg has the label of the spread's order and an order id of its own.
void matching::book_leg(const order& of, const trade& leg, const trade& spread, bool is_bought, bool maker) {
  if (of.account.empty())
    return;
  const auto& what = floor_.at(leg.on).what;
  const auto direction = is_bought ? of.direction : opposite(of.direction);
  const auto booked = accounts_.book(*accounts_.of(of.account), leg.on, direction, leg.amount, leg.price, maker);
  user_trade mine{leg,       of.account,        next_order_id(what), of.label,   {},
                  direction, order_type::limit, order_state::filled, booked.fee, booked.profit,
                  maker};
  mine.combo_id = floor_.at(spread.on).what.name;
  mine.combo_trade_id = spread.id;
  keep(mine);
  recorder_.on_leg(mine, what);
  listener_.on_user_trade(mine);
}

void matching::keep(const user_trade& made) {
  auto& [kept, count] = user_trades_[made.account];
  ++count;
  kept.push_back(made);
  while (kept.size() > options_.trades_max)
    kept.pop_front();
}

} // namespace cafnode::sim
