#include "tests/sim/dialects/dialect_bench.hpp"

#include <boost/json/serialize.hpp>

namespace cafnode::sim::dialect_test {

namespace {

/// Deribit in virtual time, with a socket of sim-key that hears its orders. The default instrument is BTC-PERPETUAL.
struct deribit_bench : dialect_bench {
  explicit deribit_bench(object settings = {}, std::int64_t market_tick_ms = 0)
      : dialect_bench{"deribit", "/params/channel", std::move(settings), market_tick_ms} {
    send("public/auth",
         {{"grant_type", "client_credentials"}, {"client_id", "sim-key"}, {"client_secret", "sim-secret"}});
    send("private/subscribe", {{"channels", boost::json::array(1, "user.orders.any.any.raw")}});
  }

  static object request(std::string_view method, object params) {
    params.emplace("instrument_name", "BTC-PERPETUAL");
    return {{"jsonrpc", "2.0"}, {"id", 1}, {"method", method}, {"params", std::move(params)}};
  }

  json send(std::string_view method, object params = {}) { return ask(socket, request(method, std::move(params))); }

  json post(const std::string& method, object params) {
    http_call made;
    made.method = "POST";
    made.aim_at("/api/v2/" + method);
    made.body = boost::json::serialize(request(method, std::move(params)));
    made.headers = {{"authorization", "Basic c2ltLWtleTpzaW0tc2VjcmV0"}}; // sim-key:sim-secret
    return call(made);
  }

  void go_long() {
    fill(text_at(send("private/buy", {{"amount", 1'000}, {"price", 50'000}}), "/result/order/order_id"));
    socket.frames.clear();
  }

  [[nodiscard]] texts news(const std::string& name) const {
    return column(socket.frames_of("user.orders.any.any.raw"), "/params/data/" + name);
  }

