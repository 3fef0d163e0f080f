#include "chaos/run/run_checker.hpp"

#include "chaos/excuses/excuses.hpp"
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

/// Whether each node was down, or apart from the log, at that time or later.
bool were_all_nodes_away(const pool_testimony& pool, const testimony& told, std::int64_t since_us) {
  constexpr std::int64_t catching_up_us = 3 * log_second; // which may take an election
  return std::ranges::all_of(pool.lists, [&](const pool_lists& node) {
    return std::ranges::any_of(told.troubles, [&](const trouble& one) {
      const bool stops_reading = one.type == "kill_node" || one.type == "stop_node" || one.type == "freeze_node" ||
                                 one.type == "kill_agent" || one.type == "disk_full" || one.type == "net_cut";
      return one.to_us + catching_up_us >= since_us &&
             ((stops_reading && one.target == node.node) || one.target.ends_with("/keeper"));
    });
  });
}

/// Whether the order left ahead of its record, traded nothing, was acknowledged to nobody, and never got into the log.
bool was_never_recorded(const run_history& history, const std::string& label) {
  const auto& told = history.written.told;
  const auto* order = history.written.exchange.find(label);
  const auto shows_it = [&label](const auto& orders) {
    return std::ranges::count(orders, label, &shown_order::label) != 0;
  };
  return history.pool->rules.durability == conf::pool_durability::local && order != nullptr &&
         order->filled.is_zero() && std::ranges::none_of(told.looks, shows_it, &shown_lists::orders) &&
         std::ranges::none_of(told.answers, [&label](const told_answer& each) {
           return each.label == label && each.act == user_act::place && !each.outcome.empty();
         });
}

/// For a violation of the rules that pools share with other connections. `told` is of the pool that it is about.
std::optional<excuse> excuse_in_pool(const run_history& history, const testimony& told, const violation& found) {
  if (found.rule == "fill_untold")
    return excuse_if(were_all_nodes_away(*history.pool, told, found.at_us), excuse::fill_event_lost_in_restart);
  if (found.rule == "end_untold" || found.rule == "not_restored")
    return excuse_if(was_never_recorded(history, found.label), excuse::order_lost_before_record);
  return std::nullopt;
}

/// By the rules of chaos/judge.
danger_counts check_orders(const run_history& history, const written_life& written, verdict& out) {
  auto found = judge(written.exchange, written.told, written.limits);
  for (auto& each : found.violations)
    if (history.pool && each.stands())
      each.excuse_with(excuse_in_pool(history, written.told, each));
  add(out, found.violations);
  return std::move(found.dangers);
}

void check_pool(const run_history& history, verdict& out) {
  const auto exchange = without_other_people(history.written.exchange);
  auto told = *history.pool;
  strategy_findings of_strategies;
  if (history.strategies)
    of_strategies = check_strategies(exchange, history.strategies->told, history.strategies->bounds);
  told.of_strategies = of_strategies.labels;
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
