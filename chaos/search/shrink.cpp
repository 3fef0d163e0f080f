#include "chaos/search/shrink.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

/// The lists of steps, in the order in which the shrinker tries them.
enum plan_list : std::uint8_t {
  lasting_fault,
  fault_types, // each by the index of its first fault
  single_faults,
  others_requests,
  user_requests,
  world_variety, // by `variety`
  order_flags,   // by the index of the request
  time_detail,   // by `timing`
  fault_lengths, // each step halves one fault
  proxy_faults,
  strategy_steps,
  rule_changes,
  config_pushes,
  etcd_faults,
  hedge_steps,
  stop_steps,
  plan_lists,
};

enum variety : std::uint8_t { travel_jitter, exchange_settings, turn_order, node_quirks, varieties };

enum timing : std::uint8_t { microseconds_in_times, idle_end, timings };

constexpr std::size_t halvings_max = 64; // of one fault

std::size_t first_of_type(const run_plan& plan, std::size_t fault) {
  const auto is_alike = [&](const planned_fault& one) { return one.what.type == plan.faults[fault].what.type; };
  return static_cast<std::size_t>(std::ranges::find_if(plan.faults, is_alike) - plan.faults.begin());
}

bool keeps_fault(const run_plan& plan, std::size_t fault, const driver::omissions& omitted) {
  return !omitted.has(single_faults, fault) && !omitted.has(fault_types, first_of_type(plan, fault));
}

std::size_t halvings_of(std::size_t fault, const driver::omissions& omitted) {
  std::size_t count = 0;
  while (omitted.has(fault_lengths, fault * halvings_max + count))
    ++count;
  return count;
}

std::chrono::milliseconds length_of(const run_plan& plan, std::size_t fault, const driver::omissions& omitted) {
  return std::chrono::milliseconds{plan.faults[fault].what.lasts.count() >> halvings_of(fault, omitted)};
}

void reduce_faults(run_plan& plan, const driver::omissions& omitted) {
  std::vector<planned_fault> rest;
  for (std::size_t fault = 0; fault < plan.faults.size(); ++fault)
    if (keeps_fault(plan, fault, omitted))
      rest.emplace_back(plan.faults[fault]).what.lasts = length_of(plan, fault, omitted);
  plan.faults = std::move(rest);
  if (omitted.has(lasting_fault, 0))
    plan.lasting.reset();
  if (plan.world.proxies)
    omitted.apply(proxy_faults, plan.world.proxies->faults);
  omitted.apply(etcd_faults, plan.etcd_faults);
  if (plan.hedging)
    omitted.apply(hedge_steps, plan.hedging->steps);
}

void reduce_requests(run_plan& plan, const driver::omissions& omitted) {
  for (std::size_t index = 0; index < plan.operations.size(); ++index)
    if (auto& one = plan.operations[index]; omitted.has(order_flags, index))
      one.post_only = one.reduce_only = one.immediate = false;
  omitted.apply(user_requests, plan.operations);
  omitted.apply(others_requests, plan.others);
  omitted.apply(strategy_steps, plan.trading.steps);
  omitted.apply(rule_changes, plan.trading.changes);
  if (plan.stops)
    omitted.apply(stop_steps, *plan.stops);
  omitted.apply(config_pushes, plan.pushes);
}

/// Nothing drawn where it need not be.
void make_plain(world_plan& world, const driver::omissions& omitted) {
  if (omitted.has(world_variety, travel_jitter))
    world.travel_most = world.travel_least;
  if (omitted.has(world_variety, exchange_settings) && !world.has_switch)
    world.exchange_settings = "{}";
  if (omitted.has(world_variety, turn_order))
    world.order = base::order_policy::first_come;
  if (!omitted.has(world_variety, node_quirks))
    return;
  for (auto& node : world.nodes) {
    node.order = base::order_policy::first_come;
    node.drift_ppm = 0;
    node.ahead = 0us;
    node.messages_per_turn = node_plan{}.messages_per_turn;
  }
}

void shorten(run_plan& plan, const driver::omissions& omitted) {
  auto last = 0us;
  const auto look = [&](auto& things) {
    for (auto& one : things) {
      if (omitted.has(time_detail, microseconds_in_times))
        one.at = std::chrono::round<std::chrono::milliseconds>(one.at);
      last = std::max(last, one.at);
    }
  };
  look(plan.faults);
  look(plan.others);
  look(plan.operations);
  look(plan.pushes);
  if (plan.world.proxies)
    look(plan.world.proxies->faults);
  if (omitted.has(time_detail, idle_end))
    plan.size.span = std::min(plan.size.span, std::chrono::ceil<std::chrono::milliseconds>(last) + 1s);
}

} // namespace

driver::step_lists removable_steps(const run_plan& whole, const driver::omissions& omitted) {
  driver::step_lists lists(plan_lists);
  lists[lasting_fault] = driver::all_steps(whole.lasting ? 1 : 0);
  lists[others_requests] = driver::all_steps(whole.others.size());
  lists[user_requests] = driver::all_steps(whole.operations.size());
  lists[world_variety] = driver::all_steps(varieties);
  lists[time_detail] = driver::all_steps(timings);
  lists[proxy_faults] = driver::all_steps(whole.world.proxies ? whole.world.proxies->faults.size() : 0);
  lists[strategy_steps] = driver::all_steps(whole.trading.steps.size());
  lists[rule_changes] = driver::all_steps(whole.trading.changes.size());
  lists[config_pushes] = driver::all_steps(whole.pushes.size());
  lists[etcd_faults] = driver::all_steps(whole.etcd_faults.size());
  lists[stop_steps] = driver::all_steps(whole.stops ? whole.stops->size() : 0);
  lists[hedge_steps] = driver::all_steps(whole.hedging ? whole.hedging->steps.size() : 0);
  for (std::size_t fault = 0; fault < whole.faults.size(); ++fault) {
    if (!keeps_fault(whole, fault, omitted))
      continue;
    lists[single_faults].push_back(fault);
    if (const auto type = first_of_type(whole, fault); std::ranges::count(lists[fault_types], type) == 0)
      lists[fault_types].push_back(type);
    if (length_of(whole, fault, omitted) > 1ms)
      lists[fault_lengths].push_back(fault * halvings_max + halvings_of(fault, omitted));
  }
  for (std::size_t index = 0; index < whole.operations.size(); ++index)
    if (const auto& one = whole.operations[index];
        !omitted.has(user_requests, index) && (one.post_only || one.reduce_only || one.immediate))
      lists[order_flags].push_back(index);
  return lists;
}

run_plan reduced(run_plan whole, const driver::omissions& omitted) {
  if (omitted.empty())
    return whole;
  reduce_faults(whole, omitted);
  reduce_requests(whole, omitted);
  make_plain(whole.world, omitted);
  shorten(whole, omitted);
  return whole;
}

} // namespace cafnode::chaos
