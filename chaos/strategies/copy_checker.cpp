#include "chaos/judge/labels.hpp"
#include "chaos/plan/world_plan.hpp"
#include "chaos/strategies/run_evidence.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

// What read-only keys are shown.

namespace {

struct copied_order {
  bool is_open = false;
  std::multiset<std::string> trades{};
};

std::map<std::string, copied_order> orders_in(run_evidence& run, const copy_reading& copy) {
  std::map<std::string, copied_order> shown;
  auto expected = copy.after;
  for (const auto& each : copy.events) {
    const auto& event = *each.what;
    if (event.number != ++expected)
      run.blame("copy_gap", nullptr, each.at_us,
                fmt::format("{} expects {}, and {} gives {}", copy.reader, expected, each.node, event.number));
    auto& known = shown[event.order.order_id];
    known.is_open = !event.order.is_over();
    if (event.fill)
      known.trades.insert(event.fill->what.trade_id);
  }
  if (!copy.trouble.empty())
    run.blame("copy_gap", nullptr, run.history.rest_us, copy.reader + ": " + copy.trouble);
  return shown;
}

void compare_copy(run_evidence& run, const copy_reading& copy, const traced_order& order, const copied_order& shown) {
  const auto from_us = order.owner != nullptr ? copy.from_us : std::max(copy.from_us, run.history.all_streamed_us);
  if (order.attempts.front()->placed_us <= from_us)
    return;
  std::multiset<std::string> trades;
  for (const auto* attempt : order.attempts)
    for (const auto& step : attempt->steps)
      if (step.what == order_step::filled)
        trades.insert(step.trade_id);
  run.found.teeth["copy_of_keyless_fill"] += order.owner == nullptr ? trades.size() : 0;
  if (trades != shown.trades || order.lives() != shown.is_open)
    run.blame("copy_incomplete", &order, run.history.rest_us,
              fmt::format("it has {} fills and {}; {} was shown {} fills, and takes it for {}", trades.size(),
                          order.lives() ? "lives" : "is over", copy.reader, shown.trades.size(),
                          shown.is_open ? "open" : "over"));
}

} // namespace

void check_copies(run_evidence& run) {
  auto orders = run.orders;
  for (const auto* each : run.hedge_orders) {
    const std::string name{intent_of_label(each->label)};
    orders.try_emplace(name, traced_order{name}).first->second.attempts.push_back(each);
  }
  for (auto& [name, order] : orders)
    std::ranges::stable_sort(order.attempts, {}, &logged_order::placed_us);
  for (const auto& copy : run.history.copies) {
    auto shown = orders_in(run, copy);
    if (copy.pool == pool_name)
      for (const auto& [name, order] : orders)
        compare_copy(run, copy, order, shown[name]);
    else if (copy.first_rows != 0 || !shown.empty())
      run.blame("copy_leak", nullptr, copy.from_us,
                fmt::format("{} may see only {}, and was shown {} orders and positions of {}", copy.reader, copy.pool,
                            copy.first_rows + shown.size(), pool_name));
  }
}

} // namespace cafnode::chaos
