#include "actors/risk/target_run.hpp"

#include "actors/orders/instrument_table.hpp"
#include "actors/orders/stop_rules.hpp"
#include "actors/risk/outside_takeover.hpp"
#include "actors/risk/unlisted_positions.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::risk {

namespace {

using base::numeric;

bool is_of_holder(const held_order& order, const std::string& instrument, std::string_view key) {
  return order.instrument == instrument && (key.empty() || order.key == key);
}

venues::side closing_side(numeric size) {
  return size > numeric{} ? venues::side::sell : venues::side::buy;
}

/// An account of spot pairs has no list of positions.
bool has_positions(const holdings& held, const pool_holdings& pool) {
  const auto* table = entry_of(held.tables, pool.exchange);
  return table == nullptr || std::ranges::any_of((*table)->all(), &venues::instrument_rules::enforces_reduce_only);
}

/// Short is negative. A position that was opened after the stop had failed is not that stop's.
numeric rest_of_stop(const flatten_rule& rule, const holdings& held, const pool_holdings& pool, numeric size) {
  const auto& stop = *rule.stop;
  const auto* left = entry_of(held.rests, rule.number);
  if (left == nullptr || (stop.opened_ms != 0 && opening_ms(held, pool, {stop.instrument, stop.key}) > stop.opened_ms))
    return {};
  return closable(std::clamp(closable(size, stop.side) - stop.kept, numeric{}, *left), stop.side);
}

/// Null: the stop's own order is settled, so all its fills are known.
const held_order* order_of_stop(const flatten_rule& rule, const pool_holdings& pool) {
  const auto found = rule.stop ? std::ranges::find(pool.orders, rule.stop->stop, &held_order::name) : pool.orders.end();
  return found != pool.orders.end() ? &*found : nullptr;
}

} // namespace

/// A position that is still open, and the order for it.
struct target_run::leg {
  const pool_holdings* pool = nullptr;
  position* known = nullptr;
  numeric size{};
  closing_order order{};
  numeric mark{}; // zero: there is none
  numeric slippage{};
  obstacle why = obstacle::none;
  std::string text{};
  bool is_crowded = false;
  bool lacks_data = false;
  std::optional<numeric> stops_passed_at{}; // the mark price, if stops that may have fired are among what crowds it

  [[nodiscard]] std::string why_unfilled() const {
    return fmt::format("it has not traded at {} or better, within {} % or a tick of the mark price {}",
                       order.price.to_string(), slippage.to_string(), mark.to_string());
  }

  void block(obstacle kind, std::string reason) {
    why = kind;
    text = std::move(reason);
  }
};

struct target_run::turn {
  const flatten_rule& rule;
  const holdings& held;
  const mark_source& marks;
  const std::set<position_place>& busy;
  base::time_point at;
  try_budget& budget;
  target_step step{};
  std::vector<leg> legs{};
  obstacle slowest = obstacle::none; // `none` also with what a target leaves alone
  bool is_busy = false;

  void leave(position_left what, obstacle why) {
    slowest = std::max(slowest, why);
    if (step.left.size() < left_max)
      step.left.push_back(std::move(what));
  }
};

void target_run::anchor::follow(numeric mark, venues::side side, base::time_point now) {
  const auto worse = side == venues::side::sell ? std::min(first, mark) : std::max(first, mark);
  if (worse != price && now - taken_at >= follow_every)
    *this = {first, worse, now};
}

