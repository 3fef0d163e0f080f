#include "actors/risk/flatten_run.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/number_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::risk {

namespace {

using base::numeric;

bool is_of_holder(const held_order& order, const std::string& instrument, std::string_view key) {
  return order.instrument == instrument && (key.empty() || order.key == key);
}

/// What is left to close if all orders of that side still trade.
numeric room_of(const pool_holdings& pool, const std::string& instrument, std::string_view key, venues::side side) {
  auto room = closable(pool.size_of(instrument, key), side);
  for (const auto& each : pool.orders)
    if (is_of_holder(each, instrument, key) && each.side == side && !each.is_stop)
      room = room - each.amount;
  return room;
}

numeric least_order(const venues::instrument_rules& listed) {
  return std::max({listed.amount_min, listed.amount_step, numeric::from_units(1)});
}

/// What was taken off this position by hand, while the pool still counts it for a key, or the keys for their pool.
numeric disputed(const holdings& held, const pool_holdings& pool, const holder_name& holder) {
  const auto& [instrument, key] = holder;
  auto keyless = pool.size_of(instrument);
  for (const auto& [each, size] : pool.sizes)
    if (each.first == instrument && !each.second.empty())
      keyless += -size;
  const auto removed =
      -held.rules->positions().correction(key.empty() ? pool_scope(pool.name) : key_scope(key), pool.name, instrument);
  return std::clamp(key.empty() ? -keyless : keyless, std::min(numeric{}, removed), std::max(numeric{}, removed));
}

/// How much of a key's position orders without a key may have closed. Closing that again would take it from others.
numeric closed_without_key(const holdings& held, const pool_holdings& pool, const closing_order& order) {
  const auto& instrument = order.place.second;
  const auto on_side = [&order](numeric size) { return std::max(numeric{}, closable(size, order.side)); };
  auto lacking = -closable(pool.size_of(instrument), order.side) - on_side(pool.outside_size(instrument));
  numeric of_others;
  for (const auto& [holder, size] : pool.sizes)
    if (holder.first == instrument && !holder.second.empty()) {
      lacking += closable(size, order.side);
      of_others += holder.second == order.key ? numeric{} : on_side(size);
    }
  for (const auto& each : held.pools)
    if (each.account == pool.account && each.name != pool.name)
      of_others += on_side(each.size_of(instrument));
  return of_others.is_zero() ? numeric{} : std::max(numeric{}, lacking);
}

/// Takes out of a key's order what may be closed already. Gives the reason if less than `least` remains.
std::string spare_others(closing_order& order, const holdings& held, const pool_holdings& pool, numeric least) {
  order.amount += -closed_without_key(held, pool, order);
  return order.amount >= least
             ? ""
             : "the keys count more than their pool holds, as after a close without a key, so an order "
               "could take another's position: use `cafctl position set`, or flatten the pool";
}

/// On the tick that is next within the slippage.
numeric worst_price(const venues::instrument_rules& listed, numeric mark, numeric percent, venues::side side) {
  const auto price =
      mark - closable(multiply_divide(mark, percent, numeric::whole(100), base::rounding::toward_zero), side);
  return price.rounded_to(orders::tick_at(listed, price),
                          side == venues::side::sell ? base::rounding::away_from_zero : base::rounding::toward_zero);
}

/// A pool's position is closed key by key, so that each key is flat too. The account may hold less than the keys count,
/// so those come first that surely hold theirs.
void give_to_key(closing_order& order, const holdings& held, const pool_holdings& pool,
                 const venues::instrument_rules& listed) {
  std::multimap<bool, std::string> ranked;
  for (const auto& [holder, size] : pool.sizes)
    if (holder.first == listed.name && !holder.second.empty() && closable(size, order.side) >= least_order(listed))
      ranked.emplace(!is_certain(held, pool, holder), holder.second);
  for (const auto& [is_uncertain, key] : ranked)
    if (const auto room = room_of(pool, listed.name, key, order.side); room > numeric{}) {
      order.key = key;
      order.amount = std::min(order.amount, room);
      return;
    }
  if (!ranked.empty())
    order.amount = {};
}

} // namespace

