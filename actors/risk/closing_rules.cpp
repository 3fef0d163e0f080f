#include "actors/risk/closing_rules.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/number_rules.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::risk {

namespace {

using base::numeric;

numeric held_on(numeric size, venues::side side) {
  return std::max(numeric{}, closable(size, side));
}

numeric on_tick(const venues::instrument_rules& listed, numeric price, base::rounding rounding) {
  return price.rounded_to(orders::tick_at(listed, price), rounding);
}

/// What is left to close if the holder's orders on that side still trade: all of them, or only the guard's. With a
/// mark price, all include the protective stops that may have fired.
numeric room_of(const pool_holdings& pool, const std::string& instrument, std::string_view key, venues::side side,
                bool counts_all, std::optional<numeric> mark = {}) {
  auto room = closable(pool.size_of(instrument, key), side);
  for (const auto& order : pool.orders)
    if (order.instrument == instrument && (key.empty() || order.key == key) && order.side == side &&
        (!order.is_stop || (mark && may_have_fired(order, *mark))) && (counts_all || order.is_closing))
      room = room - order.amount;
  return room;
}

/// What the account holds on the order's side beyond the scope. `lacking` is by how much the keys of the pool count
/// more than it holds, as after a close by an order without a key.
struct others_positions {
  numeric of_traders{};
  numeric outside{};
  numeric lacking{};
};

/// A wrong `outside` is corrected only after some comparisons. A reading that confirms the pools' count shows it
/// sooner.
numeric outside_of(const holdings& held, const pool_holdings& pool, const std::string& instrument,
                   const closing_context& context) {
  return context.stated_size == account_size(held, pool.account, instrument) ? numeric{}
                                                                             : pool.outside_size(instrument);
}

others_positions others_of(const closing_order& order, const holdings& held, const pool_holdings& pool,
                           const closing_context& context) {
  const auto& instrument = order.place.second;
  const auto scope = context.scope;
  const auto key = key_in(scope);
  others_positions others{.outside = held_on(outside_of(held, pool, instrument, context), order.side)};
  for (const auto& other : held.pools)
    if (other.account == pool.account && other.name != pool.name && (!key.empty() || !reaches(scope, other.name)))
      others.of_traders += held_on(other.size_of(instrument), order.side);
  if (key.empty())
    return others;
  const auto without_key = closable(pool.keyless_size(instrument), order.side);
  for (const auto& [holder, size] : pool.sizes)
    if (holder.first == instrument && !holder.second.empty() && holder.second != key)
      others.of_traders += held_on(size, order.side);
  others.lacking = others.of_traders.is_zero() ? numeric{} : std::max(numeric{}, -without_key - others.outside);
  others.of_traders += std::max(numeric{}, without_key);
  return others;
}

/// What trades by others may have closed of the position.
numeric doubt_of(const holdings& held, const closing_order& order, std::string_view scope) {
  const auto& [pool, instrument] = order.place;
  const auto* entry =
      held.rules->positions().find(key_in(scope).empty() ? pool_scope(pool) : std::string{scope}, pool, instrument);
  return entry != nullptr ? held_on(-entry->doubt, order.side) : numeric{};
}

/// The exchange would refuse a reduce-only order, since the account holds nothing on that side. A plain order has no
/// such bound, so all that is counted must be sure.
closing_limit limit_plain(const closing_order& order, const holdings& held, const pool_holdings& pool,
                          const closing_context& context) {
  const auto& instrument = order.place.second;
  const bool has_positions = pool.rules_of(instrument)->enforces_reduce_only();
  if (!is_certain(held, pool, {instrument, std::string{key_in(context.scope)}}))
    return {"it is uncertain, and may be closed already: correct it with `cafctl position set`", false, has_positions};
  if (!has_positions)
    return {};
  if (!outside_of(held, pool, instrument, context).is_zero())
    return {"the account does not hold it, and an order would trade against what others hold there", false, true};
  if (!key_in(context.scope).empty() && closable(pool.keyless_size(instrument), order.side) < numeric{})
    return {"an order without a key may have closed it: correct it with `cafctl position set`"};
  if (context.stated_size != account_size(held, pool.account, instrument))
    return {"others on its account hold the opposite, and the exchange has not confirmed that", true, true};
  return {};
}

/// Without a log nothing keeps an order from being sent twice, by this node or by others. Only the exchange bounds what
/// all of them close together, so the account must hold nothing on that side but the scope's position.
closing_limit limit_alone(const closing_order& order, const holdings& held, const pool_holdings& pool,
                          const closing_context& context, bool is_only_scope) {
  const auto& instrument = order.place.second;
  if (!pool.is_live)
    return {"this node reaches no master, and has no session of that account"};
  if (context.stated_size != account_size(held, pool.account, instrument))
    return {"this node reaches no master, and the exchange has not confirmed what it counts", true, true};
  if (!order.is_reduce_only || !is_only_scope || pool.alone->traded_by_others.contains(instrument))
    return {"this node reaches no master, and an order could close what others hold"};
  // Among several holders, a second order for one would close another's position.
  if (closable(*context.stated_size, order.side) > room_of(pool, instrument, order.key, order.side, true) &&
      !pool.alone->has_turn)
    return {"this node reaches no master, and takes turns with the others", true};
  return {};
}

} // namespace

