#include "tests/sim/dialects/okx/okx_bench.hpp"

namespace cafnode::sim::okx::test {

TEST_CASE("margin follows the leverage, and funding is among the bills") {
  bench b;
  b.fill(b.place("in"));
  b.set_balance("USDT", "100");
  const auto set = [&b](const char* value) {
    return code_of(
        b.post("account/set-leverage", object{{"instId", "BTC-USDT-SWAP"}, {"mgnMode", "cross"}, {"lever", value}}));
  };
  CHECK(set("5") == 0);
  CHECK(set("1") == 59108);
  CHECK(set("101") == 59102);
  CHECK(column(b.list("account/positions"), "/imr") == texts{"120"});
  CHECK(column(b.list("account/positions"), "/liqPx") == texts{"40160.6"});
  CHECK(text_at(b.list("account/balance?ccy=USDT"), "/0/details/0/mmr") == "2.4");
  b.control("/market", {{"action", "price"}, {"instrument", "BTC-USDT-SWAP"}, {"funding_rate", "-0.001"}});
  b.fault("funding");
  CHECK(column(b.list("public/funding-rate?instId=BTC-USDT-SWAP"), "/fundingRate") == texts{"-0.001"});
  CHECK(column(b.list("account/bills?type=8"), "/balChg") == texts{"0.6"});
  CHECK(column(b.list("public/open-interest?instId=BTC-USDT-SWAP"), "/oi") == texts{"1000001"});
}

TEST_CASE("candles are listed newest first, and come on the business socket") {
  bench b{{{"idle_cut_ms", 100'000}}};
  peer& business = b.open("/ws/v5/business");
  b.subscribe(business, {{"channel", "candle1m"}, {"instId", "BTC-USDT-SWAP"}});
  b.move_price("BTC-USDT-SWAP", "59000");
  b.exchange.pass(62s);
  CHECK(column(business.rows("candle1m"), "/8") == texts{"0", "1"});
  b.move_price("BTC-USDT-SWAP", "58000");
  const json all = b.list("market/candles?instId=BTC-USDT-SWAP");
  CHECK(column(all, "/4") == texts{"58000", "59000"});
  CHECK(column(b.list("market/candles?instId=BTC-USDT-SWAP&after=" + text_at(all, "/0/0")), "/4") == texts{"59000"});
}

} // namespace cafnode::sim::okx::test