target_step target_run::next(const flatten_rule& rule, const holdings& given, const mark_source& marks,
                             const std::set<position_place>& busy, base::time_point now, try_budget& budget) {
  constexpr std::chrono::seconds list_awaited_for{1};
  const auto alone = as_seen_alone(rule, given);
  const auto& known = alone ? *alone : given;
  const auto assumed =
      now - changed_ >= list_awaited_for ? with_assumed_rules(known, scope_, rule, marks) : std::nullopt;
  const auto& held = assumed ? *assumed : known;
  turn made{rule, held, marks, busy, now, budget};
  waited_ += now - std::exchange(waits_since_, std::nullopt).value_or(now);
  halt_entry_ = rule.stop ? 0 : std::min(halt_entry_, held.entry);
  bool may_send = held.is_current || alone;
  for (const auto& pool : held.pools)
    if (rule.stop ? pool.name == rule.stop->pool : reaches(scope_, pool.name)) {
      may_send = take_over_outside(made, pool) && may_send;
      look_at_pool(made, pool);
    }
  for (auto& planned : made.legs)
    if (!may_send)
      planned.block(obstacle::own_orders, held.is_current ? "it waits for what the account holds outside"
                                                          : "this node does not reach a master");
  send_orders(made);
  if (!held.is_current && !alone) {
    note_progress(now);
    return {.left = std::move(made.step.left)};
  }
  pace_readings(made);
  if (made.slowest == obstacle::own_orders)
    waits_since_ = now;
  const bool has_market_refused =
      rule.is_attended && made.slowest == obstacle::market && now - progressed_ - waited_ >= attended_patience;
  made.step.is_over = made.slowest == obstacle::none && !made.is_busy;
  made.step.is_overdue =
      made.slowest != obstacle::none && (made.slowest == obstacle::lasting || has_market_refused ||
                                         now - progressed_ >= (rule.stop ? stop_patience : patience));
  if (made.step.is_overdue && CAFNODE_MUTANT(target_given_up))
    return {.left = std::move(made.step.left), .is_over = !made.is_busy};
  return std::move(made.step);
}

/// The log's orders say nothing any more: the halt cancels them, and their fills are heard. None: the node has a
/// master, or may close nothing without one. The rest of a stop needs one, since only the log can bound a part of a
/// position.
std::optional<holdings> target_run::as_seen_alone(const flatten_rule& rule, const holdings& given) {
  const auto do_others_trade = [this](const pool_holdings& pool) {
    return pool.alone && reaches(scope_, pool.name) && pool.alone->others_traded_ms > alone_after_ms_;
  };
  if (rule.stop || std::ranges::none_of(given.pools, [](const auto& pool) { return pool.alone.has_value(); }) ||
      std::ranges::any_of(given.pools, do_others_trade))
    return std::nullopt;
  auto held = given;
  std::set<std::string> accounts;
  for (auto& pool : held.pools) {
    pool.orders.clear();
    const auto* reading = entry_of(held.readings, pool.account);
    const auto* table = entry_of(held.tables, pool.exchange);
    if (!rule.closes_account || !reaches(scope_, pool.name) || reading == nullptr || reading->asked_at < began_ ||
        table == nullptr)
      continue;
    pool.alone->traded_by_others.clear();
    const auto [taken, is_first] = taken_alone_.try_emplace(pool.account);
    for (const auto& [instrument, size] : is_first ? reading->sizes : decltype(reading->sizes){})
      taken->second.sizes[instrument] = size - account_size(given, pool.account, instrument);
    for (const auto& [instrument, size] : taken->second.sizes)
      if (const auto* listed = accounts.contains(pool.account) ? nullptr : (*table)->find(instrument)) {
        pool.sizes[{instrument, {}}] += size;
        pool.listed.try_emplace(instrument, *listed);
      }
    accounts.insert(pool.account);
  }
  return held;
}

bool target_run::take_over_outside(turn& now, const pool_holdings& pool) const {
  if (pool.is_retired || !has_positions(now.held, pool) || !is_taking_over(now.rule, *now.held.rules, pool.account))
    return true;
  const bool is_confirmed = now.held.is_current ? is_confirmed_by(reading_of(now, pool.account), now.held, pool)
                                                : taken_alone_.contains(pool.account);
  const bool is_late = now.at - began_ >= data_awaited_for;
  if (!is_confirmed)
    now.step.readings.insert(pool.account);
  bool is_taken = is_confirmed || is_late;
  for (auto& move : now.held.is_current ? find_takeovers(now.rule, now.held, pool, now.marks, is_confirmed)
                                        : std::vector<command::position_moved>{}) {
    is_taken = is_taken && move.change.is_zero();
    if (is_late || (is_confirmed && move.price.is_zero() == move.change.is_zero()))
      now.step.takeovers.push_back(std::move(move));
  }
  now.is_busy = now.is_busy || !is_taken;
  return is_taken;
}

