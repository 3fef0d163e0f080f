// Limits and halts. Where a rule was being changed, an order may have passed under either version.
#include "chaos/plan/world_plan.hpp"
#include "chaos/strategies/run_evidence.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

using base::numeric;

constexpr std::int64_t unread_max_us = 3'000'000; // a node that is cut off counts as in touch for so long
constexpr std::int64_t mark_fresh_us = 5'010'000; // clocks drift
constexpr std::int64_t clock_error_us = 150'000;  // between two gates' estimates of the exchange's clock

std::vector<std::string> limited_scopes(const traced_order& order) {
  std::vector<std::string> all{"pool:" + std::string{pool_name}};
  if (order.owner != nullptr)
    all.push_back("key:" + order.owner->key);
  return all;
}

/// The highest that the limit may have been; zero: there may have been none.
template<class Value>
Value loosest(const run_evidence& run, const std::string& scope, Value limit_set::*limit, std::int64_t from_us,
              std::int64_t to_us) {
  Value most{};
  for (const auto* each : run.in_force(scope, {change_kind::set_limits}, from_us, to_us)) {
    if (each == nullptr || each->limits.*limit == Value{})
      return {};
    most = std::max(most, each->limits.*limit);
  }
  return most;
}

/// Whether a reduce-only order got new terms while that request was on its way: it may have overtaken the request.
bool may_have_overtaken(const logged_order& attempt, const arrival& one) {
  return std::ranges::any_of(attempt.steps, [&one](const logged_step& step) {
    return step.reduce_only && &step != one.step && step.at_us >= one.from_us && step.at_us <= one.step->at_us &&
           (step.what == order_step::placed || step.what == order_step::edited);
  });
}

/// The scope's position in the direction of that arrival, if every order that is open on that side trades.
numeric worst_position(const run_evidence& run, const std::string& scope, const arrival& one) {
  const bool buys = one.order->attempts.front()->buys;
  const auto at_us = one.step->at_us;
  const auto corrections = possible_corrections(run, scope, one.from_us, at_us);
  const auto [least, most] = possible_liquidated(run, scope, one.from_us, at_us);
  auto sum = buys ? *corrections.begin() + least : -(*corrections.rbegin() + most);
  for (const auto& [name, order] : run.orders)
    for (const auto* attempt : order.attempts) {
      if (attempt->buys == buys && may_have_overtaken(*attempt, one))
        continue;
      numeric amount, filled;
      for (const auto& step : attempt->steps) {
        filled = step.at_us <= at_us ? step.filled : filled;
        amount = step.at_us <= at_us && step.what != order_step::filled ? step.amount : amount;
      }
      if (order.is_in(scope))
        sum = attempt->buys != buys ? sum - filled : sum + (attempt->lived_at(at_us) ? amount : filled);
    }
  return sum;
}

void check_collar(run_evidence& run, const arrival& one, numeric percent) {
  const auto price = one.step->price;
  bool has_mark = false;
  for (const auto& [at_us, mark] : run.history.marks) {
    if (at_us < one.from_us - mark_fresh_us || at_us > one.step->at_us)
      continue;
    has_mark = true;
    if (std::max(price - mark, mark - price).units() <= mark.whole_part() * percent.units() / 100)
      return;
  }
  run.blame(has_mark ? "risk_collar" : "risk_stale_mark", one.order, one.step->at_us,
            fmt::format("{} is within {} % of no fresh mark price", price.to_string(), percent.to_string()));
}

/// Whether a node may have checked an order then without the instrument list, which a reduce-only order does not need.
bool may_have_lacked_list(const run_evidence& run, std::int64_t from_us, std::int64_t to_us) {
  constexpr std::int64_t look_us = 50'000; // how often the nodes are looked at
  const auto next = std::ranges::lower_bound(run.history.without_list, from_us - look_us);
  return next != run.history.without_list.end() && *next <= to_us + look_us;
}

