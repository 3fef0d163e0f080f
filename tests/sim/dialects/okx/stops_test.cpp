#include "tests/sim/dialects/okx/okx_bench.hpp"

namespace cafnode::sim::okx::test {
namespace {

json place_stop(bench& b, object args = {}) {
  args.insert({{"instId", "BTC-USDT-SWAP"},
               {"tdMode", "cross"},
               {"side", "sell"},
               {"ordType", "conditional"},
               {"sz", "2"},
               {"reduceOnly", true},
               {"algoClOrdId", "s"},
               {"slTriggerPx", "59000"},
               {"slTriggerPxType", "mark"},
               {"slOrdPx", "-1"}});
  return b.post("trade/order-algo", args);
}

int cancel_stop(bench& b) {
  return code_of(
      b.post("trade/cancel-algos", boost::json::array(1, object{{"instId", "BTC-USDT-SWAP"}, {"algoClOrdId", "s"}})));
}

int move_stop(bench& b, std::string_view trigger) {
  return code_of(b.post("trade/amend-algos",
                        object{{"instId", "BTC-USDT-SWAP"}, {"algoClOrdId", "s"}, {"newSlTriggerPx", trigger}}));
}

json read_stop(bench& b) {
  return b.get("trade/order-algo?algoClOrdId=s");
}

} // namespace

TEST_CASE("an algo order has its news on the business socket, and makes an order without a clOrdId") {
  bench b;
  b.fill(b.place("in"));
  peer& business = b.open("/ws/v5/business");
  const object channel{{"channel", "orders-algo"}, {"instType", "ANY"}};
  CHECK(code_of(b.subscribe(*b.socket, channel)) == 60008);
  CHECK(code_of(b.subscribe(business, channel)) == 60011);
  b.ask(business, b.login_request());
  b.subscribe(business, channel);
  b.socket->frames.clear();
  const std::string id = text_at(place_stop(b), "/data/0/algoId");
  CHECK(move_stop(b, "58000") == 0);
  CHECK(move_stop(b, "61000") == 51304);
  CHECK(b.open_labels().empty());
  CHECK(column(b.list("trade/orders-algo-pending?ordType=conditional"), "/slTriggerPx") == texts{"58000"});
  b.move_price("BTC-USDT-SWAP", "58000");
  CHECK(column(business.rows("orders-algo"), "/state") == texts{"live", "live", "effective"});
  CHECK(b.updates("clOrdId") == texts{"", ""});
  CHECK(b.updates("algoClOrdId") == texts{"s", "s"});
  CHECK(b.updates("accFillSz") == texts{"0", "1"});
  CHECK(b.updates("ordId").back() != id);
  CHECK(text_at(read_stop(b), "/data/0/ordIdList/0") == b.updates("ordId").back());
  CHECK(b.audited("order_filled", "label").back() == "s");
  CHECK(column(b.list("trade/orders-algo-history?ordType=conditional&state=effective"), "/algoId") == texts{id});
  CHECK(cancel_stop(b) == 51416);
  CHECK(move_stop(b, "57000") == 51527);
}

TEST_CASE("algo orders are refused with OKX's codes, and fail without a position") {
  bench b{{{"stops_max", 1}}};
  CHECK(code_of(place_stop(b, {{"side", "buy"}, {"slTriggerPxType", "last"}})) == 51278);
  CHECK(code_of(place_stop(b, {{"ordType", "oco"}})) == 51000);
  CHECK(cancel_stop(b) == 51400);
  CHECK(code_of(place_stop(b)) == 0);
  CHECK(code_of(place_stop(b)) == 51065);
  CHECK(code_of(place_stop(b, {{"algoClOrdId", "t"}})) == 51261);
  b.move_price("BTC-USDT-SWAP", "58000");
  CHECK(text_at(read_stop(b), "/data/0/failCode") == "51169");
}

TEST_CASE("faults hit algo orders") {
  bench b;
  b.fault("execute_late", {{"ms", 1'000}}, 1);
  CHECK(place_stop(b).is_null());
  b.http = &b.connect();
  CHECK(code_of(read_stop(b)) == 51603);
  b.exchange.pass(1s);
  b.fault("unknown_outcome", {}, 1);
  CHECK(cancel_stop(b) == 50004);
  b.fault("query_lag", {{"ms", 200}}, 1);
  CHECK(text_at(read_stop(b), "/data/0/state") == "live");
  CHECK(text_at(read_stop(b), "/data/0/state") == "canceled");
}

TEST_CASE("a setting says whether the timer takes algo orders") {
  for (const bool takes : {false, true}) {
    bench b{{{"timer_takes_stops", takes}}};
    place_stop(b, {{"tag", "t"}});
    b.arm("10", "t");
    b.exchange.pass(11s);
    CHECK(text_at(read_stop(b), "/data/0/state") == (takes ? "canceled" : "live"));
  }
}

} // namespace cafnode::sim::okx::test