void target_run::note_progress(base::time_point now) {
  progressed_ = now;
  waited_ = {};
}

void target_run::pace_readings(turn& now) {
  if (now.step.readings.empty() || now.at < readings_due_)
    return now.step.readings.clear();
  readings_due_ = now.at + reading_pause_;
  reading_pause_ = std::min<base::duration>(2 * reading_pause_, reading_pause_max);
}

const account_reading* target_run::reading_of(const turn& now, const std::string& account) const {
  const auto* reading = entry_of(now.held.readings, account);
  const auto from = std::max<base::time_point>(changed_, now.at - 2 * reading_pause_max);
  return reading != nullptr && reading->asked_at >= from ? reading : nullptr;
}

void target_run::look_at_pool(turn& now, const pool_holdings& pool) {
  const auto key = key_in(scope_);
  std::set<std::string> instruments;
  for (const auto& [holder, size] : pool.sizes)
    if (holder.second == key)
      instruments.insert(holder.first);
  for (const auto& order : pool.orders)
    if (key.empty() || order.key == key)
      instruments.insert(order.instrument);
  const auto open_before = now.legs.size();
  for (const auto& instrument : now.rule.stop ? std::set{now.rule.stop->instrument} : instruments)
    look_at(now, pool, instrument);
  const auto* rights = now.held.rules->find_key(key);
  if (!knows_all_of(pool) &&
      (rights == nullptr || rights->pools.empty() || std::ranges::count(rights->pools, pool.name) != 0))
    now.leave({pool.name, "any instrument", {}, "not all of its orders and fills are known yet"}, obstacle::own_orders);
  else if (key.empty() && !now.rule.stop && !pool.is_retired && now.legs.size() == open_before)
    compare_with_exchange(now, pool);
}

/// Short is negative. What is too small for any order of a spot pair counts as closed: a fee in the coin leaves such.
numeric target_run::open_size(turn& now, const pool_holdings& pool, const std::string& instrument) {
  auto& known = positions_[{pool.name, instrument}];
  const auto whole = size_to_close(now.held, scope_, pool, instrument);
  const auto size = now.rule.stop ? rest_of_stop(now.rule, now.held, pool, whole) : whole;
  if (known.size != whole) {
    if (known.tries != 0)
      now.budget.traded[pool.account] = now.at;
    known = {whole, known.mark, known.narrowed};
    note_progress(changed_ = readings_due_ = now.at);
    reading_pause_ = pause_min;
  }
  const auto* listed = pool.rules_of(instrument);
  if (size.is_zero() || listed == nullptr || listed->kind != "spot")
    return size;
  const auto price = known.mark ? known.mark->price : now.marks(pool.exchange, instrument).value_or(numeric{});
  const auto limit = price > numeric{} ? worst_price(*listed, price, now.rule.slippage, closing_side(size)) : price;
  return size.magnitude() < least_order(*listed, limit) ? numeric{} : size;
}

void target_run::look_at(turn& now, const pool_holdings& pool, const std::string& instrument) {
  const auto size = open_size(now, pool, instrument);
  auto& known = positions_[{pool.name, instrument}];
  now.is_busy = now.is_busy || now.busy.contains({pool.name, instrument});
  if (size.is_zero())
    return now.rule.stop ? end_partner(now, pool, known) : end_orders(now, pool, instrument, known);
  closing_order order{{pool.name, instrument}, std::string{key_in(scope_)}, closing_side(size), size.magnitude()};
  order.request = now.rule.stop ? now.rule.stop->request() : std::string{};
  plan_order(now, now.legs.emplace_back(leg{&pool, &known, size, std::move(order)}));
}

