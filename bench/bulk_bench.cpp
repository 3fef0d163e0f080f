#include "bench/bulk_bench.hpp"

#include "bench/contest.hpp"
#include "bench/pool_bed.hpp"
#include "chaos/plan/world_plan.hpp"
#include "chaos/script/scene.hpp"

#include <fmt/format.h>

#include <future>
#include <set>

namespace cafnode::bench {

using namespace std::chrono_literals;

namespace {

constexpr std::size_t takeover_orders = 1'300;
constexpr std::size_t cancelled_orders = 100;
constexpr std::size_t node_count = 3;
constexpr std::uint32_t ample_orders_per_second = 2'000;
constexpr auto all_credits_back = 5500ms;

double ms_between(std::int64_t from_us, std::int64_t to_us) {
  return static_cast<double>(to_us - from_us) / 1000;
}

/// One connection a node. The load of placing must not be taken for the loss of a node.
chaos::script_stage bulk_stage() {
  chaos::script_stage stage;
  stage.nodes = stage.connections = node_count;
  stage.apart = chaos::distances::metro;
  stage.pool.emplace().rebalance = false;
  stage.pool->lost_after = 1s;
  return stage;
}

void place_many(pool_bed& bed, const std::string& node, const std::string& connection, std::size_t count) {
  constexpr std::size_t users = 8;
  std::vector<std::future<void>> all;
  for (std::size_t user = 0; user < users; ++user)
    all.push_back(std::async(std::launch::async, [&bed, &node, &connection, count, user] {
      for (auto each = user; each < count; each += users)
        bed.place(node, connection);
    }));
  for (auto& each : all)
    each.get();
}

struct takeover_times {
  double first_back_ms = 0;
  double live_again_ms = 0;
  double stated_ms = 0;
};

double stated_for(const boost::json::value& pool, const std::string& node) {
  const auto& losses = chaos::list_in(pool, "losses");
  const auto found =
      std::ranges::find_if(losses, [&node](const auto& each) { return chaos::text_in(each, "name") == node; });
  require(found != losses.end() && chaos::text_in(*found, "why_not").empty(), "no bound is stated for " + node);
  return static_cast<double>(chaos::number_in(*found, "live_again_ms"));
}

/// Each order has to be cancelled by the loss, and to live once after it.
takeover_times times_in(const chaos::exchange_story& logged, std::int64_t killed_us) {
  std::set<std::string> lost, back;
  std::int64_t first = INT64_MAX, last = 0;
  for (const auto& [id, order] : logged.orders) {
    const auto intent =
        order.label.substr(0, order.label.find('.', order.label.find('.', order.label.find('.') + 1) + 1));
    if (order.placed_us < killed_us && order.reason == "cancel_on_disconnect")
      lost.insert(intent);
    if (order.placed_us < killed_us || !order.lives())
      continue;
    back.insert(intent);
    first = std::min(first, order.placed_us);
    last = std::max(last, order.placed_us);
  }
  require(lost.size() == takeover_orders && back == lost && logged.orders.size() == 2 * takeover_orders,
          fmt::format("of {} orders the exchange has {} lost and {} back, in {} attempts", takeover_orders, lost.size(),
                      back.size(), logged.orders.size()));
  require(logged.too_many_us.empty(), "the account was overdrawn");
  return {ms_between(killed_us, first), ms_between(killed_us, last)};
}

takeover_times take_over(const std::string& folder) {
  auto stage = bulk_stage();
  stage.exchange_settings =
      fmt::format(R"({{"matching_per_second":{0},"matching_burst":{0}}})", ample_orders_per_second);
  pool_bed bed{stage, folder, [](conf::node_config& config) {
                 auto& rate = config.exchanges.front().rate;
                 rate.matching_per_second = rate.matching_burst = ample_orders_per_second;
               }};
  const auto connection_at = [&bed](const std::string& node) {
    return chaos::list_in(bed.ask(node, "GET", "/api/v1/pools/quotes"), "connections").at(0);
  };
  bed.rest(1s);
  const auto owner = chaos::text_in(connection_at("node-1"), "node");
  const std::string survivor = owner == "node-1" ? "node-2" : "node-1";
  place_many(bed, owner, chaos::pool_connection(0), takeover_orders);
  bed.rest(all_credits_back);
  const auto stated_ms = stated_for(bed.pool(), owner);
  const auto killed_us = bed.stage().now_us();
  bed.stage().kill(owner);
  bed.wait_for("all orders live again", [&] {
    const auto row = connection_at(survivor);
    return chaos::text_in(row, "node") != owner && chaos::number_in(row, "in_doubt") == 0 &&
           chaos::number_in(row, "open") == static_cast<std::int64_t>(takeover_orders);
  });
  bed.wait_for("the exchange has written its log",
               [&, end = bed.stage().now_us() + chaos::log_second] { return bed.stage().now_us() >= end; });
  auto times = times_in(chaos::read_audit(bed.stage().audit()), killed_us);
  times.stated_ms = stated_ms;
  return times;
}

} // namespace

bench_case big_takeover_case(std::size_t rounds, const std::string& folder) {
  std::vector<takeover_times> all;
  while (all.size() < rounds) {
    progress("clusters", all.size(), rounds);
    all.push_back(take_over(folder));
  }
  const auto worst =
      std::ranges::max(all, {}, [](const takeover_times& each) { return each.live_again_ms / each.stated_ms; });
  return {"big_takeover",
          {{"first_back_ms", std::ranges::max(all, {}, &takeover_times::first_back_ms).first_back_ms},
           {"live_again_ms", worst.live_again_ms},
           {"orders", takeover_orders}},
          {{"bound", {{"live_again_ms", worst.stated_ms}}}},
          {{"live_again_ms", "live_again"}},
          {{{}, "first_back_ms", 3'000}, {"bound", "live_again", 1.15}}};
}

bench_case cancel_all_case(const std::string& folder) {
  pool_bed bed{bulk_stage(), folder};
  bed.rest(all_credits_back);
  for (std::size_t each = 0; each < cancelled_orders; ++each)
    bed.place("node-1", chaos::pool_connection(each % node_count));
  bed.rest(all_credits_back);
  const auto asked_us = bed.stage().now_us();
  const auto answer =
      chaos::json_caller{bed.stage().address_of(0), 70s}.call("DELETE", "/api/v1/orders?all=true&timeout_ms=60000");
  const auto answered_us = bed.stage().now_us();
  require(static_cast<bool>(answer), answer ? "" : answer.fault().text);
  bed.rest(1s);
  const auto logged = chaos::read_audit(bed.stage().audit());
  require(logged.orders.size() == cancelled_orders && logged.too_many_us.empty(),
          "orders were placed again, or the account was overdrawn");
  std::int64_t last_us = asked_us;
  for (const auto& [id, order] : logged.orders) {
    require(order.end == "cancelled" && order.over_us >= asked_us && order.steps.back().by,
            order.label + " was not cancelled by the request");
    last_us = std::max(last_us, order.over_us);
  }
  const conf::rate_config rate;
  const auto used = rate.use_percent / 100.0;
  const auto allowed_ms = 1000 * (cancelled_orders - used * rate.matching_burst) / (used * rate.matching_per_second);
  return {"cancel_all",
          {{"total_ms", ms_between(asked_us, last_us)},
           {"answered_ms", ms_between(asked_us, answered_us)},
           {"orders", cancelled_orders}},
          {{"bound", {{"total_ms", allowed_ms}}}},
          {{"total_ms", "total"}},
          {{"bound", "total", 1.1}}};
}

} // namespace cafnode::bench