struct flatten_run::turn {
  const flatten_rule& rule;
  const holdings& held;
  const mark_source& marks;
  const std::set<position_place>& busy;
  base::time_point at;
  flatten_step step{};
  obstacle slowest = obstacle::lasting;
  bool is_busy = false;

  void leave(position_left what, obstacle why) {
    slowest = std::max(slowest, why);
    if (step.left.size() < left_max)
      step.left.push_back(std::move(what));
  }
};

void flatten_run::anchor::follow(numeric mark, venues::side side, base::time_point now) {
  const auto worse = side == venues::side::sell ? std::min(first, mark) : std::max(first, mark);
  if (worse != price && now - taken_at >= follow_every && follows < follows_max)
    *this = {first, worse, now, follows + 1};
}

flatten_step flatten_run::next(const flatten_rule& rule, const holdings& held, const mark_source& marks,
                               const std::set<position_place>& busy, base::time_point now) {
  turn made{rule, held, marks, busy, now};
  waited_ += now - std::exchange(waits_since_, std::nullopt).value_or(now);
  halt_entry_ = std::min(halt_entry_, held.entry);
  const auto key = key_in(scope_);
  const auto* rights = held.rules->find_key(key);
  for (const auto& pool : held.pools) {
    if (!reaches(scope_, pool.name))
      continue;
    std::set<std::string> instruments;
    for (const auto& [holder, size] : pool.sizes)
      if (holder.second == key)
        instruments.insert(holder.first);
    for (const auto& each : pool.orders)
      if (key.empty() || each.key == key)
        instruments.insert(each.instrument);
    for (const auto& each : instruments)
      look_at(made, pool, each);
    if (!knows_all_of(pool) &&
        (rights == nullptr || rights->pools.empty() || std::ranges::count(rights->pools, pool.name) != 0))
      made.leave({pool.name, "any instrument", {}, "not all of its orders and fills are known yet"},
                 obstacle::own_orders);
    else if (key.empty() && !pool.is_read)
      made.leave({pool.name, "any instrument", {}, "the exchange has not said what the account holds"},
                 obstacle::own_orders);
  }
  if (!held.is_current) {
    note_progress(now);
    for (auto& each : made.step.left)
      each.why = "this node does not reach a master";
    return {.left = std::move(made.step.left)};
  }
  if (made.slowest == obstacle::own_orders)
    waits_since_ = now;
  const bool has_market_refused =
      rule.is_attended && made.slowest == obstacle::market && now - progressed_ - waited_ >= attended_patience;
  if (made.slowest == obstacle::lasting || has_market_refused || now - progressed_ >= patience) {
    made.step.orders.clear();
    made.step.is_over = !made.is_busy;
  }
  return std::move(made.step);
}

void flatten_run::note_progress(base::time_point now) {
  progressed_ = now;
  waited_ = {};
}

void flatten_run::look_at(turn& now, const pool_holdings& pool, const std::string& instrument) {
  const auto key = key_in(scope_);
  const auto size = pool.size_of(instrument, key);
  auto& known = positions_[{pool.name, instrument}];
  now.is_busy = now.is_busy || now.busy.contains({pool.name, instrument});
  if (known.size != size) {
    known = {size, known.mark, known.narrowed};
    note_progress(now.at);
  }
  if (!size.is_zero()) {
    const bool was_untried = known.due == base::time_point{};
    auto [why, text] = close(now, pool, instrument, known);
    if (was_untried && known.due != base::time_point{}) // a first order is sent, however late it became possible
      note_progress(now.at);
    return now.leave({pool.name, instrument, size, std::move(text)}, why);
  }
  std::vector<const held_order*> orders;
  for (const auto& each : pool.orders)
    if (is_of_holder(each, instrument, key))
      orders.push_back(&each);
  if (orders.empty())
    return;
  // Any other order could still open a position that needs its stop.
  const auto other = std::ranges::find(orders, false, &held_order::is_stop);
  if (other == orders.end() && keeps_stops(now, pool, orders, known))
    return;
  if (other == orders.end() && knows_all_of(pool) && now.at >= known.due) {
    known.due = now.at + pause_max;
    for (const auto* each : orders)
      now.step.cancels.emplace_back(pool.name, each->name);
  }
  const auto& name = (other == orders.end() ? orders.front() : *other)->name;
  now.leave({pool.name, instrument, {}, fmt::format("the order {} may still be open", name)}, obstacle::own_orders);
}