void check_terms(run_evidence& run, const arrival& one, const std::string& scope) {
  const auto at_us = one.step->at_us;
  const auto limit_of = [&](numeric limit_set::*limit) { return loosest(run, scope, limit, one.from_us, at_us); };
  const auto hold = [&](const std::string& rule, numeric is, numeric limit) {
    if (!limit.is_zero() && is > limit)
      run.blame(rule, one.order, at_us,
                fmt::format("it is {}, and {} allows {}", is.to_string(), scope, limit.to_string()));
  };
  const auto user = run.history.users.find(one.step->price);
  const bool may_be_part = user != run.history.users.end() && one.step == &one.order->attempts.front()->steps.front();
  const auto amount = may_be_part ? std::max(one.amount, user->second.amount) : one.amount;
  hold("risk_amount", amount, limit_of(&limit_set::amount));
  if (!one.step->reduce_only || !may_have_lacked_list(run, one.from_us, at_us))
    hold("risk_value", run.bounds.market.value_of(amount, one.step->price), limit_of(&limit_set::value));
  if (const auto limit = limit_of(&limit_set::position); one.grows && !limit.is_zero()) {
    const auto worst = worst_position(run, scope, one);
    if (one.step->reduce_only)
      run.found.teeth["reduced_past_limit"] += worst > limit ? 1 : 0;
    else
      hold("risk_position", worst, limit);
    run.found.teeth["position_at_limit"] += worst == limit ? 1 : 0;
  }
  // Only in a calm run is a node sure to have the mark price, without which a reduce-only order has no collar.
  const bool has_collar = !one.step->reduce_only || (run.bounds.is_calm && run.history.node_ends.empty());
  if (const auto percent = limit_of(&limit_set::collar); !percent.is_zero() && has_collar)
    check_collar(run, one, percent);
}

/// Of the requests that were made from the time of `first` on, no more arrive than the bucket and its refill allow.
void check_rate(run_evidence& run, const arrival& first, const std::string& scope) {
  std::int64_t count = 0;
  for (const auto& each : run.arrivals) {
    if (each.is_restore || each.step->reduce_only || each.from_us < first.from_us || !each.order->is_in(scope))
      continue;
    const auto span_us = each.step->at_us - first.from_us;
    const std::int64_t rate = loosest(run, scope, &limit_set::rate, first.from_us, each.step->at_us);
    if (rate == 0)
      return;
    if (++count * log_second > rate * (log_second + span_us + clock_error_us))
      return run.blame(
          "risk_rate", each.order, each.step->at_us,
          fmt::format("{} orders and edits in {} ms, and {} allows {} a second", count, span_us / 1000, scope, rate));
  }
}

void check_permission(run_evidence& run, const arrival& one) {
  const auto at_us = one.step->at_us;
  check_halt_obeyed(run, one, "halt_passed");
  if (one.order->owner == nullptr)
    return;
  const auto keys = run.in_force("key:" + one.order->owner->key, {change_kind::create_key, change_kind::revoke_key},
                                 one.from_us, at_us);
  if (std::ranges::none_of(keys,
                           [](const auto* each) { return each != nullptr && each->kind == change_kind::create_key; }))
    run.blame("revoke_passed", one.order, at_us, "its key was revoked before this was asked for, or lost");
}

void check_hedge_order(run_evidence& run, const logged_order& hedge) {
  const auto scope = "pool:" + std::string{pool_name};
  const auto& terms = hedge.steps.front();
  const traced_order traced{hedge.label, nullptr, {&hedge}};
  // Nobody is told when it was asked for: after the first fill, and within the time for which a request is valid.
  auto from_us = terms.at_us;
  for (const auto& [name, order] : run.orders)
    for (const auto* attempt : order.attempts)
      for (const auto& step : attempt->steps)
        from_us = step.what == order_step::filled ? std::min(from_us, step.at_us) : from_us;
  from_us = std::max(from_us, terms.at_us - 10 * log_second);
  const auto hold = [&](const std::string& rule, numeric is, numeric limit_set::*kind) {
    if (const auto limit = loosest(run, scope, kind, from_us, terms.at_us); !limit.is_zero() && is > limit)
      run.blame(rule, &traced, terms.at_us,
                fmt::format("this hedge order is {}, and {} allows {}", is.to_string(), scope, limit.to_string()));
  };
  hold("risk_amount", terms.amount, &limit_set::amount);
  if (!may_have_lacked_list(run, from_us, terms.at_us))
    hold("risk_value", run.bounds.market.value_of(terms.amount, terms.price), &limit_set::value);
}