  peer& socket = open("/ws/api/v2");
};

object stop_terms(object args = {}) {
  args.insert({{"type", "stop_market"},
               {"amount", 2'000},
               {"trigger", "mark_price"},
               {"trigger_price", 59'000},
               {"reduce_only", true},
               {"label", "s"}});
  return args;
}

double figure(const json& answer, const std::string& pointer) {
  return answer.at_pointer("/result/" + pointer).to_number<double>();
}

} // namespace

TEST_CASE("a stop makes a new order with its label, and the history pairs both ids") {
  deribit_bench b;
  b.go_long();
  const std::string id = text_at(b.post("private/sell", stop_terms()), "/result/order/order_id");
  b.post("private/edit", {{"order_id", id}, {"amount", 2'000}, {"trigger_price", 58'000}});
  b.move_price("BTC-PERPETUAL", "58500");
  CHECK(b.audited("stop_fired") == 0);
  b.move_price("BTC-PERPETUAL", "58000");
  REQUIRE(b.news("order_state") == texts{"untriggered", "untriggered", "triggered", "filled"});
  CHECK(b.news("trigger_order_id").back() == id);
  CHECK(b.news("label").back() == "s");
  const std::string made = b.news("order_id").back();
  CHECK(made != id);
  CHECK(b.audited("stop_fired", "fired_order_id") == texts{made});
  CHECK(b.audited("stop_edited", "trigger_price") == texts{"58000"});
  CHECK(text_at(b.send("private/get_trigger_order_history", {{"currency", "BTC"}}), "/result/entries/0/order_id") ==
        made);
  CHECK(text_at(b.send("private/cancel", {{"order_id", id}}), "/error/code") == "11044");
  CHECK(b.booked("BTC-PERPETUAL", "size") == "0");
}

TEST_CASE("a waiting stop has the fields and the audit lines of an order too") {
  deribit_bench b;
  const std::string id = text_at(b.post("private/sell", stop_terms()), "/result/order/order_id");
  b.post("private/edit", {{"order_id", id}, {"amount", 2'000}, {"trigger_price", 58'000}});
  CHECK(figure(b.post("private/cancel", {{"order_id", id}}), "filled_amount") == 0);
  for (const char* kind : {"order_placed", "order_edited", "order_cancelled"}) {
    CHECK(b.audited(kind, "order_id") == texts{id});
    CHECK(b.audited(kind, "waiting") == texts{"true"});
  }
  b.post("private/sell", stop_terms());
  b.move_price("BTC-PERPETUAL", "58000");
  CHECK(b.audited("order_cancelled", "reason") == texts{"user_request", "nothing_to_reduce"});
}

TEST_CASE("stops are refused with Deribit's codes, and fail without a position") {
  deribit_bench b{{{"stops_max", 1}}};
  const auto code = [&b](object args) {
    return text_at(b.send("private/sell", stop_terms(std::move(args))), "/error/code");
  };
  CHECK(code({{"trigger_price", 61'000}}) == "10034");
  CHECK(code({{"type", "take_market"}}) == "10035");
  CHECK(code({{"trigger_price", "59000.1"}}) == "10044");
  CHECK(code({}) == "absent");
  CHECK(code({}) == "11035");
  b.move_price("BTC-PERPETUAL", "58000");
  CHECK(b.news("order_state") == texts{"untriggered", "rejected:reduce_direction"});
}

TEST_CASE("cancel-on-disconnect takes the stops of its socket, and not those placed over HTTP") {
  deribit_bench b;
  b.send("private/enable_cancel_on_disconnect");
  b.send("private/sell", stop_terms());
  b.post("private/sell", stop_terms({{"label", "http"}}));
  b.socket.line->cut();
  b.exchange.pass(1s);
  CHECK(b.audited("stop_cancelled", "reason") == texts{"cancel_on_disconnect"});
  CHECK(column(b.try_control("/orders").body, "/label") == texts{"http"});
}

TEST_CASE("an inverse position has a liquidation price, and its funding is listed in pages") {
  deribit_bench b;
  b.go_long();
  b.set_balance("BTC", "0.005");
  CHECK(figure(b.send("private/get_position"), "estimated_liquidation_price") == doctest::Approx(40'400));
  b.move_price("BTC-PERPETUAL", "50000");
  b.fault("funding");
  b.move_price("BTC-PERPETUAL", "100000");
  b.fault("funding");
  object asked{{"currency", "BTC"}, {"count", 1}};
  for (const int millionths : {-1, -2}) {
    const json page = b.send("private/get_settlement_history_by_currency", asked);
    CHECK(figure(page, "settlements/0/funding") * 1e6 == doctest::Approx(millionths));
    asked["continuation"] = text_at(page, "/result/continuation");
  }
  CHECK(text_at(asked, "/continuation") == "none");
}

TEST_CASE("an option's volatility and greeks follow from its mark") {
  deribit_bench b;
  // At the money, a premium of 0.03 is 2 N(d1) - 1; 29 days and 8 hours are left.
  const json call = b.send("public/ticker", {{"instrument_name", "BTC-30JAN26-60000-C"}});
  const json put = b.send("public/ticker", {{"instrument_name", "BTC-30JAN26-60000-P"}});
  CHECK(figure(call, "mark_iv") == doctest::Approx(26.53));
  CHECK(figure(call, "greeks/delta") == doctest::Approx(0.515));
  CHECK(figure(put, "greeks/delta") == doctest::Approx(-0.485));
  CHECK(figure(call, "greeks/vega") == doctest::Approx(1'800 / 26.53).epsilon(0.01));
  CHECK(figure(call, "greeks/theta") == doctest::Approx(-900 / 29.33).epsilon(0.01));
}

TEST_CASE("an expired future is delivered at its mark, and is no longer listed") {
  deribit_bench b;
  const std::string future = "BTC-30JAN26";
  const auto buy = [&] {
    return b.send("private/buy", {{"instrument_name", future}, {"amount", 1'000}, {"price", 50'000}});
  };
  b.fill(text_at(buy(), "/result/order/order_id"));
  buy();
  const object expiry{{"action", "price"}, {"instrument", future}, {"price", 62'500}, {"expires_in_ms", 1'000}};
  REQUIRE(b.try_control("/market", expiry).status == 200);
  CHECK(b.booked(future, "size") == "1000");
  b.exchange.pass(2s);
  CHECK(b.booked(future, "size") == "0");
  CHECK(b.booked(future, "realized_profit") == "0.004");
  CHECK(b.news("order_state").back() == "cancelled");
  CHECK(buy().as_object().contains("error"));
  const auto history = b.send("private/get_settlement_history_by_currency",
                              {{"currency", "BTC"}, {"type", "delivery"}, {"instrument_name", nullptr}});
  CHECK(figure(history, "settlements/0/mark_price") == 62'500);
  CHECK(text_at(b.send("public/get_instruments", {{"expired", true}}), "/result/0/instrument_name") == future);
}

TEST_CASE("the control API fills resting orders partly, and refuses a bad count or amount") {
  deribit_bench b;
  b.send("private/buy", {{"amount", 1'000}, {"price", 50'000}});
  const auto fill = [&b](const json& count, const json& amount) {
    return b.try_control("/market", {{"action", "fill_partly"}, {"count", count}, {"amount", amount}});
  };
  CHECK(fill(0, 10).status == 400);
  CHECK(fill(10'001, 10).status == 400);
  CHECK(fill("1.5", 10).status == 400);
  CHECK(fill(1, 0).status == 400);
  CHECK(fill(3, 10).body.at("trade_ids").as_array().size() == 3);
  CHECK(b.booked("BTC-PERPETUAL", "size") == "30");
}

TEST_CASE("a price that was set holds until it is released, and a bad one is refused") {
  deribit_bench b{{}, 100};
  const auto status = [&b](object body) {
    body.insert({{"action", "price"}, {"instrument", "BTC-PERPETUAL"}});
    return b.try_control("/market", body).status;
  };
  CHECK(status({{"price", 0}}) == 400);
  CHECK(status({{"mark", "low"}}) == 400);
  CHECK(status({{"funding_rate", 2}}) == 400);
  CHECK(status({{"instrument", "NONE"}}) == 404);
  CHECK(status({{"price", 50'000}}) == 200);
  b.exchange.pass(1s);
  CHECK(figure(b.send("public/ticker"), "best_ask_price") < 50'010);
  CHECK(status({{"action", "release"}}) == 200);
  CHECK(figure(b.send("public/ticker"), "best_bid_price") > 59'000);
}

} // namespace cafnode::sim::dialect_test