bool flatten_run::keeps_stops(turn& now, const pool_holdings& pool, const std::vector<const held_order*>& stops,
                              position& known) const {
  const auto key = key_in(scope_);
  const auto& instrument = stops.front()->instrument;
  const auto guard = [&stops](numeric rest) {
    return std::ranges::any_of(stops,
                               [rest](const held_order* each) { return closable(rest, each->side) > numeric{}; });
  };
  const auto keep = [&](numeric rest, const char* text, obstacle why) {
    now.leave({pool.name, instrument, rest, text}, why);
    return true;
  };
  const auto in_dispute = disputed(now.held, pool, holder_name{instrument, key});
  const bool may_guard_more = guard(in_dispute) || guard(pool.outside_size(instrument)) ||
                              std::ranges::any_of(stops, [](const held_order* each) { return each->key.empty(); });
  if (known.mark && (!key.empty() || !may_guard_more)) // they were for the keys whose positions it has closed
    return false;
  if (!key.empty() && guard(in_dispute))
    return keep(in_dispute,
                "the key was set lower, but its pool still counts this, so its protective stops stay: "
                "correct that with `cafctl position set`",
                obstacle::lasting);
  // The last comparison may be a minute old, and a stop is often placed right after a trade by hand.
  now.step.readings.insert(pool.account);
  known.reads_from = known.reads_from.value_or(now.at);
  const auto read = readings_.find(pool.account);
  if (read == readings_.end() || read->second.at < *known.reads_from)
    return keep({}, "the exchange has not said what the account holds, so its protective stops stay", obstacle::market);
  const auto size = read->second.sizes.find(instrument);
  const auto rest =
      (size == read->second.sizes.end() ? numeric{} : size->second) - account_size(now.held, pool.account, instrument);
  // It reads on, since the exchange's list may lag behind a fill.
  return guard(rest) &&
         keep(rest, "the account holds it beyond what these nodes count, so it stays, with its protective stops",
              obstacle::market);
}

std::pair<flatten_run::obstacle, std::string> flatten_run::close(turn& now, const pool_holdings& pool,
                                                                 const std::string& instrument, position& known) const {
  const auto* listed = pool.rules_of(instrument);
  if (listed == nullptr)
    return {obstacle::market, "the node has not read it in the exchange's instrument list, so nothing was sent"};
  if (!listed->enforces_reduce_only())
    return {obstacle::lasting,
            "spot pairs and combinations have no reduce-only orders: resume, and close it with an order"};
  const auto least = least_order(*listed);
  if (known.size.magnitude() < least)
    return {obstacle::lasting, "it is less than the smallest order"};
  const auto side = known.size > numeric{} ? venues::side::sell : venues::side::buy;
  const auto fresh = now.marks(pool.exchange, instrument).value_or(numeric{});
  if (fresh > numeric{} && !known.mark)
    known.mark = anchor{fresh, fresh, now.at};
  if (!known.mark)
    return {obstacle::market, "there is no fresh mark price to measure the slippage from, so nothing was sent"};
  if (fresh > numeric{} && now.rule.is_automatic)
    known.mark->follow(fresh, side, now.at);
  const auto mark = known.mark->price;
  closing_order order{{pool.name, instrument},
                      std::string{key_in(scope_)},
                      side,
                      room_of(pool, instrument, key_in(scope_), side),
                      worst_price(*listed, mark, now.rule.slippage, side)};
  if (known.narrowed > 1) { // the band moves with the market
    const auto percent = quotient(now.rule.slippage, numeric::whole(known.narrowed), base::rounding::toward_zero);
    const auto inside = worst_price(*listed, fresh > numeric{} ? fresh : mark, percent, side);
    order.price = side == venues::side::sell ? std::max(order.price, inside) : std::min(order.price, inside);
  }
  if (order.key.empty())
    give_to_key(order, now.held, pool, *listed);
  if (order.amount < least || !knows_all_of(pool))
    return {obstacle::own_orders, "an order that could close it may still be open"};
  if (auto why = key_in(scope_).empty() ? std::string{} : spare_others(order, now.held, pool, least); !why.empty())
    return {obstacle::market, std::move(why)};
  // Some exchanges refuse all of an order that is larger than the account's position.
  const auto of_account = closable(account_size(now.held, pool.account, instrument), side);
  for (const auto most : {of_account, listed->amount_max})
    order.amount = most >= least ? std::min(order.amount, most) : order.amount;
  order.amount = order.amount.rounded_to(listed->amount_step, base::rounding::toward_zero);
  auto why = !known.failure.empty()
                 ? known.failure
                 : fmt::format("it has not traded at {} or better, within {} % of the mark price {}",
                               order.price.to_string(), now.rule.slippage.to_string(), mark.to_string());
  if (of_account < least)
    why = is_certain(now.held, pool, {instrument, std::string{key_in(scope_)}})
              ? "others on its account hold the opposite or have closed it, so no reduce-only order can close it"
              : "it is uncertain, and may be closed already: correct it with `cafctl position set`";
  if (now.at >= known.due && !now.busy.contains(order.place)) {
    known.due = now.at + known.pause;
    now.step.orders.push_back(std::move(order));
  }
  return {known.is_outage ? obstacle::own_orders : obstacle::market, std::move(why)};
}

