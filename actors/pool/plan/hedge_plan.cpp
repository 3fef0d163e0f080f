#include "actors/pool/plan/hedge_plan.hpp"

#include "actors/orders/number_rules.hpp"
#include "actors/risk/order_check.hpp"
#include "conf/hedge_size.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

using base::numeric;

// How far the value of a hedge may be from that of its fill.
constexpr int times_max = 5;
constexpr int parts_max = 20;

const venues::instrument_rules* listed_in(const orders::instrument_table* table, std::string_view instrument) {
  return table != nullptr ? table->find(instrument) : nullptr;
}

std::string why_unlisted(const orders::instrument_table* table, const std::string& instrument) {
  if (table == nullptr || !table->complete() || table->find(instrument) != nullptr)
    return {};
  const auto near = table->near(instrument);
  return fmt::format("its exchange does not list {}{}", instrument,
                     near.empty() ? "" : fmt::format(" (did you mean {}?)", near.front()));
}

/// Between USD and coins a size without the price is wrong by a factor of thousands. A fixed rate may be meant.
std::string why_wrong_unit(const conf::hedge_size& size, const venues::instrument_rules& from,
                           const venues::instrument_rules& to) {
  const auto needed = from.is_inverse ? conf::price_use::per : conf::price_use::times;
  if (from.is_inverse == to.is_inverse || size.price == needed ||
      (size.price == conf::price_use::none && size.times != size.per))
    return {};
  return fmt::format("{} is inverse and {} is not, so `size` needs `{} price`", (from.is_inverse ? from : to).name,
                     (from.is_inverse ? to : from).name, from.is_inverse ? '/' : '*');
}

/// Whether its price is in USD or a coin that stands for it. Only names tell that.
bool is_priced_in_usd(const venues::instrument_rules& rules) {
  const auto has = [&rules](std::string_view word) { return rules.name.find(word) != std::string::npos; };
  return !rules.kind.starts_with("option") && (rules.is_inverse || has("USD") || has("PERP"));
}

std::string_view coin_of(std::string_view name) {
  return name.substr(0, std::min({name.find_first_of("-_"), name.find("USD", 1), name.find("PERP", 1)}));
}

/// A size that is far from the fill's value has a wrong `price`, or lacks the size of a contract.
std::string why_wrong_value(const conf::hedge_size& size, const venues::instrument_rules& from,
                            const venues::instrument_rules& to) {
  const auto unit_of = [](const venues::instrument_rules& rules) {
    return rules.unit_size.is_zero() ? conf::hedge_size{}.times : rules.unit_size;
  };
  if (!is_priced_in_usd(from) || !is_priced_in_usd(to))
    return {};
  if (from.is_inverse == to.is_inverse && size.price != conf::price_use::none)
    return fmt::format("{} and {} both count {}, so `size` takes no `price`", from.name, to.name,
                       from.is_inverse ? "USD" : "coins");
  const bool has_fixed_rate = from.is_inverse != to.is_inverse && size.price == conf::price_use::none;
  if (has_fixed_rate || (!to.is_inverse && coin_of(from.name) != coin_of(to.name)))
    return {}; // that depends on prices
  const auto hedged = product(size.times, unit_of(to), base::rounding::nearest).units();
  const auto filled = product(size.per, unit_of(from), base::rounding::nearest).units();
  if (hedged / times_max <= filled && hedged >= filled / parts_max)
    return {};
  return fmt::format("`size` makes the hedge worth {} of the fill; the same value is `{}`",
                     hedged > filled ? "more than five times that" : "less than a twentieth",
                     conf::write_hedge_size({unit_of(from), unit_of(to), size.price}));
}

/// Zero: that is less than the instrument takes.
base::numeric whole_lots(base::numeric amount, const venues::instrument_rules& rules,
                         std::optional<base::numeric> price) {
  const auto lots = amount.rounded_to(rules.amount_step, base::rounding::toward_zero);
  return lots < rules.amount_min || (price && orders::wrong_value(rules, lots, *price)) ? base::numeric{} : lots;
}