bool has_closing_order(const pool_holdings& pool, const std::string& instrument, std::string_view key) {
  return std::ranges::any_of(pool.orders, [&](const held_order& order) {
    return order.is_closing && order.instrument == instrument && order.key == key;
  });
}

bool may_have_fired(const held_order& stop, numeric mark) {
  if (stop.has_fired || !stop.trigger || mark.is_zero())
    return stop.has_fired;
  return stop.trigger->fires_on_rise(stop.side) ? mark >= stop.trigger->price : mark <= stop.trigger->price;
}

closing_limit limit_closing(closing_order& order, const holdings& held, const pool_holdings& pool,
                            const closing_context& context) {
  const auto& instrument = order.place.second;
  const auto& listed = *pool.rules_of(instrument);
  const auto least = least_order(listed);
  const auto others = others_of(order, held, pool, context);
  auto of_account =
      closable(account_size(held, pool.account, instrument) + outside_of(held, pool, instrument, context), order.side);
  if (of_account < least && context.stated_size)
    of_account = closable(*context.stated_size, order.side);
  order.is_reduce_only = listed.enforces_reduce_only() && of_account >= least;
  // Alone on its side, the scope needs to wait for nothing: the exchange holds the order to what is left of it.
  const bool is_alone = order.is_reduce_only && others.of_traders.is_zero() && others.outside.is_zero();
  if (auto limit = pool.alone             ? limit_alone(order, held, pool, context, is_alone)
                   : order.is_reduce_only ? closing_limit{}
                                          : limit_plain(order, held, pool, context);
      !limit.why_not.empty())
    return limit;
  // A stop may have closed the position unheard, and what the account holds now may be a person's.
  if (!pool.is_live && order.is_reduce_only &&
      context.stated_size != account_size(held, pool.account, instrument) + outside_of(held, pool, instrument, context))
    return {"fills may be missing, and the exchange has not confirmed the position", true, true};
  const auto mark = is_alone ? std::nullopt : std::optional{context.mark};
  const auto room = [&](bool counts_all) {
    return std::min(room_of(pool, instrument, order.key, order.side, counts_all, mark),
                    room_of(pool, instrument, key_in(context.scope), order.side, counts_all, mark));
  };
  const bool is_crowded = room(true) < std::min(order.amount, room(false));
  order.amount = std::min(order.amount, room(!is_alone));
  const bool is_witnessed = context.is_witnessed && order.is_reduce_only;
  if (order.amount < least || has_closing_order(pool, instrument, order.key) ||
      !(is_alone || context.knows_all_orders || is_witnessed))
    return {"an order that could close it may still be open", true, false, is_crowded, !is_alone};
  if (!is_alone) {
    const auto own = closable(pool.size_of(instrument, key_in(context.scope)), order.side);
    order.amount = std::min(order.amount, own - std::max(others.lacking, doubt_of(held, order, context.scope)));
  }
  if (order.amount < least)
    return {"it may be closed already, so an order could take another's position: use `cafctl position set`, or "
            "flatten the pool"};
  // Some exchanges refuse all of an order that is larger than the account's position.
  for (const auto most : {order.is_reduce_only ? of_account : numeric{}, listed.amount_max})
    order.amount = most >= least ? std::min(order.amount, most) : order.amount;
  order.amount = order.amount.rounded_to(listed.amount_step, base::rounding::toward_zero);
  return {.is_crowded = is_crowded, .counts_stops = !is_alone};
}

