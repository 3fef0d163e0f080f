#include "control/pools/forecast_summary.hpp"

#include "control/generated/pools.hpp"

#include <array>

namespace cafnode::control {

namespace {

std::string_view remark_on(pool::forecast_action action) {
  constexpr std::array<std::string_view, 5> remarks{
      "", "; drain the node, or set pool.predict: act", "; most nodes have this trend, so nothing moves",
      "; nothing moves, after three evacuations within the hour", "; its connections leave for nodes that are well"};
  return remarks[static_cast<std::size_t>(action)];
}

bool is_current(const pool::lookout& seen, const std::string& node, const pool::node_row& row) {
  const auto* sight = pool::row_of(seen.nodes, node);
  return sight != nullptr && sight->link.is_heard && !row.has_lapsed;
}

} // namespace

std::vector<std::string> due_forecasts(const pool::pool_tables& tables, const pool::lookout& seen,
                                       const pool::pool_spec& pool) {
  std::vector<std::string> all;
  for (const auto& [node, row] : tables.nodes)
    for (const auto& each : row.said.outlook.forecasts)
      if (each.is_due && each.concerns(pool.exchange) && row.offer(pool.name) != nullptr && is_current(seen, node, row))
        all.push_back(
            ("on " + node + ", " + text_of(each)).append(remark_on(seen.evacuations.action_on(node, pool.name, each))));
  return all;
}

api::list<api::pool_forecast> describe_forecasts(const pool::lookout& seen, const pool::node_selector::candidate& node,
                                                 const pool::pool_spec& pool) {
  api::list<api::pool_forecast> all;
  for (const auto& each : node.row.said.outlook.forecasts) {
    if (!is_current(seen, node.node, node.row) || !each.concerns(pool.exchange))
      continue;
    const auto action = seen.evacuations.action_on(node.node, pool.name, each);
    all.add(api::pool_forecast{.trend = word_of(each.kind),
                               .exchange = each.exchange,
                               .value = each.value,
                               .limit = limit_of(each.kind),
                               .unit = unit_of(each.kind),
                               .seconds_left = each.seconds_left,
                               .action = word_of(action),
                               .text = text_of(each).append(remark_on(action))});
  }
  return all;
}

} // namespace cafnode::control