/// `table` is null, or does not have the instrument.
std::string why_no_lot(const orders::instrument_table* table, const std::string& instrument) {
  const auto why = why_unlisted(table, instrument);
  return why.empty() ? fmt::format("the lot of {} is not known yet", instrument) : why;
}

std::string why_closed(const pool_tables& tables, const std::string& pool, bool is_reduce_only) {
  const auto* target = row_of(tables.pools, pool);
  if (target == nullptr || target->spec.count == 0)
    return "there is no pool " + pool;
  if (const auto refused = risk::check_permission(tables.rules, pool, {}, is_reduce_only))
    return refused->text;
  return open_connection(tables, pool) == nullptr ? fmt::format("no connection of {} is live", pool) : "";
}

numeric scaled_by(numeric value, numeric times, numeric per) {
  return multiply_divide(value, times, per, base::rounding::nearest);
}

numeric percent_of(numeric value, std::int64_t percent) {
  return scaled_by(value, numeric::whole(percent), numeric::whole(100));
}

/// A hedge against its fill.
struct valuation {
  bool is_valued = false; // false: they have neither a currency nor a coin in common, or a price is not known
  std::string waits_for{};
  numeric hedge{}; // for a fill of one
  numeric fill{};
  std::string unit{}; // with a blank before it; empty: USD
  bool may_be_small = false;

  // With a tenth to spare: a size at the bound must not stop when the two prices part a little.
  [[nodiscard]] bool is_too_large() const { return hedge > percent_of(fill, 110 * times_max); }

  [[nodiscard]] bool is_too_small() const { return !may_be_small && percent_of(hedge, 110 * parts_max) < fill; }
};

constexpr auto one_unit = numeric::whole(1);

numeric hedge_of_one(const conf::hedge_size& size, numeric fill_price) {
  const auto price_if = [&](conf::price_use use) { return size.price == use ? fill_price : one_unit; };
  return scaled_by(scaled_by(size.times, price_if(conf::price_use::times), size.per), one_unit,
                   price_if(conf::price_use::per));
}

std::string_view base_coin_of(const venues::instrument_rules& rules) {
  return rules.base_currency.empty() ? coin_of(rules.name) : rules.base_currency;
}

/// Where a price is a premium, a spread or in another currency, the amounts still say how much of the coin is traded.
/// The delta of an option or a combination can be any small part of that, so only its user knows a lower bound.
valuation compare_coins(const venues::instrument_rules& from, numeric fill_price, const venues::instrument_rules& to,
                        const conf::hedge_size& size, const hedge_market& market) {
  const auto has_delta = [](const auto& rules) {
    return rules.kind.starts_with("option") || rules.kind.ends_with("combo");
  };
  if (base_coin_of(from) != base_coin_of(to) || (has_delta(to) && to.kind != from.kind) ||
      (fill_price <= numeric{} && size.price != conf::price_use::none))
    return {};
  const auto usd_price = has_usd_value(from) ? fill_price
                         : has_usd_value(to) ? market.mark.value_or(numeric{})
                                             : numeric{};
  const bool has_one_unit = from.is_inverse == to.is_inverse;
  if (!has_one_unit && usd_price <= numeric{})
    return {};
  const auto coins = [&](const venues::instrument_rules& rules, numeric amount) {
    const auto units = orders::in_units(amount, rules.unit_size);
    return rules.is_inverse && !has_one_unit ? scaled_by(units, one_unit, usd_price) : units;
  };
  return {.is_valued = true,
          .hedge = coins(to, hedge_of_one(size, fill_price)),
          .fill = coins(from, one_unit),
          .unit = from.is_inverse && has_one_unit ? std::string{} : " " + std::string{base_coin_of(from)},
          .may_be_small = has_delta(from)};
}

