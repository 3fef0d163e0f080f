#include "bench/edits_bench.hpp"

#include "bench/contest.hpp"
#include "bench/pool_bed.hpp"
#include "bench/write_load.hpp"
#include "chaos/plan/world_plan.hpp"
#include "chaos/script/scene.hpp"

#include <fmt/format.h>

namespace cafnode::bench {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t edits_in_flight = 64;
constexpr std::uint32_t unlimited_per_second = 100'000;
constexpr auto load_lasts = 5s;
constexpr auto load_turn = 250ms; // long beside an edit, so that few are in flight only briefly

chaos::script_stage three_near_nodes() {
  chaos::script_stage stage;
  stage.nodes = 3;
  stage.pool.emplace().rebalance = false;
  stage.pool->lost_after = 2s; // the load must not be taken for the loss of a node
  return stage;
}

figures as_rate(const figures& load) {
  require(find_figure(load, "failed") == 0, "some requests failed");
  return {{"per_second", find_figure(load, "per_s").value()},
          {"p50_us", find_figure(load, "p50_us").value()},
          {"p99_us", find_figure(load, "p99_us").value()}};
}

double edits_in(const chaos::exchange_story& logged) {
  std::size_t count = 0;
  for (const auto& [id, order] : logged.orders)
    count += order.steps.size() - 1;
  return static_cast<double>(count);
}

} // namespace

bench_case edits_case(const std::string& folder) {
  auto stage = three_near_nodes();
  stage.exchange_settings = fmt::format(R"({{"matching_per_second":{0},"matching_burst":{0}}})", unlimited_per_second);
  pool_bed bed{stage, folder, [](conf::node_config& config) {
                 config.exchanges.front().orders.in_flight_max = edits_in_flight;
                 auto& rate = config.exchanges.front().rate;
                 rate.matching_per_second = rate.matching_burst = unlimited_per_second;
               }};
  bed.rest(2s);
  std::vector<std::string> labels;
  while (labels.size() < edits_in_flight)
    labels.push_back(bed.place("node-1", chaos::pool_connection(labels.size() % stage.connections)));
  const auto master = chaos::text_in(bed.pool(), "coordinator");
  net::http_call edit;
  edit.socket = bed.stage().address_of(std::stoul(master.substr(master.find('-') + 1)) - 1);
  auto write = edit;
  edit.method = "PATCH";
  edit.target = "/api/v1/orders";
  write.target = "/api/v1/log/value?key=user/bench";
  write.body = fmt::format(R"({{"value":"{:.<128}"}})", "");
  const auto next_price = [&labels](std::size_t order, std::size_t request) {
    return fmt::format(R"({{"id":"{}","price":"{}"}})", labels[order], 30'000 + request % 5'000);
  };
  // A write is committed behind what a turn has left in the log, so the next seat does not pay for that.
  const auto settle = [&] { bed.ask(master, "POST", write.target, write.body); };
  const auto seats =
      load_in_turns({{edit, next_price}, {write}, {write}}, edits_in_flight, load_lasts, load_turn, settle);
  const auto &ours = seats[0], &log = seats[1], &stand_in = seats[2];
  bed.rest(1s);
  require(edits_in(chaos::read_audit(bed.stage().audit())) == find_figure(ours, "done"),
          "the exchange has not made each acknowledged edit once");
  return {"edits",
          as_rate(ours),
          {{"log", as_rate(log)}},
          {{"per_second", "per_second"}},
          {{"log", "per_second", 0.4, true}},
          control_run{"log", as_rate(stand_in), as_rate(log), run_tolerance}};
}

} // namespace cafnode::bench
