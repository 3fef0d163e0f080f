#include "chaos/strategies/run_evidence.hpp"

#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/plan/world_plan.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

std::string order_name_in(const std::string& label) {
  return std::string{intent_of_label(label)};
}

/// A hedge order is reduce-only at the price of a fill, so it comes after the order that has traded there.
const strategy_order* owner_of(const logged_order& order, const exchange_story& exchange,
                               const strategy_history& history) {
  const auto& first = order.steps.front();
  const auto is_hedged = [&](const auto& each) {
    return order_name_in(each.second.label) != order_name_in(order.label) &&
           std::ranges::any_of(each.second.steps, [&first](const logged_step& step) {
             return step.what == order_step::filled && step.price == first.price && step.at_us <= first.at_us;
           });
  };
  const auto found = history.requests.find(first.price);
  if (found == history.requests.end() || (first.reduce_only && std::ranges::any_of(exchange.orders, is_hedged)))
    return nullptr;
  return &history.orders[found->second.order];
}

std::int64_t asked_us_of(const run_evidence& run, const traced_order& order, base::numeric price) {
  const auto& history = run.history;
  if (order.owner != nullptr)
    return history.requests.contains(price) ? history.requests.at(price).asked_us : 0;
  return history.users.contains(price) ? history.users.at(price).asked_us : 0;
}

void add_arrivals(run_evidence& run, const traced_order& order) {
  base::numeric filled;
  const logged_order* lost = nullptr;
  for (const auto* attempt : order.attempts) {
    const logged_step* before = nullptr;
    for (const auto& step : attempt->steps) {
      const bool is_edit = step.what == order_step::edited && before != nullptr && step.price != before->price;
      if (is_edit || step.what == order_step::placed)
        run.arrivals.push_back(
            {&order, &step, std::max(asked_us_of(run, order, step.price), lost != nullptr ? lost->over_us : 0),
             step.amount + filled, !is_edit && lost != nullptr, !is_edit || step.amount > before->amount});
      before = step.what == order_step::placed || step.what == order_step::edited ? &step : before;
    }
    filled = filled + attempt->filled;
    lost = attempt;
  }
}

} // namespace

bool traced_order::is_in(const std::string& scope) const {
  return !scope.starts_with("key:") || (owner != nullptr && scope == "key:" + owner->key);
}

bool traced_order::lives() const {
  return std::ranges::any_of(attempts, &logged_order::lives);
}

base::numeric traced_order::filled() const {
  base::numeric sum;
  for (const auto* each : attempts)
    sum = sum + each->filled;
  return sum;
}

run_evidence::run_evidence(const exchange_story& exchange, const strategy_history& told, const strategy_bounds& allowed)
    : history{told}, bounds{allowed} {
  found.teeth = told.teeth;
  for (const auto& [label, price] : exchange.expired)
    if (const auto request = told.requests.find(price); request != told.requests.end())
      dropped.emplace(order_name_in(label), &told.orders[request->second.order]);
  for (const auto& [id, each] : exchange.orders) {
    const auto* owner = owner_of(each, exchange, told);
    if (each.instrument != allowed.market.instrument)
      continue;
    if (owner == nullptr && each.steps.front().reduce_only) {
      hedge_orders.push_back(&each);
      continue;
    }
    const auto name = order_name_in(each.label);
    orders.try_emplace(name, traced_order{name, owner}).first->second.attempts.push_back(&each);
    if (owner != nullptr)
      found.labels.insert(each.label);
  }
  for (auto& [name, order] : orders) {
    std::ranges::stable_sort(order.attempts, {}, &logged_order::placed_us);
    add_arrivals(*this, order);
    order.may_be_unlisted = order.attempts.size() == 1 && allowed.unlisted.contains(order.attempts.front()->label);
    found.teeth["sent_ahead"] += was_sent_ahead(order.attempts.front()->label) ? 1 : 0;
    found.teeth["strategy_orders"] += order.owner != nullptr ? 1 : 0;
    found.teeth["strategy_restored"] += order.owner != nullptr ? order.attempts.size() - 1 : 0;
  }
  std::ranges::stable_sort(arrivals, {}, [](const arrival& each) { return each.step->at_us; });
}