/// The fill counts at its own price, and the hedge at its mark price. In the same coin the fill's price can stand in.
valuation value_hedge(const venues::instrument_rules& from, numeric fill_price, const venues::instrument_rules& to,
                      const conf::hedge_size& size, const hedge_market& market) {
  if (CAFNODE_MUTANT(hedge_unvalued))
    return {};
  if (!has_usd_value(from) || !has_usd_value(to))
    return compare_coins(from, fill_price, to, size, market);
  if (fill_price <= numeric{})
    return {};
  if (!to.is_inverse && !market.mark && coin_of(from.name) != coin_of(to.name))
    return {false, market.reads_marks ? fmt::format("there is no fresh mark price of {} to value it by", to.name) : ""};
  const auto worth = [](const venues::instrument_rules& rules, numeric amount, numeric price) {
    return scaled_by(orders::in_units(amount, rules.unit_size), rules.is_inverse ? one_unit : price, one_unit);
  };
  return {true,
          {},
          worth(to, hedge_of_one(size, fill_price), market.mark.value_or(fill_price)),
          worth(from, one_unit, fill_price)};
}

std::string values_text(const valuation& of, const std::string& from, const std::string& to) {
  return fmt::format("a fill of 1 {} is worth {}{}, and its hedge in {} would be worth {}{}: {}", from,
                     of.fill.rounded(base::decimal::places).to_string(), of.unit, to,
                     of.hedge.rounded(base::decimal::places).to_string(), of.unit,
                     of.is_too_large() ? "more than five times that" : "less than a twentieth");
}

/// Why the pool's limits would refuse this order; empty: they would not.
std::string why_over_limit(const pool_tables& tables, const std::string& pool, const orders::order_terms& terms,
                           hedge_market market) {
  if (market.mark > numeric{}) // it may rise until the order is checked
    market.mark = percent_of(*market.mark, 102);
  auto request = risk::placing(pool, {{}, terms});
  if (terms.kind == venues::order_kind::market)
    request.terms = within_collar(tables, pool, terms, market);
  request.evidence = risk::evidence_of(listed_in(market.to, terms.instrument));
  request.evidence->mark = market.mark;
  auto refused = risk::check_rules(tables.rules, request);
  if (!refused)
    refused = risk::check_prices(tables.rules, request);
  // No smaller order would pass a collar, and the gate has the true mark price.
  if (refused && (refused->reason == venues::refusal_reason::limit_collar ||
                  (refused->reason == venues::refusal_reason::stale_mark && !market.reads_marks)))
    refused.reset();
  if (!refused)
    refused = risk::check_position(tables.rules, request, [&market](auto, auto) { return market.held; });
  return refused ? refused->text : "";
}

/// The most of `terms` that the exchange and the pool's limits take in one order. Only a hedge that is known to be of
/// the right size is cut to the limits: in parts, a wrong one would pass them all.
hedge_plan largest_order(const pool_tables& tables, const std::string& pool, orders::order_terms terms,
                         const hedge_market& market, bool is_right_size) {
  const auto* to = listed_in(market.to, terms.instrument);
  const auto step = to != nullptr ? to->amount_step : numeric{};
  if (to != nullptr && !CAFNODE_MUTANT(hedge_uncut))
    for (const auto most :
         {to->amount_max, terms.kind == venues::order_kind::market ? to->market_amount_max : numeric{}})
      if (most > numeric{} && most < terms.amount)
        terms.amount = most.rounded_to(step, base::rounding::toward_zero);
  auto why = why_over_limit(tables, pool, terms, market);
  if (why.empty())
    return {terms.amount};
  if (!is_right_size || step <= numeric{})
    return {{}, std::move(why)};
  numeric passes;
  for (auto fails = terms.amount; fails - passes > step;) {
    const auto half = numeric::from_units((fails - passes).units() / 2).rounded_to(step, base::rounding::toward_zero);
    terms.amount = passes + std::max(half, step);
    auto refusal = why_over_limit(tables, pool, terms, market);
    (refusal.empty() ? passes : fails) = terms.amount;
    if (!refusal.empty()) // the smallest order that fails names the limit that is in the way
      why = std::move(refusal);
  }
  passes = whole_lots(passes, *to, terms.reduce_only ? std::nullopt : market.price);
  return passes.is_zero() ? hedge_plan{{}, std::move(why)} : hedge_plan{passes};
}

