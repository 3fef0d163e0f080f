#include "tests/sim/dialects/bybit/bybit_bench.hpp"

namespace cafnode::sim::bybit::test {

TEST_CASE("margin follows the leverage, and funding is in the transaction log") {
  bench b;
  b.fill(b.place("in"));
  b.set_balance("USDT", "100");
  const auto set = [&b](const char* value) {
    return code_of(
        b.post("/v5/position/set-leverage",
               {{"category", "linear"}, {"symbol", "BTCUSDT"}, {"buyLeverage", value}, {"sellLeverage", value}}));
  };
  CHECK(set("5") == 0);
  CHECK(set("5") == 110043);
  CHECK(set("1") == 110012);
  CHECK(set("0") == 10001);
  const json held = b.list(positions);
  CHECK(text_at(held, "/0/positionIM") == "120");
  CHECK(text_at(held, "/0/positionMM") == "3");
  CHECK(text_at(held, "/0/liqPrice") == "40201"); // 100 - 97.99 = 0.5 % of 402.01
  b.fault("funding");
  CHECK(column(b.list("/v5/account/transaction-log?type=SETTLEMENT"), "/funding") == texts{"-0.06"});
  CHECK(text_at(b.list("/v5/market/tickers?category=linear&symbol=BTCUSDT"), "/0/singleOpenInterest") == "1190.01");
  CHECK(text_at(b.list("/v5/market/tickers?category=linear&symbol=BTCUSDT"), "/0/openInterest") == "2380.02");
}

TEST_CASE("the books have entry price, profit, fees and funding of linear, inverse and spot") {
  bench b;
  const auto trade = [&b](const char* group, const char* symbol, const char* bought, const char* sold) {
    b.fill(b.place("", {{"category", group}, {"symbol", symbol}, {"qty", bought}}));
    b.fill(b.place("", {{"category", group}, {"symbol", symbol}, {"qty", sold}, {"side", "Sell"}, {"price", "62500"}}));
  };
  trade("linear", "BTCUSDT", "0.03", "0.01");
  trade("inverse", "BTCUSD", "4000", "1000");
  trade("spot", "BTCUSDT", "0.03", "0.01");
  b.fault("funding");
  const auto row = [&b](const char* name) {
    texts all;
    for (const char* member : {"size", "entry_price", "realized_profit", "open_profit", "fees", "funding"})
      all.push_back(b.booked(name, member));
    return all;
  };
  CHECK(row("BTCUSDT") == texts{"0.02", "50000", "125", "200", "0.425", "-0.12"});
  CHECK(row("BTCUSD") == texts{"3000", "50000", "0.004", "0.01", "0.0000192", "-0.000005"});
  CHECK(row("spot/BTCUSDT") == texts{"0.02", "50000", "125", "200", "2.125", "0"});
}

TEST_CASE("klines are listed newest first, and the stream confirms each") {
  bench b;
  peer& market = b.open("/v5/public/linear");
  b.subscribe(market, boost::json::array(1, "kline.1.BTCUSDT"));
  b.move_price("BTCUSDT", "59000");
  b.exchange.pass(62s);
  CHECK(column(market.rows("kline.1.BTCUSDT"), "/confirm") == texts{"false", "true"});
  b.move_price("BTCUSDT", "58000");
  const std::string klines = "/v5/market/kline?category=linear&symbol=BTCUSDT&interval=";
  CHECK(column(b.list(klines + "1"), "/4") == texts{"58000", "59000"});
  CHECK(column(b.list(klines + "1&limit=1"), "/4") == texts{"58000"});
  CHECK(column(b.list(klines + "5"), "/5") == texts{"0.002"});
  CHECK(code_of(b.get(klines + "7")) == 10001);
}

} // namespace cafnode::sim::bybit::test
