#include "chaos/run/run_checker.hpp"

#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/amount_rules.hpp"
#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"

#include <algorithm>
#include <iterator>

namespace cafnode::chaos {

namespace {

/// The rules of pools, strategies and hedges know an order by its price, and count every order as the pool's.
exchange_story without_other_people(exchange_story log) {
  std::erase_if(log.orders, [](const auto& each) { return !is_node_label(each.second.label); });
  std::erase_if(log.ids_by_label, [](const auto& each) { return !is_node_label(each.first); });
  return log;
}

void add(verdict& to, const std::vector<violation>& found) {
  to.violations.insert(to.violations.end(), found.begin(), found.end());
}

void add(verdict& to, const std::map<std::string_view, std::size_t>& counts) {
  for (const auto& [name, count] : counts)
    to.hazards[std::string{name}] += count;
}

/// Whether no list that the new owner reads had this order: it was rejected on arrival, the exchange forgot it, or the
/// lists lagged beyond the setting and no marker could be sent.
bool was_unlisted(const written_life& written, const logged_order& order) {
  const auto forgets = [&order](const trouble& one) {
    return one.type == "exchange_forget_orders" && one.from_us >= order.over_us;
  };
  const auto lags = [&written](const logged_lag& each) {
    return each.is_stale && each.lasts_us > written.limits.absence_margin_us;
  };
  const auto follows = [&order](const auto& marker) { return marker.second.placed_us > order.placed_us; };
  const auto shows_it = [&order](const auto& orders) {
    return std::ranges::count(orders, order.label, &shown_order::label) != 0;
  };
  return order.filled.is_zero() && std::ranges::none_of(written.told.looks, shows_it, &shown_lists::orders) &&
         (order.end == "rejected" || std::ranges::any_of(written.exchange.troubles, forgets) ||
          (std::ranges::any_of(written.exchange.lags, lags) &&
           std::ranges::none_of(written.exchange.markers, follows)));
}

strategy_bounds bounds_of_strategies(const run_history& history) {
  auto bounds = history.strategies->bounds;
  for (const auto& [id, order] : history.written.exchange.orders)
    if (was_sent_ahead(order.label) && !order.lives() && was_unlisted(history.written, order))
      bounds.unlisted.insert(order.label);
  return bounds;
}

/// For a violation of the rules that pools share with other connections.
std::optional<excuse> excuse_in_pool(const run_history& history, const violation& found) {
  const auto& written = history.written;
  const auto* order = written.exchange.find(found.label);
  return excuse_if(order != nullptr && was_sent_ahead(found.label) && was_unlisted(written, *order),
                   excuse::unlogged_order_unlisted);
}

/// By the rules of chaos/judge.
danger_counts check_orders(const run_history& history, const written_life& written, verdict& out) {
  auto found = judge(written.exchange, written.told, written.limits);
  for (auto& each : found.violations)
    if (history.pool && each.stands())
      each.excuse_with(excuse_in_pool(history, each));
  add(out, found.violations);
  return std::move(found.dangers);
}

void check_pool(const run_history& history, verdict& out) {
  const auto exchange = without_other_people(history.written.exchange);
  auto told = *history.pool;
  strategy_findings of_strategies;
  if (history.strategies) {
    auto bounds = bounds_of_strategies(history);
    for (const auto& [id, order] : history.written.exchange.orders)
      if (!exchange.orders.contains(id))
        bounds.of_others.push_back(order);
    of_strategies = check_strategies(exchange, history.strategies->told, bounds);
  }
  told.of_strategies.insert(of_strategies.labels.begin(), of_strategies.labels.end());
  add(out, judge_pool(exchange, told));
  add(out, pool_subjects(exchange, told));
  add(out, of_strategies.violations);
  add(out, of_strategies.teeth);
  if (const auto& hedges = history.hedges) {
    add(out, check_hedges(exchange, hedges->target.exchange, hedges->told));
    check_orders(history, hedges->target, out);
  }
}

} // namespace

verdict check_run(const run_history& history) {
  const auto& exchange = history.written.exchange;
  verdict out{history.fingerprint,    history.observed,       {},
              history.hits,           exchange.orders.size(), exchange.count("order_filled"),
              history.mutant_reached, history.hazards};
  if (history.pool)
    check_pool(history, out);
  // Of a pool on real processes there are only the users' words and the last lists.
  if (!history.pool || history.written.told.pool)
    out.dangers = check_orders(history, history.written, out);
  const auto& told = history.written.told;
  const auto amounts =
      check_amounts(exchange, told, history.pool && history.pool->rules.cover != conf::pool_cover::none);
  add(out, amounts.violations);
  add(out, amounts.teeth);
  if (const auto& proxies = history.proxies) {
    const auto found = check_proxies(proxies->seen, proxies->share, exchange);
    add(out, found.violations);
    add(out, found.hazards);
  }
  std::ranges::remove_copy_if(out.violations, std::back_inserter(out.excused_violations), &violation::stands);
  out.excused = take_excused(out.violations);
  return out;
}

} // namespace cafnode::chaos