/// By this node's list, or else by the log's.
std::optional<venues::instrument_rules> source_of(const hedge_row& row, const hedge_market& market) {
  if (const auto* listed = listed_in(market.from, row.rule.instrument))
    return *listed;
  if (!row.source)
    return std::nullopt;
  venues::instrument_rules rules;
  rules.name = row.rule.instrument;
  rules.kind = row.source->kind;
  rules.is_inverse = row.source->is_inverse;
  rules.unit_size = row.source->unit_size;
  return rules;
}

std::string why_wrong_size(const conf::hedge_size& size, const venues::instrument_rules& from,
                           const venues::instrument_rules& to) {
  const auto why = why_wrong_unit(size, from, to);
  return why.empty() ? why_wrong_value(size, from, to) : why;
}

valuation value_rule(const pool_tables& tables, const hedge_row& row, const venues::instrument_rules& to,
                     const hedge_market& market) {
  const auto& rule = row.rule;
  if (market.from == nullptr && CAFNODE_MUTANT(hedge_source_guessed))
    return {};
  const auto from = source_of(row, market);
  // An instrument that has expired is in no list any more.
  if (!from && market.from == nullptr)
    return {false, fmt::format("no node has read the contract size of {} yet", rule.instrument)};
  if (!from)
    return {};
  if (auto why = why_wrong_size(rule.size, *from, to); !why.empty())
    return {false, std::move(why)};
  const auto* pool = row_of(tables.pools, row.pool);
  const auto* price = pool != nullptr ? row_of(pool->last_prices, rule.instrument) : nullptr;
  auto valued = value_hedge(*from, price != nullptr ? *price : numeric{}, to, rule.size, market);
  if (valued.is_too_large() || valued.is_too_small())
    valued.waits_for = "`size` is wrong: " + values_text(valued, rule.instrument, to.name);
  return valued;
}

valuation value_cover(const cover_row& cover, const venues::instrument_rules& to, const hedge_market& market) {
  const auto* from = listed_in(market.from, cover.fill_instrument);
  auto valued = from != nullptr ? value_hedge(*from, cover.fill_price, to, {}, market) : valuation{};
  if (valued.is_too_large())
    valued.waits_for = "`cover_instrument` is wrong: " + values_text(valued, cover.fill_instrument, to.name);
  return valued;
}

} // namespace

const by_name<connection_row>::value_type* open_connection(const pool_tables& tables, std::string_view pool,
                                                           std::string_view node) {
  for (const auto& each : tables.connections_like(pool))
    if (const auto& row = each.second; row.pool == pool && row.takes_orders() &&
                                       row.number <= tables.spec_of(row).count && (node.empty() || row.node == node))
      return &each;
  return nullptr;
}

bool has_usd_value(const venues::instrument_rules& rules) {
  return is_priced_in_usd(rules) && !rules.kind.ends_with("combo");
}

std::string flaw_of(const conf::hedge_rule& rule, const hedge_market& market) {
  const auto* from = listed_in(market.from, rule.instrument);
  const auto* to = listed_in(market.to, rule.to_instrument);
  if (to == nullptr || from == nullptr)
    return to == nullptr ? why_unlisted(market.to, rule.to_instrument) : why_unlisted(market.from, rule.instrument);
  if (!rule.order_max.is_zero() && whole_lots(rule.order_max, *to, market.price).is_zero())
    return fmt::format("`order_max` is less than an order in {} can be", rule.to_instrument);
  return why_wrong_size(rule.size, *from, *to);
}

