#include "control/pools/forecast_summary.hpp"

#include <array>

namespace cafnode::control {

namespace {

std::string_view remark_on(pool::forecast_action action) {
  constexpr std::array<std::string_view, 5> remarks{
      "", "; drain the node, or set pool.predict: act", "; most nodes have this trend, so nothing moves",
      "; nothing moves, after three evacuations within the hour", "; its connections leave for nodes that are well"};
  return remarks[static_cast<std::size_t>(action)];
}

} // namespace

void write_forecasts(json_writer& out, const pool::lookout& seen, const pool::node_selector::candidate& node,
                     const pool::pool_spec& pool) {
  const bool is_current = seen.nodes.at(node.node).link.is_heard && !node.row.has_lapsed;
  out.field("evacuated", node.is_evacuated).key("forecasts").open_array();
  for (const auto& each : node.row.said.outlook.forecasts) {
    if (!is_current || !each.concerns(pool.exchange))
      continue;
    const auto action = seen.evacuations.action_on(node.node, pool.name, each);
    out.open_object().field("trend", word_of(each.kind)).field("exchange", each.exchange);
    out.field("value", each.value).field("limit", limit_of(each.kind)).field("unit", unit_of(each.kind));
    out.field("seconds_left", each.seconds_left).field("action", word_of(action));
    out.field("text", text_of(each).append(remark_on(action))).close_object();
  }
  out.close_array();
}

} // namespace cafnode::control
