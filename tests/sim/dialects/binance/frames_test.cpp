#include "tests/sim/dialects/binance/binance_bench.hpp"

#include <algorithm>

namespace cafnode::sim::binance::test {

TEST_CASE("answers and events have the keys and types of real frames" * doctest::test_suite("frames") *
          doctest::skip()) {
  bench b{{{"answers_have_averages", true}}};
  const auto check_shape = [](const std::string& name, const json& ours, const texts& known = {}) {
    CHECK_MESSAGE(differences(real_frame("binance/" + name), ours) == known, name);
  };
  const json placed = b.place("a");
  check_shape("order_ack.json", placed);
  check_shape("error.json", b.place("b", {{"quantity", ""}}));
  b.fill(text_at(placed, "/result/orderId"), "0.001");
  check_shape("fill_lite.json", b.stream->frames_of("TRADE_LITE").at(0));
  check_shape("position.json", b.stream->frames_of("ACCOUNT_UPDATE").at(0));
  check_shape("rest_fills.json", b.get("/v1/userTrades", "symbol=BTCUSDT"));
  check_shape("rest_positions.json", b.get("/v3/positionRisk"));
  check_shape("rest_countdown.json", b.over_rest("POST", "/v1/countdownCancelAll", "symbol=BTCUSDT&countdownTime=0"));
  check_shape("rest_instruments.json", b.get("/v1/exchangeInfo"));
  check_shape("logon.json", b.log_on(), {"adds /rateLimits"}); // the example has switched them off

  // These examples are trailing stops, which have two more members. Some are older than three that all orders have.
  check_shape("order_update.json", b.stream->frames_of("ORDER_TRADE_UPDATE").at(1), {"lacks /o/AP", "lacks /o/cr"});
  check_shape("rest_open_orders.json", b.get("/v1/openOrders"), {"lacks /activatePrice", "lacks /priceRate"});
  check_shape("order_status.json", b.look_up("a"),
              {"lacks /result/activatePrice", "lacks /result/priceRate", "adds /result/priceMatch",
               "adds /result/selfTradePreventionMode", "adds /result/goodTillDate", "adds /rateLimits"});
  check_shape("cancel_ack.json", b.cancel("a"),
              {"lacks /result/activatePrice", "lacks /result/priceRate", "adds /result/avgPrice"});

  b.fault("expire_tokens");
  b.exchange.pass(1s);
  check_shape("listen_key_expired.json", b.stream->frames.back());
}

TEST_CASE("books have the keys and types of real frames" * doctest::test_suite("frames") * doctest::skip()) {
  bench b{{}, 100};
  peer& socket = b.open("/public/stream?streams=btcusdt@depth@100ms");
  b.exchange.pass(3s);
  CHECK(differences(real_frame("binance/rest_book_snapshot.json"), b.get("/v1/depth", "symbol=BTCUSDT")).empty());
  const json diff = real_frame("binance/book_deltas.jsonl");
  CHECK(std::ranges::any_of(socket.frames, [&diff](const json& each) { return differences(diff, each).empty(); }));
}

} // namespace cafnode::sim::binance::test
