#include "bench/stop_bench.hpp"

#include "bench/contest.hpp"
#include "bench/pool_bed.hpp"
#include "chaos/plan/world_plan.hpp"
#include "chaos/script/scene.hpp"
#include "conf/venue_profile.hpp"

#include <fmt/format.h>

#include <future>

namespace cafnode::bench {

namespace {

constexpr std::size_t stop_nodes = 3;
constexpr std::size_t halted_quotes = 30;
constexpr std::size_t lone_orders = 10;
constexpr std::chrono::milliseconds credits_back{5'500};
constexpr std::chrono::milliseconds windows_over{1'500}; // of Bybit's limits
constexpr std::chrono::seconds leases_over{5};           // of a node that has lost its majority

/// One connection a node.
chaos::script_stage stop_stage(conf::venue venue) {
  chaos::script_stage stage;
  stage.nodes = stage.connections = stop_nodes;
  stage.apart = chaos::distances::metro;
  stage.venue = venue;
  stage.pool.emplace().rebalance = false;
  stage.pool->lost_after = std::chrono::seconds{1};
  return stage;
}

void let_pass(pool_bed& bed, std::chrono::microseconds span) {
  bed.wait_for("time passes",
               [&bed, end = bed.stage().now_us() + span.count()] { return bed.stage().now_us() >= end; });
}

/// Waits until none of these orders lives. Each must have rested at `asked_us`, and must have been cancelled by a
/// request and not placed again. Adds the time that each took.
void add_times_until_gone(pool_bed& bed, const std::vector<std::string>& labels, std::int64_t asked_us,
                          std::vector<double>& times_ms) {
  const auto is_empty = [&bed] {
    return std::ranges::none_of(chaos::read_audit(bed.stage().audit()).orders,
                                [](const auto& each) { return each.second.lives(); });
  };
  let_pass(bed, windows_over); // reading the log takes the processor from the nodes
  bed.wait_for("all orders are gone", is_empty);
  const auto logged = chaos::read_audit(bed.stage().audit());
  require(logged.too_many_us.empty(), "the exchange has refused a request for its rate");
  require(logged.orders.size() == times_ms.size() + labels.size(), "orders were placed again");
  for (const auto& label : labels) {
    const auto* order = logged.find(label);
    require(order != nullptr && order->lived_at(asked_us) && order->end == "cancelled" && order->steps.back().by,
            label + " was not cancelled by a request");
    times_ms.push_back(static_cast<double>(order->over_us - asked_us) / 1000);
  }
}

figures gone_figures(std::vector<double> times_ms, std::size_t orders) {
  std::ranges::sort(times_ms);
  return {{"gone_p50_ms", times_ms[times_ms.size() / 2]},
          {"gone_p99_ms", times_ms[times_ms.size() * 99 / 100]},
          {"orders", static_cast<double>(orders)}};
}

/// Bybit counts single cancels and the orders of batches apart, each in a window of a second. The first ones need no
/// wait.
double whole_account_ms(std::size_t orders) {
  const std::size_t each_second = 2 * std::size_t{conf::default_exchange(conf::venue::bybit).rate.matching_per_second};
  const auto seconds = (orders - 1) / each_second;
  return 1000 * static_cast<double>(seconds);
}

/// The orders are all on the connection of node-1: Deribit itself cancels those of a dead node.
void cancel_alone_once(const std::string& folder, std::vector<double>& into_ms) {
  pool_bed bed{stop_stage(conf::venue::deribit), folder};
  bed.rest(credits_back);
  const auto pool = bed.pool();
  const auto& members = chaos::list_in(pool, "connections");
  const auto own =
      std::ranges::find_if(members, [](const auto& each) { return chaos::text_in(each, "node") == "node-1"; });
  require(own != members.end(), "node-1 has no connection");
  std::vector<std::string> labels;
  while (labels.size() < lone_orders)
    labels.push_back(bed.place("node-1", chaos::text_in(*own, "name")));
  bed.rest(credits_back);
  for (const std::string node : {"node-2", "node-3"})
    bed.stage().kill(node);
  let_pass(bed, leases_over);
  require(chaos::text_in(bed.pool(), "state") != "healthy", "node-1 has not noticed that it is alone");
  const auto asked_us = bed.stage().now_us();
  // Without a majority the answer may say that nothing was recorded. The exchange's log decides.
  const auto asking = std::async(std::launch::async, [address = bed.stage().address_of(0)] {
    return chaos::json_caller{address, std::chrono::seconds{10}}.call("DELETE",
                                                                      "/api/v1/orders?all=true&timeout_ms=6000");
  });
  std::vector<double> times_ms;
  add_times_until_gone(bed, labels, asked_us, times_ms);
  into_ms.insert(into_ms.end(), times_ms.begin(), times_ms.end());
}

} // namespace

bench_case halt_case(bool is_exclusive, std::size_t rounds, const std::string& folder) {
  pool_bed bed{stop_stage(conf::venue::bybit), folder, [is_exclusive](conf::node_config& config) {
                 config.exchanges.front().orders.exclusive_account = is_exclusive;
               }};
  std::vector<double> times_ms;
  for (std::size_t round = 0; round < rounds; ++round) {
    progress("rounds", round, rounds);
    bed.rest(windows_over);
    std::vector<std::string> labels;
    while (labels.size() < halted_quotes)
      labels.push_back(bed.place("node-1", chaos::pool_connection(labels.size() % stop_nodes)));
    bed.rest(windows_over);
    const auto node = fmt::format("node-{}", 1 + round % stop_nodes);
    const auto asked_us = bed.stage().now_us();
    bed.ask(node, "POST", "/api/v1/halt", R"({"pool":"quotes"})");
    add_times_until_gone(bed, labels, asked_us, times_ms);
    bed.ask(node, "POST", "/api/v1/resume", R"({"pool":"quotes"})");
  }
  if (is_exclusive)
    return {"halt_exclusive", gone_figures(times_ms, halted_quotes), {}, {}, {{{}, "gone_p99_ms", 500}}};
  return {"halt",
          gone_figures(times_ms, halted_quotes),
          {{"bound", {{"gone_p99_ms", whole_account_ms(halted_quotes)}}}},
          {{"gone_p99_ms", "gone"}},
          {{"bound", "gone", 1.1}}};
}

bench_case cancel_alone_case(std::size_t rounds, const std::string& folder) {
  std::vector<double> times_ms;
  for (std::size_t round = 0; round < rounds; ++round) {
    progress("clusters", round, rounds);
    cancel_alone_once(folder, times_ms);
  }
  return {"cancel_alone", gone_figures(times_ms, lone_orders), {}, {}, {{{}, "gone_p99_ms", 5'000}}};
}

} // namespace cafnode::bench
