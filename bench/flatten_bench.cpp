#include "bench/flatten_bench.hpp"

#include "bench/contest.hpp"
#include "bench/pool_bed.hpp"
#include "bench/simulator.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/script/stage_plan.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <map>
#include <thread>

namespace cafnode::bench {

namespace {

struct opened_position {
  conf::venue venue;
  std::string_view instrument;
  std::string_view amount;
};

constexpr auto ten_positions = std::to_array<opened_position>({{conf::venue::deribit, "BTC-PERPETUAL", "100"},
                                                               {conf::venue::deribit, "ETH-PERPETUAL", "100"},
                                                               {conf::venue::deribit, "BTC_USDC-PERPETUAL", "0.002"},
                                                               {conf::venue::deribit, "ETH_USDC-PERPETUAL", "0.05"},
                                                               {conf::venue::bybit, "BTCUSD", "100"},
                                                               {conf::venue::bybit, "ETHUSD", "100"},
                                                               {conf::venue::okx, "BTC-USDT-SWAP", "0.2"},
                                                               {conf::venue::okx, "ETH-USDT-SWAP", "0.5"},
                                                               {conf::venue::binance, "BTCUSDT", "0.002"},
                                                               {conf::venue::binance, "ETHUSDT", "0.05"}});

using simulators = std::map<conf::venue, simulator>;

std::string pool_at(conf::venue venue) {
  return std::string{venue == conf::venue::deribit ? chaos::pool_name : conf::word_of(venue)};
}

chaos::script_stage near_nodes_at(conf::venue venue) {
  chaos::script_stage stage;
  stage.nodes = 3;
  stage.connections = 3;
  stage.apart = chaos::distances::metro;
  stage.venue = venue;
  stage.pool.emplace().rebalance = false;
  return stage;
}

void use_exchanges(conf::node_config& config, const simulators& markets) {
  config.exchanges.clear();
  for (const auto& [venue, market] : markets) {
    const auto world = chaos::plan_of(near_nodes_at(venue), 1);
    auto& entry = config.exchanges.emplace_back(chaos::node_config_of(world, world.nodes.front()).exchanges.front());
    entry.url.port = market.port();
    entry.connections.back().name = pool_at(venue);
  }
}

std::size_t positions_at(const simulators& markets) {
  std::size_t count = 0;
  for (const auto& [venue, market] : markets) {
    const auto books = boost::json::parse(market.get("/books"));
    for (const auto& each : books.as_array())
      count += chaos::text_in(each, "size") != "0" ? 1 : 0;
  }
  return count;
}

void open_positions(pool_bed& bed, const simulators& markets, std::size_t round) {
  for (const auto& each : ten_positions)
    bed.ask("node-1", "POST", "/api/v1/orders",
            fmt::format(R"({{"connection":"{}","instrument":"{}","side":"{}","amount":"{}","type":"market"}})",
                        pool_at(each.venue), each.instrument, round % 2 == 0 ? "buy" : "sell", each.amount));
  bed.wait_for("ten positions are open", [&] { return positions_at(markets) == ten_positions.size(); });
}

simulators start_markets() {
  simulators markets;
  for (const auto& each : ten_positions) // the nodes dial from one address here, which a cluster's never do
    markets.try_emplace(each.venue, false,
                        each.venue == conf::venue::okx ? std::vector<std::string>{"address_dials_max=0"}
                                                       : std::vector<std::string>{},
                        conf::word_of(each.venue));
  return markets;
}

void await_pools(pool_bed& bed, const simulators& markets) {
  for (const auto& each : markets)
    bed.wait_for("all pools are healthy", [&] {
      return chaos::text_in(bed.ask("node-1", "GET", "/api/v1/pools/" + pool_at(each.first)), "state") == "healthy";
    });
}

int price_of(const opened_position& position, int percent) {
  return (position.instrument.starts_with("BTC") ? 600 : 30) * percent;
}

/// `percent` is of the first price. Without bids, the book lies beyond the price band.
void set_prices(const simulators& markets, int percent, bool has_bids) {
  for (const auto& each : ten_positions)
    markets.at(each.venue)
        .post("/market", fmt::format(R"({{"action":"price","instrument":"{}","price":"{}","liquidity":"{}","gap":{}}})",
                                     each.instrument, price_of(each, percent), each.amount, !has_bids));
}

std::size_t rate_refusals(const simulators& markets) {
  std::size_t count = 0;
  for (const auto& [venue, market] : markets) {
    const auto audit = market.get("/audit?after=0");
    for (auto at = audit.find(R"("kind":"too_many_requests")"); at != std::string::npos;
         at = audit.find(R"("kind":"too_many_requests")", at + 1))
      ++count;
  }
  return count;
}

constexpr std::chrono::seconds credits_refill{3};

} // namespace

bench_case bad_day_case(const std::string& folder) {
  constexpr std::chrono::milliseconds outage{70'000};
  const auto markets = start_markets();
  pool_bed bed{near_nodes_at(conf::venue::deribit), folder,
               [&markets](conf::node_config& config) { use_exchanges(config, markets); }};
  await_pools(bed, markets);
  set_prices(markets, 100, true);
  bed.rest(credits_refill);
  open_positions(bed, markets, 0);
  bed.rest(credits_refill);
  for (const auto& each : ten_positions)
    bed.ask("node-1", "POST", "/api/v1/orders",
            fmt::format(R"({{"connection":"{}","instrument":"{}","side":"sell","amount":"{}","protective":true,)"
                        R"("trigger_price":"{}"}})",
                        pool_at(each.venue), each.instrument, each.amount, price_of(each, 98)));
  const auto refusals_before = rate_refusals(markets);
  const auto ends_us = bed.stage().now_us() + std::chrono::microseconds{outage}.count();
  for (const auto& [venue, market] : markets)
    market.post("/faults", fmt::format(R"({{"type":"reject_next","count":1000000,"for_ms":{}}})", outage.count()));
  set_prices(markets, 95, false);
  std::this_thread::sleep_for(outage - credits_refill);
  set_prices(markets, 92, true); // below the band, at which Deribit rests the stops' orders
  if (positions_at(markets) != ten_positions.size())
    throw std::runtime_error{"a position was closed while the exchanges refused orders"};
  bed.wait_for("all positions are closed", [&] { return positions_at(markets) == 0; });
  return {"bad_day",
          {{"flat_after_ms", static_cast<double>(bed.stage().now_us() - ends_us) / 1000},
           {"rate_refusals", static_cast<double>(rate_refusals(markets) - refusals_before)}},
          {},
          {},
          {{{}, "flat_after_ms", 3'000}, {{}, "rate_refusals", 0}}};
}

bench_case flatten_case(std::size_t rounds, const std::string& folder) {
  const auto markets = start_markets();
  pool_bed bed{near_nodes_at(conf::venue::deribit), folder,
               [&markets](conf::node_config& config) { use_exchanges(config, markets); }};
  await_pools(bed, markets);
  std::vector<double> times;
  for (std::size_t round = 0; round < rounds; ++round) {
    progress("rounds", round, rounds);
    bed.rest(credits_refill);
    open_positions(bed, markets, round);
    bed.rest(credits_refill);
    const auto node = fmt::format("node-{}", round % 3 + 1);
    const auto asked_us = bed.stage().now_us();
    const auto said = bed.ask(node, "POST", "/api/v1/flatten?timeout_ms=9000", R"({"all":true})");
    times.push_back(static_cast<double>(bed.stage().now_us() - asked_us) / 1000);
    if (!said.at("flat").as_bool() || positions_at(markets) != 0)
      throw std::runtime_error{"a position is left: " + boost::json::serialize(said)};
    bed.ask(node, "POST", "/api/v1/resume", R"({"all":true})");
  }
  std::ranges::sort(times);
  return {"flatten",
          {{"flat_p50_ms", times[times.size() / 2]}, {"flat_p99_ms", times[times.size() * 99 / 100]}},
          {},
          {},
          {{{}, "flat_p99_ms", 200}}};
}

} // namespace cafnode::bench