void target_run::plan_order(turn& now, leg& planned) const {
  const auto& pool = *planned.pool;
  auto& known = *planned.known;
  auto& order = planned.order;
  const auto* listed = pool.rules_of(order.place.second);
  planned.lacks_data = listed == nullptr;
  if (listed == nullptr)
    return planned.block(obstacle::market,
                         "the node has not read it in the exchange's instrument list, so nothing was sent");
  if (listed->is_spread || (!listed->enforces_reduce_only() && listed->kind != "spot"))
    return planned.block(obstacle::lasting,
                         "combinations have no reduce-only orders: resume, and close it with an order");
  if (order.amount < least_order(*listed))
    return planned.block(obstacle::lasting, "it is less than the smallest order");
  const auto fresh = now.marks(pool.exchange, listed->name).value_or(numeric{});
  if (fresh > numeric{} && !known.mark)
    known.mark = anchor{fresh, fresh, now.at};
  planned.lacks_data = !known.mark || (now.rule.is_automatic && fresh.is_zero());
  if (!known.mark)
    return planned.block(obstacle::market,
                         "there is no fresh mark price to measure the slippage from, so nothing was sent");
  if (fresh > numeric{} && now.rule.is_automatic)
    known.mark->follow(fresh, order.side, now.at);
  planned.mark = known.mark->price;
  planned.slippage = slippage_of(now.rule, *listed, entry_of(now.held.rules->limits(), pool_scope(pool.name)));
  order.price = worst_price(*listed, planned.mark, planned.slippage, order.side);
  if (known.narrowed > 1) { // the band moves with the market
    const auto percent = quotient(planned.slippage, numeric::whole(known.narrowed), base::rounding::toward_zero);
    const auto inside = worst_price(*listed, fresh > numeric{} ? fresh : planned.mark, percent, order.side);
    order.price = order.side == venues::side::sell ? std::max(order.price, inside) : std::min(order.price, inside);
  }
  if (order.key.empty() && !now.rule.stop)
    give_to_key(order, now.held, pool, least_order(*listed, listed->kind == "spot" ? order.price : numeric{}));
  const auto* reading = reading_of(now, pool.account);
  auto limit = limit_closing(
      order, now.held, pool,
      {scope_, knows_all_of(pool), reading != nullptr ? std::optional{reading->size_of(listed->name)} : std::nullopt,
       fresh, pool.is_witnessed && pool.entry_read >= halt_entry_ && !CAFNODE_MUTANT(guard_waits_for_sweep)});
  planned.is_crowded = limit.is_crowded;
  planned.stops_passed_at = limit.counts_stops ? std::optional{fresh} : std::nullopt;
  if (limit.needs_reading || (known.has_failed && !pool.outside_size(listed->name).is_zero()))
    now.step.readings.insert(pool.account);
  if (!limit.why_not.empty())
    planned.block(!limit.is_passing     ? obstacle::lasting
                  : limit.needs_reading ? obstacle::market
                                        : obstacle::own_orders,
                  std::move(limit.why_not));
  // The stop's own order is for the same amount, so the two must never be live together.
  if (const auto* stop = planned.why == obstacle::none ? order_of_stop(now.rule, pool) : nullptr) {
    planned.block(obstacle::own_orders, "the stop's own order may still be open");
    if (stop->is_wanted && now.at >= known.cancels_due) {
      now.step.cancels.emplace_back(pool.name, stop->name);
      known.cancels_due = now.at + known.pause;
    }
  }
}

