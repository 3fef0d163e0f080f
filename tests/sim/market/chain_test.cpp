#include "tests/sim/market/exchange_world.hpp"

#include <set>

using namespace cafnode;
using namespace cafnode::test;

namespace {

constexpr std::size_t chain_size = 8;
const std::string first_call = "BTC-23NOV26-40050-C"; // expires 20 hours after the start
const std::string first_put = "BTC-23NOV26-40050-P";
const std::string second_call = "BTC-24NOV26-40150-C";

sim::exchange_options daily_chain() {
  auto options = still_market();
  options.chain_options = chain_size;
  options.chain_days = 2;
  return options;
}

struct chain_world : exchange_world {
  explicit chain_world(sim::exchange_options options = daily_chain()) : exchange_world{std::move(options)} {}

  std::set<std::string> dailies(const std::string& params = "{}") {
    std::set<std::string> names;
    const auto listed = good("public/get_instruments", params);
    for (const auto& each : listed.as_array())
      if (text_at(each, "kind") == "option" && text_at(each, "settlement_period") == "day")
        names.insert(text_at(each, "instrument_name"));
    return names;
  }

  std::string bid(const std::string& instrument, std::string_view amount = "1") {
    return id_of(order("buy", "0.001", amount, "", "alice", 1, instrument));
  }

  std::vector<std::string> fill_partly(std::size_t count, std::string_view amount = "0.1") {
    return sim::inspect(*venue).fill_partly(count, sim::numeric::parse(amount).value(), now);
  }

  std::size_t rows(std::string_view method, const std::string& params, std::string_view name = "") {
    const auto result = good(method, params);
    return (name.empty() ? result : result.at(name)).as_array().size();
  }
};

} // namespace

SCENARIO("at 08:00 the day's options are replaced by as many new options") {
  chain_world world;
  world.venue->subscribed("instrument.state.option.BTC");
  world.venue->subscribed("instrument.state.future.BTC");
  world.pass(20h - 1ms);
  CHECK(world.dailies().contains(first_call));
  CHECK(world.venue->take_notifications().empty());

  world.pass(1ms);
  const auto listed = world.dailies();
  CHECK(listed.size() == chain_size);
  CHECK(!listed.contains(first_call));
  CHECK(listed.contains(second_call));
  CHECK(listed.contains("BTC-25NOV26-40050-C"));
  CHECK(world.dailies(R"({"expired":true})").size() == chain_size / 2);
  const auto news = world.venue->take_notifications();
  REQUIRE(news.size() == chain_size);
  CHECK(news.front().data ==
        R"({"timestamp":1795420800000,"state":"delivered","instrument_name":"BTC-23NOV26-40050-C"})");
  CHECK(news.back().data.find(R"("state":"open")") != std::string::npos);
  world.bid("BTC-25NOV26-40050-C");
}

SCENARIO("an expiring option cancels its orders, and pays what it is in the money") {
  chain_world world;
  for (const auto& each : {first_call, first_put})
    sim::inspect(*world.venue).fill_order(world.bid(each), {}, world.now);
  const auto ending = world.bid(first_call);
  world.bid(second_call);
  world.pass(20h);

  CHECK(text_at(world.good("private/get_order_state", R"({"order_id":")" + ending + "\"}"), "cancel_reason") ==
        "settlement");
  CHECK(world.rows("private/get_open_orders", "{}") == 1);
  CHECK(world.rows("private/get_positions", "{}") == 0);
  const auto history =
      world.good("private/get_settlement_history_by_currency", R"({"currency":"BTC","type":"delivery"})");
  const auto& delivered = history.at("settlements").as_array();
  REQUIRE(delivered.size() == 2);
  CHECK(text_at(delivered[0], "mark_price") == "0.0");
  CHECK(text_at(delivered[1], "mark_price") == "0.3325"); // (60,000 - 40,050) / 60,000
  CHECK(sim::write_exact(world.good("public/get_delivery_prices", R"({"index_name":"btc_usd"})")) ==
        R"({"data":[{"date":"2026-11-23","delivery_price":60000.0}],"records_total":1})");
}

SCENARIO("after a jump of the clock over several mornings, the chain is whole and none of it is over") {
  chain_world world;
  world.pass(7 * 24h);
  const auto listed = world.dailies();
  world.pass(1ms);
  CHECK(listed.size() == chain_size);
  CHECK(world.dailies() == listed);
}

SCENARIO("old expired options are forgotten, with all that names them") {
  chain_world world;
  world.venue->subscribed("ticker." + first_call + ".raw");
  world.venue->subscribed("book." + first_call + ".raw");
  world.venue->subscribed("user.orders." + first_call + ".raw");
  for (int day = 0; day < 30; ++day) {
    for (const auto& each : world.dailies())
      sim::inspect(*world.venue).fill_order(world.bid(each), {}, world.now);
    world.pass(24h);
    const auto news = world.venue->take_notifications();
    CHECK((day == 0 || news.empty())); // a channel does not go on with the instrument that took the number
  }
  constexpr std::size_t known = 2 * chain_size;
  CHECK(world.dailies(R"({"expired":true})").size() == known);
  CHECK(sim::inspect(*world.venue).positions().size() == known + chain_size / 2);
  CHECK(world.rows("private/get_settlement_history_by_currency", R"({"currency":"BTC","type":"delivery","count":1000})",
                   "settlements") == known);
  // Each option has traded on both of its days. The older half of the listed ones has traded once.
  CHECK(world.rows("private/get_user_trades_by_currency", R"({"currency":"BTC","historical":true,"count":1000})",
                   "trades") == 2 * known + chain_size / 2);
  CHECK(world.rows("private/get_order_history_by_currency",
                   R"({"currency":"BTC","historical":true,"include_old":true,"count":1000})") ==
        2 * known + chain_size / 2);
  CHECK(world.bad("public/get_instrument", R"({"instrument_name":")" + first_call + "\"}") != 0);
  world.venue->unsubscribed("book." + first_call + ".raw");
}

SCENARIO("partial fills end no order, and each has its own message") {
  chain_world world;
  world.venue->subscribed("user.trades.any.any.raw");
  world.bid(first_call, "1");
  world.bid(second_call, "0.5");
  world.order("buy", "50000", "10"); // 0.1 is no amount of the perpetual
  CHECK(world.fill_partly(3).size() == 3);
  const auto rest = world.fill_partly(100);
  CHECK(std::set(rest.begin(), rest.end()).size() == 9 + 4 - 3);
  CHECK(world.venue->take_notifications().size() == 9 + 4);
  CHECK(world.rows("private/get_open_orders", "{}") == 3);
  CHECK(world.fill_partly(1).empty());
}

SCENARIO("each option of a chain ticks once in chain_tick_ms") {
  auto options = daily_chain();
  options.market_tick_ms = 100;
  options.chain_tick_ms = 1'000;
  chain_world world{options};
  world.venue->subscribed("ticker." + first_call + ".100ms");
  static_cast<void>(world.venue->take_notifications());
  std::size_t tickers = 0;
  for (int step = 0; step < 50; ++step) {
    world.pass(100ms);
    tickers += world.venue->take_notifications().size();
  }
  CHECK(tickers == 5);
}
