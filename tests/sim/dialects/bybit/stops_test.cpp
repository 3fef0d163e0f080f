#include "tests/sim/dialects/bybit/bybit_bench.hpp"

namespace cafnode::sim::bybit::test {
namespace {

object stop_terms(object args = {}) {
  args.insert({{"side", "Sell"},
               {"orderType", "Market"},
               {"qty", "0.02"},
               {"reduceOnly", true},
               {"triggerPrice", "59000"},
               {"triggerDirection", 2},
               {"triggerBy", "MarkPrice"}});
  return args;
}

} // namespace

TEST_CASE("a stop keeps its id when it fires, and is cut to the position") {
  bench b;
  b.fill(b.place("in"));
  b.stream->frames.clear();
  const std::string id = b.place("s", stop_terms());
  CHECK(code_of(b.amend({{"orderId", id}, {"triggerPrice", "58000"}})) == 0);
  CHECK(code_of(b.amend({{"orderId", id}, {"triggerPrice", "61000"}})) == 110093);
  b.move_price("BTCUSDT", "58500");
  CHECK(column(b.list(realtime + "&orderFilter=StopOrder"), "/triggerPrice") == texts{"58000.0"});
  CHECK(b.list(realtime + "&orderFilter=Order").as_array().empty());
  b.move_price("BTCUSDT", "58000");
  CHECK(b.statuses() == texts{"Untriggered", "Untriggered", "Triggered", "Filled"});
  CHECK(column(b.stream->rows("execution"), "/orderId") == texts{id});
  CHECK(b.audited("stop_fired", "fired_order_id") == texts{id});
  CHECK(b.audited("order_filled", "stop_id").back() == id);
  CHECK(b.booked("BTCUSDT", "size") == "0");
  CHECK(code_of(b.cancel("s")) == 110001);
}

TEST_CASE("stops are refused with Bybit's codes, and fail without a position") {
  bench b{{{"stops_max", 1}}};
  CHECK(code_of(b.create(stop_terms({{"triggerDirection", 1}}))) == 110092);
  b.place("s", stop_terms());
  CHECK(code_of(b.create(stop_terms())) == 110009);
  b.move_price("BTCUSDT", "58000");
  CHECK(text_at(b.stream->rows("order"), "/1/cancelType") == "CancelByReduceOnly");
  CHECK(b.audited("stop_failed", "reason") == texts{"nothing_to_reduce"});
}

TEST_CASE("cancel-all takes stops unless its filter says Order") {
  bench b;
  b.place("a");
  b.place("s", stop_terms());
  b.post("/v5/order/cancel-all", {{"category", "linear"}, {"symbol", "BTCUSDT"}, {"orderFilter", "Order"}});
  CHECK(column(b.list(realtime), "/orderLinkId") == texts{"s"});
  b.post("/v5/order/cancel-all", {{"category", "linear"}, {"symbol", "BTCUSDT"}});
  CHECK(b.statuses().back() == "Deactivated");
}

TEST_CASE("a setting says whether DCP takes stops") {
  for (const bool takes : {false, true}) {
    bench b{{{"dcp_accounts", "all"}, {"dcp_takes_stops", takes}}};
    b.subscribe(*b.stream, boost::json::array(1, "dcp.future"));
    b.place("s", stop_terms());
    b.exchange.pass(11s);
    CHECK(b.audited("cancelled_on_disconnect") == 1);
    CHECK(b.audited("stop_cancelled") == (takes ? 1U : 0U));
  }
}

} // namespace cafnode::sim::bybit::test