/// A try that may meet a price goes first, while that price or its own limit is new.
bool target_run::takes_turn(turn& now, const leg& planned) {
  auto& known = *planned.known;
  const auto& [pool, order] = std::tie(*planned.pool, planned.order);
  const auto best = now.budget.best ? now.budget.best(pool.exchange, order.place.second, order.side) : numeric{};
  // Only the tickers of options always have the best prices.
  const bool may_meet = best.is_zero() ? pool.rules_of(order.place.second)->kind != "option"
                                       : closable(best - order.price, order.side) >= numeric{};
  const bool is_new = known.tried_at != std::pair{order.price, best};
  const bool was_refused = !known.failure.empty();
  // Once the exchange has taken one closing order again, the others do not wait for their turns.
  const bool is_taken_again = was_refused && now.budget.traded[pool.account] > known.sent_at;
  if (!(may_meet && (is_new || known.is_outage || is_taken_again || known.tries < try_budget::free_tries)) &&
      !CAFNODE_MUTANT(fruitless_tries_unpaced)) {
    // Refused orders have a line of their own, so that a stop's rest never waits behind options without bids.
    const bool is_urgent = may_meet && was_refused && !known.is_refused_for_size;
    auto& due = now.budget.due[{pool.account, is_urgent}];
    if (!known.turn_due) {
      known.turn_due = std::max(due, now.at);
      due = *known.turn_due + (is_urgent ? try_budget::retry_every : try_budget::try_every);
    }
    if (now.at < *known.turn_due)
      return false;
  }
  known.turn_due.reset();
  known.tried_at = {order.price, best};
  known.sent_at = now.at;
  ++known.tries;
  return true;
}

void target_run::send_orders(turn& now) {
  const auto coins_in = [](const leg& planned, numeric size) -> std::optional<numeric> {
    const auto& instrument = planned.order.place.second;
    const auto* listed = planned.pool->rules_of(instrument);
    const auto* row = entry_of(planned.pool->profits.rows, holder_name{instrument, {}});
    const auto price = planned.mark.is_zero() && row != nullptr ? row->last_price : planned.mark;
    return listed != nullptr ? coins_of(*listed, size, price) : std::nullopt;
  };
  const auto coin_of = [](const leg& planned) {
    return planned.pool->rules_of(planned.order.place.second)->base_currency;
  };
  const auto is_under_way = [&now](const leg& planned) {
    return now.busy.contains(planned.order.place) ||
           std::ranges::any_of(planned.pool->orders, [&planned](const held_order& order) {
             return order.is_closing && order.instrument == planned.order.place.second;
           });
  };
  balance_.clear();
  for (const auto& planned : now.legs)
    if (const auto coins = coins_in(planned, planned.size))
      balance_.add(coin_of(planned), *coins,
                   is_under_way(planned) ? coins_in(planned, planned.known->last_order).value_or(numeric{}) : numeric{},
                   planned.why != obstacle::none && !(planned.why == obstacle::own_orders && is_under_way(planned)));
  for (auto& planned : now.legs) {
    auto& order = planned.order;
    auto& known = *planned.known;
    const auto coins = planned.why == obstacle::none ? coins_in(planned, order.amount) : std::nullopt;
    if (const auto room = coins ? balance_.room(coin_of(planned), order.side) : std::nullopt; room && *room < *coins) {
      const auto& listed = *planned.pool->rules_of(order.place.second);
      const auto least = least_order(listed, order.is_reduce_only ? numeric{} : order.price);
      const auto slice = std::max(least, multiply_divide(order.amount, *room, *coins, base::rounding::toward_zero)
                                             .rounded_to(listed.amount_step, base::rounding::toward_zero));
      order.amount = order.amount - slice < least ? order.amount : slice;
      if (room->is_zero())
        planned.block(std::ranges::any_of(now.legs, is_under_way) ? obstacle::own_orders : obstacle::lasting,
                      "it offsets another position in " + listed.base_currency + ", which is not closed");
    }
    cancel_obstacles(now, planned);
    if (planned.why == obstacle::none) {
      if (now.at >= known.due && !now.busy.contains(order.place) && takes_turn(now, planned)) {
        if (known.due == base::time_point{}) // a first order is sent, however late it became possible
          note_progress(now.at);
        known.due = now.at + known.pause;
        known.last_order = order.amount;
        if (coins)
          balance_.take(coin_of(planned), order.side, coins_in(planned, order.amount).value_or(numeric{}));
        now.step.orders.push_back(order);
      }
      planned.block(known.is_outage ? obstacle::own_orders : obstacle::market,
                    known.failure.empty() ? planned.why_unfilled() : known.failure);
    }
    if (planned.lacks_data && now.at - changed_ >= data_awaited_for && now.step.unpriced.size() < left_max)
      now.step.unpriced.push_back({order.place.first, order.place.second});
    now.leave({order.place.first, order.place.second, planned.size, std::move(planned.text)}, planned.why);
  }
}

