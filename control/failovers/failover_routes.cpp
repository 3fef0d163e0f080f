#include "control/api_call.hpp"
#include "control/failovers/failover_board.hpp"
#include "control/generated/cluster.hpp"
#include "control/generated/queries.hpp"
#include "control/params.hpp"
#include "control/request_reader.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control {

namespace {

std::string_view progress_of(bool is_done, const failover& record) {
  if (record.number == 0)
    return "no_master";
  if (is_done)
    return "done";
  return record.is_over ? "unfinished" : "running";
}

api::failover_lane describe_lane(const failover_lane& lane, const failover& record) {
  api::list<api::failover_step> steps;
  std::int64_t from_us = 0;
  for (const auto& [name, end_us] : lane.steps)
    steps.add(api::failover_step{.name = name, .from_us = std::exchange(from_us, end_us), .to_us = end_us});
  return {.connection = api::unless_empty(lane.connection),
          .node = api::unless_empty(lane.node),
          .orders = lane.orders,
          .state = progress_of(lane.is_done, record),
          .took_us = lane.end_us(),
          .steps = steps};
}

api::failover describe_failover(const failover& record) {
  std::int64_t took_us = 0;
  for (const auto& lane : record.lanes)
    took_us = std::max(took_us, lane.end_us());
  const bool has_election = std::ranges::contains(record.lanes, "", &failover_lane::connection);
  const auto* lost = has_election ? "the master's role" : "connections";
  return {.number = record.number,
          .node = record.node,
          .what = record.is_node_lost ? record.node + " was lost" : fmt::format("{} lost {}", record.node, lost),
          .why = record.why,
          .at = base::wall_time{std::chrono::milliseconds{record.at_ms}},
          .recorder = record.recorder,
          .state = progress_of(std::ranges::all_of(record.lanes, &failover_lane::is_done), record),
          .took_us = record.lanes.empty() ? std::nullopt : std::optional{took_us},
          .lanes = api::list_of(record.lanes, describe_lane, record),
          .lanes_left_out = record.lanes_left_out};
}

} // namespace

void get_failovers(api_call& call) {
  const auto limit = read_count(call.request, api::get_failovers::limit, page_rows_max, 1, page_rows_max);
  if (!limit)
    return call.fail(limit.fault());
  if (!call.views.failovers)
    return call.fail(in_no_cluster());
  auto shown = call.views.failovers->use([](const failover_book& book) { return book.shown(); });
  shown.resize(std::min<std::size_t>(shown.size(), limit.value()));
  call.answer(api::to_json(api::failover_list{.failovers = api::list_of(shown, describe_failover)}));
}

} // namespace cafnode::control
