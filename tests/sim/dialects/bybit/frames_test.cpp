#include "tests/sim/dialects/bybit/bybit_bench.hpp"

#include <map>

namespace cafnode::sim::bybit::test {

TEST_CASE("answers and events have the keys and types of real frames" * doctest::test_suite("frames") *
          doctest::skip()) {
  bench b{{{"dcp_accounts", "all"}}};
  object request = b.order_request("order.create", {});
  request["reqId"] = "1";
  const json taken = b.ask(*b.trade, request);
  b.fill(text_at(taken, "/data/orderId"), "0.001");
  const std::map<std::string, json> ours{
      {"trade_auth.json", b.trade->frames.at(0)},
      {"trade_pong.json", b.ask(*b.trade, object{{"op", "ping"}})},
      {"order_ack.json", taken},
      {"order_update.json", b.stream->frames_of("order").at(1)},
      {"position.json", b.stream->frames_of("position").at(0)},
      {"rest_open_orders.json", b.get(realtime)},
      {"rest_fills.json", b.get(executions)},
      {"rest_dcp_info.json", b.get("/v5/account/query-dcp-info")},
      {"rest_instruments.json", b.get("/v5/market/instruments-info?category=linear")}};
  for (const auto& each : ours)
    CHECK_MESSAGE(differences(real_frame("bybit/" + each.first), each.second) == texts{}, each.first);
  // Extra fees are local taxes.
  CHECK(differences(real_frame("bybit/fill.json"), b.stream->frames_of("execution").at(0)) ==
        texts{"empty /data/extraFees"});
}

TEST_CASE("books have the keys and types of real frames" * doctest::test_suite("frames") * doctest::skip()) {
  bench b{{}, 100};
  peer& socket = b.open("/v5/public/linear");
  b.subscribe(socket, {"orderbook.50.BTCPERP"});
  b.exchange.pass(3s);
  const json frames = socket.frames_of("orderbook.50.BTCPERP");
  const texts newer{"adds /cts"}; // documented, but younger than the recording
  CHECK(differences(real_frame("bybit/book_snapshot_delta.jsonl"), frames.at(0)) == newer);
  const json delta = real_frame("bybit/book_snapshot_delta.jsonl", 1);
  CHECK(std::any_of(frames.as_array().begin() + 1, frames.as_array().end(),
                    [&delta, &newer](const json& each) { return differences(delta, each) == newer; }));
}

} // namespace cafnode::sim::bybit::test