void flatten_run::answered(const position_place& place, std::string failure, bool is_outage, base::time_point now) {
  constexpr std::size_t failure_bytes_max = 300;
  auto& known = positions_[place];
  if (known.size.is_zero() || known.due == base::time_point{}) // its fill came first
    return;
  known.failure = std::move(failure.erase(std::min(failure.size(), failure_bytes_max)));
  known.is_outage = is_outage;
  known.due = now + known.pause;
  known.pause = std::min<base::duration>(2 * known.pause, pause_max);
}

void flatten_run::narrow(const position_place& place) {
  constexpr std::int64_t narrowed_max = 256;
  if (auto& known = positions_[place]; known.narrowed < narrowed_max) {
    known.narrowed *= 2;
    known.pause = pause_min;
  }
}

void flatten_run::stated(const std::string& account, rule_book::by_name<numeric> sizes, base::time_point at) {
  readings_[account] = {std::move(sizes), at};
}

bool reaches(const std::string& scope, std::string_view pool) {
  return !scope.starts_with(pool_prefix) || scope == pool_scope(pool);
}

std::vector<std::string> flatten_warnings(const std::string& scope, const holdings& held) {
  std::set<std::string> all;
  for (const auto& pool : held.pools) {
    if (!key_in(scope).empty() || !reaches(scope, pool.name))
      continue;
    for (const auto& [holder, size] : pool.sizes)
      if (!size.is_zero() && pool.size_of(holder.first).is_zero())
        all.insert(fmt::format("the key {} still counts {} of {}, which others in that pool offset", holder.second,
                               size.to_string(), position_name(holder.first, pool.name)));
    for (const auto& [instrument, size] : pool.outside)
      all.insert(fmt::format("{} also holds {} {} from before these nodes or from others, which a flatten leaves alone",
                             pool.account, size.to_string(), instrument));
  }
  return {all.begin(), all.end()};
}

bool is_being_flattened(const rule_book& rules, std::string_view scope) {
  const auto found = rules.flattens().find(scope);
  return found != rules.flattens().end() && !found->second.is_over;
}

std::string why_not_closing(const rule_book& rules, const std::string& pool, const std::string& key,
                            const orders::order_terms& terms, const orders::order_records& records) {
  const auto fits = [&](const std::string& holder) {
    auto room = closable(records.positions().find(pool, holder, terms.instrument).size(), terms.side);
    for (const auto* kept : records.ledgers_of(pool)) {
      for (const auto& [number, one] : kept->book().live())
        if (one.asked.purpose == orders::purpose::flatten && one.asked.instrument == terms.instrument &&
            one.asked.side == terms.side && (holder.empty() || one.origin.key == holder))
          room = room - orders::open_amount(one);
    }
    return terms.amount <= room;
  };
  const bool is_for_key = is_being_flattened(rules, key_scope(key));
  if (!is_for_key && !is_being_flattened(rules, pool_scope(pool)) && !is_being_flattened(rules, all_scope))
    return "its flatten has ended";
  return fits(key) && (is_for_key || fits({})) ? "" : "another order has closed that position, or is closing it";
}

} // namespace cafnode::risk