/// The holder's own orders may take the position, and an exchange refuses an order that would trade with the account's.
/// Other traders' quotes stay until a try has failed.
void target_run::cancel_obstacles(turn& now, const leg& planned) const {
  auto& known = *planned.known;
  const auto& order = planned.order;
  const bool is_retried = planned.why == obstacle::none && known.has_failed && !known.is_outage && now.at >= known.due;
  if (now.at < known.cancels_due || !(is_retried || planned.is_crowded))
    return;
  for (const auto& pool : now.held.pools)
    for (const auto& other : pool.orders) {
      const bool waits = other.is_stop ? other.side != order.side || !planned.stops_passed_at ||
                                             !may_have_fired(other, *planned.stops_passed_at)
                                       : other.trigger && !other.has_fired;
      if (pool.account != planned.pool->account || other.instrument != order.place.second || !other.is_wanted ||
          other.is_closing || waits)
        continue;
      const bool is_own = &pool == planned.pool && is_of_holder(other, other.instrument, key_in(scope_));
      const bool would_trade = other.price && closable(*other.price - order.price, order.side) >= numeric{};
      if (other.side == order.side ? is_own && planned.is_crowded : is_retried && would_trade) {
        now.step.cancels.emplace_back(pool.name, other.name);
        if (!is_own)
          now.step.notes[other.name] = in_the_way_note;
        known.cancels_due = now.at + known.pause;
      }
    }
}

/// The orders that have closed a stop's rest end the other exit of its pair, as the stop's own fills would have.
void target_run::end_partner(turn& now, const pool_holdings& pool, position& known) {
  const auto& stop = *now.rule.stop;
  const auto* left = entry_of(now.held.rests, now.rule.number);
  const auto partner = std::ranges::find(pool.orders, stop.partner, &held_order::name);
  if (partner == pool.orders.end() || !partner->is_wanted || left == nullptr || *left == stop.amount ||
      (partner->amount > stop.traded + stop.amount && closable(known.size, stop.side) > numeric{}))
    return;
  if (now.at >= known.cancels_due) {
    known.cancels_due = now.at + pause_max;
    now.step.cancels.emplace_back(pool.name, partner->name);
    now.step.notes[partner->name] = orders::partner_filled_note;
  }
  now.leave({pool.name, stop.instrument, {}, "the other exit of its pair is still open"}, obstacle::own_orders);
}

/// Of a position that is closed. Its protective stops stay while they may guard something that the nodes do not count.
void target_run::end_orders(turn& now, const pool_holdings& pool, const std::string& instrument,
                            position& known) const {
  const auto key = key_in(scope_);
  std::vector<const held_order*> orders;
  for (const auto& order : pool.orders)
    if (is_of_holder(order, instrument, key))
      orders.push_back(&order);
  if (orders.empty())
    return;
  const auto keep = [&](numeric size, std::string text, obstacle why) {
    now.leave({pool.name, instrument, size, std::move(text)}, why);
  };
  const auto guards = [&orders](numeric size) {
    return std::ranges::any_of(orders, [size](const auto* stop) { return closable(size, stop->side) > numeric{}; });
  };
  // Any other order could still open a position that needs its stop.
  const auto other = std::ranges::find(orders, false, &held_order::is_stop);
  if (other == orders.end() && !(known.mark && !key.empty())) {
    const auto without_key = pool.keyless_size(instrument);
    const auto* entry = now.held.rules->positions().find(scope_, pool.name, instrument);
    if (!key.empty() && entry != nullptr && entry->cause == position_cause::set && guards(-entry->change) &&
        guards(without_key))
      return keep(without_key,
                  "the key was set lower, but its pool still counts this, so its protective stops stay: correct that "
                  "with `cafctl position set`",
                  obstacle::lasting);
    const auto* reading = reading_of(now, pool.account);
    const auto rest = reading != nullptr
                          ? reading->size_of(instrument) - account_size(now.held, pool.account, instrument)
                          : numeric{};
    if (reading == nullptr || guards(rest)) // it reads on, since the exchange's list may lag behind a fill
      now.step.readings.insert(pool.account);
    if (reading == nullptr)
      return keep({}, "the exchange has not said what the account holds, so its protective stops stay",
                  obstacle::market);
    if (guards(rest))
      return keep(rest, "the account holds it beyond what these nodes count, so it stays, with its protective stops",
                  rest != pool.outside_size(instrument) ? obstacle::market : obstacle::none);
  }
  if (knows_all_of(pool) && now.at >= known.cancels_due) {
    known.cancels_due = now.at + 2 * pause_max;
    for (const auto* order : orders)
      if (other == orders.end() || (!order->is_stop && order->is_wanted && !order->is_closing))
        now.step.cancels.emplace_back(pool.name, order->name);
  }
  keep({}, fmt::format("the order {} may still be open", (other == orders.end() ? orders.front() : *other)->name),
       obstacle::own_orders);
}