/// The account may hold less than the keys count, so those come first that surely hold theirs.
void give_to_key(closing_order& order, const holdings& held, const pool_holdings& pool, numeric least) {
  const auto& instrument = order.place.second;
  std::multimap<std::pair<bool, bool>, std::string> ranked;
  for (const auto& [holder, size] : pool.sizes)
    if (holder.first == instrument && !holder.second.empty() && closable(size, order.side) >= least)
      ranked.emplace(std::pair{room_of(pool, instrument, holder.second, order.side, true) < least ||
                                   has_closing_order(pool, instrument, holder.second),
                               !is_certain(held, pool, holder)},
                     holder.second);
  if (!ranked.empty())
    order.key = ranked.begin()->second;
}

numeric size_to_close(const holdings& held, std::string_view scope, const pool_holdings& pool,
                      const std::string& instrument) {
  const auto size = pool.size_of(instrument, key_in(scope));
  const auto* listed = pool.rules_of(instrument);
  if (scope != all_scope || listed == nullptr || !listed->enforces_reduce_only())
    return size;
  const auto net = account_size(held, pool.account, instrument);
  return std::clamp(size, std::min(numeric{}, net), std::max(numeric{}, net));
}

numeric least_order(const venues::instrument_rules& listed, numeric price) {
  constexpr auto upward = base::rounding::away_from_zero;
  const auto unit = listed.unit_size.is_zero() ? numeric::whole(1) : listed.unit_size;
  const auto unit_value = listed.is_inverse ? unit : product(unit, price, base::rounding::toward_zero);
  const auto for_value = price > numeric{} && unit_value > numeric{}
                             ? quotient(listed.value_min, unit_value, upward).rounded_to(listed.amount_step, upward)
                             : numeric{};
  return std::max({listed.amount_min, listed.amount_step, numeric::from_units(1), for_value});
}

numeric slippage_of(const flatten_rule& rule, const venues::instrument_rules& listed, const scope_limits* of_pool) {
  constexpr auto option_default = numeric::whole(10);
  if (listed.kind != "option")
    return rule.slippage;
  const auto given =
      rule.option_slippage.is_zero() && of_pool != nullptr ? of_pool->option_slippage : rule.option_slippage;
  return given.is_zero() ? std::max(rule.slippage, option_default) : given;
}

numeric worst_price(const venues::instrument_rules& listed, numeric mark, numeric percent, venues::side side) {
  const auto price =
      mark - closable(multiply_divide(mark, percent, numeric::whole(100), base::rounding::toward_zero), side);
  const bool sells = side == venues::side::sell;
  const auto within = on_tick(listed, price, sells ? base::rounding::away_from_zero : base::rounding::toward_zero);
  // A tick can be wider than the slippage, and a limit on the near side of the mark price meets no bid.
  constexpr auto smallest = numeric::from_units(1);
  return sells ? std::min(within, std::max(on_tick(listed, mark - smallest, base::rounding::toward_zero), listed.tick))
               : std::max(within, on_tick(listed, mark + smallest, base::rounding::away_from_zero));
}