hedge_plan plan_hedge(const pool_tables& tables, const hedge_row& row, const hedge_market& market) {
  const auto& rule = row.rule;
  const auto owed = std::max(row.owed, -row.owed);
  if (owed.is_zero())
    return {};
  const auto* to = listed_in(market.to, rule.to_instrument);
  // What an instrument has traded before it expired is still hedged.
  auto why = to == nullptr || listed_in(market.from, rule.instrument) != nullptr ? flaw_of(rule, market) : "";
  if (!why.empty())
    return {{}, std::move(why)};
  const auto lots =
      to != nullptr ? whole_lots(rule.order_max.is_zero() ? owed : std::min(owed, rule.order_max), *to, market.price)
                    : owed;
  if (lots.is_zero())
    return {};
  why = why_closed(tables, rule.to_pool, false);
  if (!why.empty() || to == nullptr)
    return {{}, why.empty() ? why_no_lot(market.to, rule.to_instrument) : why};
  auto valued = value_rule(tables, row, *to, market);
  if (!valued.waits_for.empty())
    return {{}, std::move(valued.waits_for)};
  const bool buys = row.owed > numeric{};
  auto plan = largest_order(tables, rule.to_pool, hedge_terms(rule, buys ? lots : -lots), market, valued.is_valued);
  plan.amount = buys ? plan.amount : -plan.amount;
  return plan;
}

hedge_plan plan_cover(const pool_tables& tables, const cover_row& cover, const hedge_market& market) {
  auto terms = cover.terms;
  if (auto why = why_closed(tables, cover.pool, terms.reduce_only); !why.empty())
    return {{}, std::move(why)};
  if (terms.reduce_only) // it needs no list, and whether it is too small the exchange decides
    return largest_order(tables, cover.pool, terms, market, true);
  const auto* to = listed_in(market.to, terms.instrument);
  if (to == nullptr)
    return {{}, why_no_lot(market.to, terms.instrument)};
  auto valued = value_cover(cover, *to, market);
  terms.amount = whole_lots(terms.amount, *to, market.price);
  if (!valued.waits_for.empty() || terms.amount.is_zero())
    return {{}, std::move(valued.waits_for)};
  return largest_order(tables, cover.pool, terms, market, valued.is_valued);
}

orders::order_terms hedge_terms(const conf::hedge_rule& rule, numeric amount) {
  orders::order_terms terms;
  terms.instrument = rule.to_instrument;
  terms.side = amount > numeric{} ? venues::side::buy : venues::side::sell;
  terms.kind = venues::order_kind::market;
  terms.amount = amount.magnitude();
  terms.after_loss = orders::after_loss::restore; // an exchange that remembers labels then gets the same one again
  terms.purpose = orders::purpose::hedge;
  return terms;
}

orders::order_terms within_collar(const pool_tables& tables, const std::string& pool, orders::order_terms terms,
                                  const hedge_market& market) {
  constexpr auto percent_max = numeric::whole(1); // the exchanges' own price bands are wider
  const auto* limits = row_of(tables.rules.limits(), risk::pool_scope(pool));
  const auto collar = limits != nullptr ? limits->of(terms.instrument).collar : std::nullopt;
  const auto* to = listed_in(market.to, terms.instrument);
  if (!collar || terms.kind != venues::order_kind::market || terms.reduce_only || to == nullptr || !market.mark)
    return terms;
  // Half of the collar is left for the mark price to move.
  const auto width =
      scaled_by(market.mark->magnitude(), std::min(percent_of(*collar, 50), percent_max), numeric::whole(100));
  const bool buys = terms.side == venues::side::buy;
  const auto price = buys ? *market.mark + width : *market.mark - width;
  terms.price = price.rounded_to(orders::tick_at(*to, price), base::rounding::nearest);
  terms.kind = venues::order_kind::limit;
  terms.tif = venues::time_in_force::immediate_or_cancel;
  return terms;
}

} // namespace cafnode::pool