/// A buy is valued at its own price, so its refusal needs a value limit below that, at some time of the run.
void check_value_refusals(run_evidence& run) {
  for (const auto& [price, request] : run.history.requests) {
    const auto& order = run.history.orders[request.order];
    if (request.reason != "limit_value" || request.refused_amount.is_zero() || !order.buys)
      continue;
    const auto value = run.bounds.market.value_of(request.refused_amount, price + numeric::whole(1));
    if (std::ranges::none_of(run.history.changes, [&](const asked_change& each) {
          const bool is_its_own = !each.what.scope.starts_with("key:") || each.what.scope == "key:" + order.key;
          return is_its_own && !each.what.limits.value.is_zero() && each.what.limits.value < value;
        }))
      run.blame("risk_value_unfounded", nullptr, request.asked_us,
                fmt::format("{} is worth {}, and was refused for its value", order.id, value.to_string()));
  }
}

/// What strategies were told of their reduce-only orders, edits and restorations.
void check_exits(run_evidence& run) {
  const auto hold = [&run](const strategy_order& order, std::string_view reason, std::int64_t at_us) {
    if (order.is_reduce_only && (reason == "stale_mark" || reason == "no_instrument_data" || reason == "limit_rate" ||
                                 reason == "limit_position"))
      run.blame("reducing_refused", nullptr, at_us, fmt::format("{} is reduce-only, and met {}", order.id, reason));
  };
  const auto& history = run.history;
  for (const auto& [price, request] : history.requests)
    hold(history.orders[request.order], request.reason, request.asked_us);
  for (const auto& reading : history.readings)
    for (const auto& each : reading.events) {
      const auto& view = each.what->order;
      const auto order =
          view.reason.empty() ? history.orders.end() : std::ranges::find(history.orders, view.id, &strategy_order::id);
      if (order != history.orders.end())
        hold(*order, view.reason, each.at_us);
    }
}

} // namespace

bool ends_order(const rule_change& change, const traced_order& order) {
  const bool is_spared =
      change.keeps_orders || (change.is_reduce_only && order.attempts.front()->steps.front().reduce_only);
  return order.is_in(change.scope) &&
         (change.kind == change_kind::revoke_key || (change.kind == change_kind::halt && !is_spared));
}

void check_halt_obeyed(run_evidence& run, const arrival& one, const std::string& rule) {
  const auto at_us = one.step->at_us;
  auto scopes = limited_scopes(*one.order);
  scopes.emplace_back("all");
  for (const auto& scope : scopes) {
    const auto halts = run.in_force(scope, {change_kind::halt, change_kind::resume}, one.from_us, at_us);
    const auto is_halt = [](const rule_change* each) { return each != nullptr && each->kind == change_kind::halt; };
    if (!std::ranges::all_of(halts, is_halt))
      continue;
    if (one.step->reduce_only && std::ranges::any_of(halts, &rule_change::is_reduce_only))
      ++run.found.teeth["reduced_under_halt"];
    else
      run.blame(rule, one.order, at_us, fmt::format("{} was halted by {} ms", scope, one.from_us / 1000));
  }
}

void check_limits(run_evidence& run) {
  check_exits(run);
  check_value_refusals(run);
  for (const auto* each : run.hedge_orders)
    check_hedge_order(run, *each);
  for (const auto& one : run.arrivals) {
    for (const auto& scope : limited_scopes(*one.order)) {
      check_terms(run, one, scope);
      check_rate(run, one, scope);
    }
    const auto request = run.history.requests.find(one.step->price);
    if (one.order->owner != nullptr && request != run.history.requests.end() && request->second.is_refused)
      run.blame("risk_refused_and_sent", one.order, one.step->at_us, "its strategy was told that nothing was sent");
  }
}

void check_halts(run_evidence& run) {
  for (const auto& one : run.arrivals)
    check_permission(run, one);
  for (const auto& change : run.history.changes)
    for (const auto& [name, order] : run.orders) {
      if (change.done_us == never_us || !ends_order(change.what, order) ||
          order.attempts.front()->placed_us >= change.asked_us)
        continue;
      const auto why = fmt::format("{} was halted or revoked at {} ms", change.what.scope, change.done_us / 1000);
      if (order.lives())
        run.blame("halt_outlived", &order, run.history.rest_us, "it rests, and " + why);
      else
        run.check_cancel_time("halt_late", order, {change.done_us + run.bounds.commit_us, unread_max_us}, why);
    }
}

} // namespace cafnode::chaos