bool reaches(std::string_view scope, std::string_view pool) {
  return !scope.starts_with(pool_prefix) || scope == pool_scope(pool);
}

std::vector<std::string> flatten_warnings(const std::string& scope, const holdings& held) {
  std::set<std::string> all;
  const auto key = key_in(scope);
  for (const auto& pool : held.pools) {
    if (!reaches(scope, pool.name))
      continue;
    for (const auto& [holder, size] : pool.sizes) {
      if (size.is_zero() || (!key.empty() && holder.second != key))
        continue;
      const auto name = position_name(holder.first, pool.name);
      const auto* listed = pool.rules_of(holder.first);
      if (key.empty() && size_to_close(held, scope, pool, holder.first).is_zero())
        all.insert(fmt::format("{} still counts {} of {}, which others {} offset: `cafctl position set` moves that",
                               holder.second.empty() ? "the pool" : "the key " + holder.second, size.to_string(), name,
                               pool.size_of(holder.first).is_zero() ? "in that pool" : "on that account"));
      else if (listed != nullptr && listed->kind == "spot" && holder.second == key)
        all.insert(
            fmt::format("{} of {} is left in coins; less than the smallest order stays", size.to_string(), name));
    }
    for (const auto& [instrument, size] : pool.outside)
      if (key.empty())
        all.insert(fmt::format("{} also holds {} {} from before these nodes or from others, which only `flatten "
                               "--account` closes",
                               pool.account, size.to_string(), instrument));
  }
  return {all.begin(), all.end()};
}

bool is_being_flattened(const rule_book& rules, std::string_view scope) {
  const auto found = rules.flattens().find(scope);
  return found != rules.flattens().end() && !found->second.is_over;
}

bool bars_markers(const rule_book& rules, const std::string& pool) {
  const auto scope = pool_scope(pool);
  return (rules.halts().contains(std::string{all_scope}) || rules.halts().contains(scope)) &&
         !is_being_flattened(rules, all_scope) && !is_being_flattened(rules, scope);
}

std::string why_not_closing(const rule_book& rules, const checked_request& request,
                            const orders::order_records& records) {
  const auto& [pool, origin, terms] = std::tie(request.pool, request.origin, request.terms);
  const auto size_of = [&](std::string_view key) {
    return closable(records.positions().find(pool, key, terms.instrument).size(), terms.side);
  };
  auto pool_room = size_of({});
  for (const auto* kept : records.ledgers_of(pool))
    for (const auto& [number, order] : kept->book().live()) {
      const bool is_closing = order.asked.purpose == orders::purpose::flatten &&
                              order.asked.instrument == terms.instrument && order.asked.side == terms.side;
      if (is_closing ? order.origin.key == origin.key : order.first_label() == origin.request)
        return "an earlier order for that position may still trade";
      pool_room += is_closing ? -orders::open_amount(order) : numeric{};
    }
  auto room = origin.key.empty() ? pool_room : size_of(origin.key);
  if (!origin.request.empty()) {
    const auto target = std::ranges::find_if(rules.stop_targets(), [&origin](const auto& named) {
      return !named.second.is_over && named.second.stop->request() == origin.request;
    });
    if (target == rules.stop_targets().end())
      return "the rest of its stop is not wanted any more";
    room = std::min(room, amount_left(*target->second.stop, records));
  } else if (!is_being_flattened(rules, key_scope(origin.key))) {
    if (!is_being_flattened(rules, pool_scope(pool)) && !is_being_flattened(rules, all_scope))
      return "its flatten has ended";
    room = std::min(room, pool_room);
  }
  return terms.amount <= room ? "" : "another order has closed that position, or is closing it";
}

} // namespace cafnode::risk
