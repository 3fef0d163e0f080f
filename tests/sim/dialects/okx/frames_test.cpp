#include "tests/sim/dialects/okx/okx_bench.hpp"

#include <map>

namespace cafnode::sim::okx::test {

TEST_CASE("answers and events have the keys and types of real frames" * doctest::test_suite("frames") *
          doctest::skip()) {
  bench b;
  const json taken = b.create({{"clOrdId", "a"}});
  const json amended = b.amend({{"clOrdId", "a"}, {"newSz", "2"}});
  b.fill(text_at(taken, "/data/0/ordId"), "1");
  std::map<std::string, json> ours{{"login.json", b.socket->frames.at(0)},
                                   {"conn_count.json", b.socket->frames.at(2)},
                                   {"login_error.json", b.ask(b.open("/ws/v5/private"), b.login_request("wrong"))},
                                   {"order_ack.json", taken},
                                   {"amend_ack.json", amended},
                                   {"error_amend.json", b.amend({{"clOrdId", "a"}, {"newSz", "900000"}})},
                                   {"error_format.json", b.ask(*b.socket, R"({"id":"1","op":"order"})")},
                                   {"rest_open_orders.json", b.get("trade/orders-pending")},
                                   {"rest_fills.json", b.get("trade/fills")},
                                   {"rest_cancel_all_after.json", b.arm("60", "")}};
  peer& narrow = b.log_in();
  b.subscribe(narrow, {{"channel", "orders"}, {"instType", "SWAP"}, {"instId", "BTC-USDT-SWAP"}});
  b.subscribe(narrow, {{"channel", "positions"}, {"instType", "SWAP"}});
  b.fill(text_at(taken, "/data/0/ordId"));
  ours["order_update_with_fill.json"] = narrow.frames_of("orders").at(0);
  b.fault("announce_close");
  b.exchange.pass(b.pause);
  ours["notice_64008.json"] = narrow.frames.back();
  for (const auto& each : ours)
    CHECK_MESSAGE(differences(real_frame("okx/" + each.first), each.second) == texts{}, each.first);
  // There are no conditional orders, and no announced changes of an instrument.
  CHECK(differences(real_frame("okx/position.json"), narrow.frames_of("positions").at(0)) ==
        texts{"empty /data/closeOrderAlgo"});
  CHECK(differences(real_frame("okx/rest_instruments.json"), b.get("public/instruments?instType=SPOT")) ==
        texts{"empty /data/upcChg"});
}

TEST_CASE("books have the keys and types of real frames" * doctest::test_suite("frames") * doctest::skip()) {
  bench b{{}, 100};
  peer& socket = b.open("/ws/v5/public");
  b.subscribe(socket, {{"channel", "books"}, {"instId", "BTC-USDT"}});
  b.exchange.pass(3s);
  const json frames = socket.frames_of("books");
  CHECK(differences(real_frame("okx/book_snapshot_delta.jsonl"), frames.at(0)) == texts{});
  const json update = real_frame("okx/book_snapshot_delta.jsonl", 1);
  CHECK(std::any_of(frames.as_array().begin() + 1, frames.as_array().end(),
                    [&update](const json& each) { return differences(update, each).empty(); }));
}

} // namespace cafnode::sim::okx::test