std::vector<const rule_change*> run_evidence::in_force(const std::string& scope, std::set<change_kind> kinds,
                                                       std::int64_t from_us, std::int64_t to_us) const {
  const auto is_meant = [&](const asked_change& each) {
    return each.what.scope == scope && kinds.contains(each.what.kind);
  };
  std::int64_t replaced_us = -1; // what was done before this has been replaced for sure
  for (const auto& each : history.changes)
    if (is_meant(each) && each.done_us <= from_us)
      replaced_us = std::max(replaced_us, each.asked_us);
  std::vector<const rule_change*> all;
  if (replaced_us < 0)
    all.push_back(nullptr);
  for (const auto& each : history.changes)
    if (is_meant(each) && each.asked_us >= replaced_us && each.asked_us <= to_us)
      all.push_back(&each.what);
  return all;
}

void run_evidence::blame(const std::string& rule, const traced_order* order, std::int64_t at_us, std::string why,
                         std::optional<excuse> reason) {
  const auto name = order == nullptr ? std::string{} : order->owner != nullptr ? order->owner->id : order->name;
  if (std::ranges::any_of(found.violations, [&](const violation& each) {
        return each.rule == rule && each.label == name && each.excused_by == reason;
      }))
    return;
  constexpr std::array steps{"placed", "edited", "triggered", "filled", "cancelled"};
  std::string story;
  for (const auto* attempt : order != nullptr ? order->attempts : std::vector<const logged_order*>{})
    for (const auto& step : attempt->steps)
      story += fmt::format("{:10.3f} ms  exchange: {} {} {} at {} {}\n", static_cast<double>(step.at_us) / 1000,
                           attempt->label, steps.at(static_cast<std::size_t>(step.what)), step.amount.to_string(),
                           step.price.to_string(), step.reason);
  found.violations.push_back({rule, name, at_us, std::move(why), std::move(story)});
  found.violations.back().excuse_with(reason);
}

void run_evidence::check_cancel_time(const std::string& rule, const traced_order& order, unwanted_since unwanted,
                                     std::string why) {
  const auto* last = order.attempts.back();
  const auto over_us = last->lives() ? history.rest_us : last->over_us;
  auto calm_by_us = unwanted.at_us + bounds.cancel_us;
  for (const auto& [from_us, to_us] : bounds.outages)
    calm_by_us = from_us <= calm_by_us ? std::max(calm_by_us, to_us + bounds.cancel_us) : calm_by_us;
  if (bounds.is_calm && over_us > calm_by_us)
    return blame(rule, &order, calm_by_us, fmt::format("{}, and it ended at {} ms", why, over_us / 1000));
  std::int64_t ran_us = 0, bound_us = 0;
  for (const auto& each : bounds.windows) {
    const auto span_us = std::min(each.to_us, over_us) - std::max({each.from_us, unwanted.at_us, last->placed_us});
    if (span_us <= 0 || (!each.has_log && (each.nodes & unwanted.nodes) == 0))
      continue;
    ran_us += span_us;
    bound_us = std::max(bound_us, each.bound_us);
  }
  if (ran_us > bound_us + (bounds.is_calm ? 0 : unwanted.grace_us))
    blame(rule, &order, over_us,
          fmt::format("{}, and it lived for {} ms in which a node could cancel it; {} ms were stated", why,
                      ran_us / 1000, bound_us / 1000));
}

strategy_findings check_strategies(const exchange_story& exchange, const strategy_history& history,
                                   const strategy_bounds& bounds) {
  run_evidence run{exchange, history, bounds};
  std::ranges::copy_if(exchange.liquidations, std::back_inserter(run.liquidations),
                       [&bounds](const auto& each) { return each.instrument == bounds.market.instrument; });
  check_limits(run);
  check_positions(run, exchange);
  check_halts(run);
  check_leases(run);
  check_cut_off_nodes(run);
  check_streams(run);
  check_answers(run);
  check_early_news(run);
  check_copies(run);
  check_status(run);
  return std::move(run.found);
}

} // namespace cafnode::chaos
