#include "tests/sim/dialects/binance/binance_bench.hpp"

namespace cafnode::sim::binance::test {
namespace {

json place_stop(bench& b, object args = {}) {
  args.insert({{"algoType", "CONDITIONAL"},
               {"symbol", "BTCUSDT"},
               {"side", "SELL"},
               {"type", "STOP_MARKET"},
               {"quantity", "0.02"},
               {"reduceOnly", "true"},
               {"triggerPrice", "59000"},
               {"workingType", "MARK_PRICE"},
               {"clientAlgoId", "s"}});
  return b.send("algoOrder.place", args);
}

texts algo_statuses(const bench& b) {
  return column(b.stream->frames_of("ALGO_UPDATE"), "/o/X");
}

} // namespace

TEST_CASE("an algo order lives apart, and makes a plain order with its label") {
  bench b;
  b.fill(b.rest("in"));
  const std::string id = text_at(place_stop(b, {{"type", "STOP"}, {"price", "59500"}}), "/result/algoId");
  CHECK(code_of(b.look_up("s")) == -2013);
  CHECK(code_of(b.cancel("s")) == -2011);
  CHECK(column(b.get("/v1/openAlgoOrders"), "/algoId") == texts{id});
  b.move_price("BTCUSDT", "59000");
  CHECK(code_of(b.send("algoOrder.cancel", {{"algoId", id}})) == -2011);
  const std::string made = text_at(b.get("/v1/algoOrder", "algoId=" + id), "/actualOrderId");
  CHECK(text_at(b.look_up("s"), "/result/orderId") == made);
  b.fill(made);
  CHECK(algo_statuses(b) == texts{"NEW", "TRIGGERING", "TRIGGERED", "FINISHED"});
  CHECK(b.updates("z").back() == "0.01");
  CHECK(column(b.get("/v1/allAlgoOrders", "symbol=BTCUSDT"), "/actualPrice") == texts{"59500.0"});
}

TEST_CASE("algo orders are refused with Binance's codes, and fail without a position") {
  bench b{{{"stops_max", 2}}};
  CHECK(code_of(place_stop(b, {{"type", "TAKE_PROFIT_MARKET"}})) == -2021);
  CHECK(code_of(place_stop(b)) == 0);
  CHECK(code_of(place_stop(b)) == -4116);
  CHECK(code_of(place_stop(b, {{"clientAlgoId", "t"}})) == 0);
  CHECK(code_of(place_stop(b, {{"clientAlgoId", "u"}})) == -4045);
  b.send("algoOrder.cancel", {{"clientAlgoId", "t"}});
  b.move_price("BTCUSDT", "58000");
  CHECK(algo_statuses(b) == texts{"NEW", "NEW", "CANCELED", "REJECTED"});
}

TEST_CASE("each mass cancel takes its own kind") {
  bench b;
  place_stop(b);
  b.over_rest("DELETE", "/v1/allOpenOrders", "symbol=BTCUSDT");
  CHECK(b.audited("stop_cancelled") == 0);
  b.rest("a");
  b.over_rest("DELETE", "/v1/algoOpenOrders", "symbol=BTCUSDT");
  CHECK(b.audited("stop_cancelled") == 1);
  CHECK(b.audited("order_cancelled", "waiting") == texts{"true"});
}

TEST_CASE("settings say whether the countdown takes an algo order, and whether a late one lapses") {
  for (const bool is_on : {false, true}) {
    bench b{{{"countdown_takes_stops", is_on}, {"engine_checks_stop_window", is_on}}};
    place_stop(b);
    b.over_rest("POST", "/v1/countdownCancelAll", "symbol=BTCUSDT&countdownTime=10");
    b.fault("hold_orders", {{"ms", 2'000}});
    place_stop(b, {{"clientAlgoId", "t"}});
    b.exchange.pass(3s);
    CHECK(algo_statuses(b) == texts{"NEW", is_on ? "CANCELED" : "NEW"});
  }
}

} // namespace cafnode::sim::binance::test