/// Only the exchange's word makes a pool flat.
void target_run::compare_with_exchange(turn& now, const pool_holdings& pool) const {
  const auto is_left = [&now, &pool](const std::string& instrument) {
    return std::ranges::any_of(now.step.left, [&](const position_left& left) {
      const auto other = std::ranges::find(now.held.pools, left.pool, &pool_holdings::name);
      return other->account == pool.account && left.instrument == instrument;
    });
  };
  const auto* reading = reading_of(now, pool.account);
  if (pool.is_read && !has_positions(now.held, pool))
    return;
  if (reading == nullptr) {
    now.step.readings.insert(pool.account);
    if (!is_left("any instrument"))
      now.leave({pool.name, "any instrument", {}, "the exchange has not said what the account holds"},
                pool.is_read ? obstacle::market : obstacle::own_orders);
    return;
  }
  for (const auto& [instrument, size] : reading->sizes) {
    const auto rest = size - account_size(now.held, pool.account, instrument);
    const bool is_known = rest == pool.outside_size(instrument);
    if (rest.is_zero() || is_left(instrument) || (is_known && scope_ != all_scope && !now.rule.closes_account))
      continue;
    if (!is_known)
      now.step.readings.insert(pool.account);
    now.leave({pool.name, instrument, rest,
               !now.rule.closes_account
                   ? "the account holds it beyond what these nodes count: `flatten --account` closes that too"
               : is_known
                   ? "others have opened it since this flatten began"
                   : "the account holds it beyond what these nodes count, and no comparison has explained that yet"},
              is_known ? obstacle::none : obstacle::market);
  }
  for (const auto& [instrument, size] : reading->in_other_modes)
    if (scope_ == all_scope && !is_left(instrument))
      now.leave({pool.name, instrument, size, "the account holds it in another margin mode: close it at the exchange"},
                obstacle::none);
}

void target_run::answered(const position_place& place, std::string failure, bool is_outage, base::time_point now,
                          bool is_for_size) {
  constexpr std::size_t failure_bytes_max = 300;
  auto& known = positions_[place];
  if (known.size.is_zero() || known.due == base::time_point{}) // its fill came first
    return;
  known.failure = std::move(failure.erase(std::min(failure.size(), failure_bytes_max)));
  if (std::exchange(known.is_outage, is_outage) != is_outage) // one obstacle says nothing about the other
    known.pause = pause_min;
  known.has_failed = true;
  known.is_refused_for_size = is_for_size;
  known.due = std::max(now + pause_min, known.sent_at + known.pause); // far nodes need long for the answer
  known.pause = std::min<base::duration>(2 * known.pause, pause_max);
}

void target_run::narrow(const position_place& place) {
  constexpr std::int64_t narrowed_max = 256;
  if (auto& known = positions_[place]; known.narrowed < narrowed_max) {
    known.narrowed *= 2;
    known.pause = pause_min;
    known.tries = 0;
  }
}

} // namespace cafnode::risk
