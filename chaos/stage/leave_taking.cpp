#include "chaos/stage/leave_taking.hpp"

#include "chaos/judge/labels.hpp"
#include "chaos/stage/api_rows.hpp"
#include "chaos/stage/machine_time.hpp"

#include <fmt/format.h>

#include <string_view>

namespace cafnode::chaos {

std::vector<shown_order> living_of(const std::set<std::string>& placed, std::vector<shown_order> all) {
  std::set<std::string_view> mine;
  for (const auto& label : placed)
    mine.insert(intent_of_label(label));
  std::erase_if(all,
                [&](const shown_order& one) { return !one.is_live || !mine.contains(intent_of_label(one.label)); });
  return all;
}

std::vector<std::string> take_leave(crowd& users, const json_caller& node, std::chrono::milliseconds patience) {
  users.close();
  const auto mine = users.placed();
  std::vector<std::string> stays;
  const auto until_us = machine_us() + std::chrono::microseconds{patience}.count();
  std::size_t lost = 0;
  for (const auto& [connection, id] : users.placed_unanswered())
    lost += machine_us() < until_us && users.cancel(connection, id) ? 0 : 1;
  if (lost > 0)
    stays.push_back(
        fmt::format("{} requests to place an order were never answered: whatever came of them stays", lost));
  if (mine.empty())
    return stays;
  for (const auto& one : living_of(mine, listed_orders(node)))
    if (machine_us() < until_us)
      static_cast<void>(users.cancel(one.connection, one.label)); // the lists tell
  if (!node.call("GET", "/api/v1/status"))
    stays.push_back(fmt::format("the node does not answer: what became of {} orders is not known", mine.size()));
  else if (const auto left = living_of(mine, listed_orders(node)); !left.empty())
    stays.push_back(fmt::format("{} orders of this run are still open, {} of {} first: cafctl order cancel ends them",
                                left.size(), left.front().label, left.front().connection));
  return stays;
}

} // namespace cafnode::chaos
