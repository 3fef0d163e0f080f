#include "tests/sim/dialects/binance/binance_bench.hpp"

namespace cafnode::sim::binance::test {

TEST_CASE("margin follows the leverage, and funding is income") {
  bench b;
  b.fill(b.rest("in"));
  b.set_balance("USDT", "100");
  const auto set = [&b](const std::string& value) {
    return code_of(b.over_rest("POST", "/v1/leverage", "symbol=BTCUSDT&leverage=" + value));
  };
  CHECK(set("5") == 0);
  CHECK(set("1") == -2028);
  CHECK(set("126") == -4028);
  CHECK(text_at(b.get("/v1/symbolConfig"), "/0/leverage") == "5");
  CHECK(text_at(b.get("/v3/account"), "/totalInitialMargin") == "120");
  CHECK(column(b.get("/v3/positionRisk"), "/liquidationPrice") == texts{"40160.6"});
  b.fault("funding");
  CHECK(column(b.get("/v1/income", "incomeType=FUNDING_FEE"), "/income") == texts{"-0.06000000"});
  CHECK(column(b.get("/v1/income"), "/incomeType") == texts{"COMMISSION", "FUNDING_FEE"});
  CHECK(text_at(b.get("/v1/openInterest", "symbol=BTCUSDT"), "/openInterest") == "1000.010");
}

TEST_CASE("klines are listed oldest first, and the stream closes each") {
  bench b;
  const peer& market = b.open("/market/ws/btcusdt@kline_1m");
  b.move_price("BTCUSDT", "59000");
  b.exchange.pass(62s);
  CHECK(column(market.frames_of("kline"), "/k/x") == texts{"false", "true"});
  b.move_price("BTCUSDT", "58000");
  CHECK(column(b.get("/v1/klines", "symbol=BTCUSDT&interval=1m"), "/4") == texts{"59000", "58000"});
  CHECK(code_of(b.get("/v1/klines", "symbol=BTCUSDT&interval=7m")) == -1120);
}

} // namespace cafnode::sim::binance::test
