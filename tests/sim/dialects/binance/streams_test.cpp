#include "tests/sim/dialects/binance/binance_bench.hpp"

#include <map>

namespace cafnode::sim::binance::test {

namespace {

using book_copy = std::map<std::string, std::string>; // by side and price

void apply_levels(book_copy& book, const json& bids, const json& asks) {
  for (const json* levels : {&bids, &asks})
    for (const json& each : levels->as_array()) {
      const std::string key = (levels == &bids ? "b" : "a") + text_at(each, "/0");
      if (text_at(each, "/1") == "0.000")
        book.erase(key);
      else
        book[key] = text_at(each, "/1");
    }
}

book_copy copy_of(const json& snapshot) {
  book_copy book;
  apply_levels(book, snapshot.at("bids"), snapshot.at("asks"));
  return book;
}

json stream_request(std::string_view method, boost::json::array params) {
  return object{{"method", method}, {"params", std::move(params)}, {"id", 1}};
}

} // namespace

TEST_CASE("an account has one listen key, which each of its sockets hears and no log shows") {
  bench b;
  CHECK(text_at(b.send("userDataStream.start"), "/result/listenKey") == b.listen_key);
  peer& in_path = b.open("/private/ws/" + b.listen_key);
  peer& combined = b.open("/private/stream?streams=");
  b.ask(combined, stream_request("SUBSCRIBE", {b.listen_key}));
  peer& filtered = b.open("/private/ws?listenKey=" + b.listen_key + "&events=ACCOUNT_UPDATE");
  peer& wrong_class = b.open("/public/ws/" + b.listen_key);
  b.fill(b.rest("a"));
  CHECK(in_path.frames == b.stream->frames);
  CHECK(text_at(combined.frames.at(1), "/data/o/c") == "a");
  CHECK(filtered.frames.size() == 1);
  CHECK(wrong_class.frames.empty());
  CHECK(b.exchange.audit().find(b.listen_key) == std::string::npos);
  b.over_rest("DELETE", "/v1/listenKey");
  CHECK((b.stream->has_ended && in_path.has_ended && combined.has_ended));
}

TEST_CASE("a listen key that is not renewed expires, and its socket stays open and silent") {
  bench b{{{"listen_key_life_ms", 10'000}}};
  b.exchange.pass(9s);
  CHECK(code_of(b.over_rest("PUT", "/v1/listenKey")) == 0);
  b.exchange.pass(9s);
  CHECK(b.stream->frames.empty());
  b.exchange.pass(2s);
  CHECK(code_of(b.over_rest("PUT", "/v1/listenKey")) == -1125);
  const std::string fresh = text_at(b.over_rest("POST", "/v1/listenKey"), "/listenKey");
  CHECK(fresh != b.listen_key);
  peer& late = b.open("/private/ws?listenKey=" + b.listen_key);
  b.rest("a");
  CHECK(b.stream->frames.size() == 1);
  CHECK(column(b.stream->frames_of("listenKeyExpired"), "/listenKey") == texts{b.listen_key});
  CHECK_FALSE((b.stream->has_ended || late.has_ended));
  CHECK(late.frames.empty());
  b.fault("expire_tokens");
  b.control("/settings", {{"refuses_unknown_listen_key", true}});
  CHECK(b.open("/private/ws?listenKey=" + fresh).status == 400);
}

TEST_CASE("each socket ends at its age, and its orders stay") {
  bench b{{{"socket_life_ms", 10'000}}};
  b.rest("a");
  b.exchange.pass(9s);
  CHECK_FALSE(b.trade->has_ended);
  b.exchange.pass(1s);
  CHECK((b.trade->has_ended && b.stream->has_ended));
  CHECK(b.get("/v1/openOrders").as_array().size() == 1);
}

TEST_CASE("a snapshot and the diffs that follow it give the book") {
  bench b{{}, 30};
  peer& socket = b.open("/public/ws/btcusdt@depth@500ms");
  b.exchange.pass(1s);
  b.rest("brief"); // in the snapshot, and gone before the next diff
  const json first = b.get("/v1/depth", "symbol=BTCUSDT");
  b.cancel("brief");
  b.exchange.pass(5s);
  book_copy book = copy_of(first);
  REQUIRE(book.contains("b50000.0"));
  std::int64_t last = 0;
  for (const json& each : socket.frames) {
    if (each.at("u").as_int64() < first.at("lastUpdateId").as_int64())
      continue;
    CHECK((last == 0 ? each.at("U").as_int64() <= first.at("lastUpdateId").as_int64() : each.at("pu") == last));
    last = each.at("u").as_int64();
    apply_levels(book, each.at("b"), each.at("a"));
  }
  CHECK_FALSE(book.contains("b50000.0"));
  CHECK(book.size() > 30);

  bench still;
  peer& quiet = still.open("/public/ws/btcusdt@depth@100ms");
  still.rest("a");
  still.rest("b", {{"price", "50001"}});
  still.modify("a", {{"price", "49999"}});
  still.exchange.pass(1s);
  book.clear();
  for (const json& each : quiet.frames)
    apply_levels(book, each.at("b"), each.at("a"));
  CHECK(book == copy_of(still.get("/v1/depth", "symbol=BTCUSDT")));
}

TEST_CASE("the fault gap breaks the chain of pu and u") {
  bench b{{}, 100};
  peer& socket = b.open("/public/ws/btcusdt@depth@100ms");
  b.exchange.pass(1s);
  b.fault("gap", {}, 1);
  b.exchange.pass(1s);
  int breaks = 0;
  for (std::size_t i = 1; i < socket.frames.size(); ++i)
    breaks += socket.frames[i].at("pu") == socket.frames[i - 1].at("u") ? 0 : 1;
  CHECK(breaks == 1);
}

TEST_CASE("each address serves its own class of streams, and is silent about the others") {
  bench b{{}, 100};
  const std::string all = "/btcusdt@bookTicker/btcusdt@aggTrade/btcusdt@markPrice@1s/btcusdt@ticker/nosuch@depth";
  const auto types_on = [&b, &all](const std::string& root) {
    peer& socket = b.open(root + all);
    b.exchange.pass(5s);
    texts types;
    for (const std::string type : {"bookTicker", "aggTrade", "markPriceUpdate", "24hrTicker"})
      if (!socket.frames_of(type).as_array().empty())
        types.push_back(type);
    return types;
  };
  CHECK(types_on("/public/ws") == texts{"bookTicker"});
  CHECK(types_on("/ws") == texts{"bookTicker"});
  CHECK(types_on("/market/ws") == texts{"aggTrade", "markPriceUpdate", "24hrTicker"});
  CHECK(b.open("/public/other").status == 404);
}

TEST_CASE("a stream socket takes its requests, within bounds") {
  bench b;
  peer& socket = b.open("/public/stream");
  CHECK(text_at(b.ask(socket, stream_request("SUBSCRIBE", {"btcusdt@bookTicker"})), "/result") == "null");
  CHECK(text_at(b.ask(socket, stream_request("LIST_SUBSCRIPTIONS", {})), "/result/0") == "btcusdt@bookTicker");
  CHECK(text_at(b.ask(socket, stream_request("GET_PROPERTY", {"combined"})), "/result") == "true");
  b.rest("a");
  CHECK(text_at(socket.frames.back(), "/data/b") == "50000.0");
  b.ask(socket, stream_request("SET_PROPERTY", {"combined", false}));
  b.rest("b", {{"price", "50001"}});
  CHECK(text_at(socket.frames.back(), "/b") == "50001.0");
  b.ask(socket, stream_request("UNSUBSCRIBE", {"btcusdt@bookTicker"}));
  b.cancel("b");
  CHECK(text_at(socket.frames.back(), "/id") == "1");
  CHECK(code_of(b.ask(socket, json("{"))) == 3);
  CHECK(code_of(b.ask(socket, stream_request("SUBSCRIBE", boost::json::array(1'025, "a")))) == 2);
  b.pause = 10ms;
  for (int i = 0; i < 11 && !socket.has_ended; ++i)
    b.ask(socket, stream_request("LIST_SUBSCRIPTIONS", {}));
  CHECK(socket.close_code == 1008);
}

} // namespace cafnode::sim::binance::test
