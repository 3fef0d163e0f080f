#include "sim/host/signature.hpp"
#include "tests/sim/dialects/okx/okx_bench.hpp"

#include <algorithm>
#include <map>

namespace cafnode::sim::okx::test {

namespace {

const object btc_book{{"channel", "books"}, {"instId", "BTC-USDT-SWAP"}};
const object all_orders{{"channel", "orders"}, {"instType", "ANY"}};

std::size_t gaps_in(const peer& socket) {
  const texts previous = column(socket.rows("books"), "/prevSeqId");
  const texts own = column(socket.rows("books"), "/seqId");
  std::size_t gaps = 0;
  for (std::size_t i = 1; i < own.size(); ++i)
    gaps += previous[i] == own[i - 1] ? 0U : 1U;
  return gaps;
}

/// Sizes by price, of one side.
std::map<std::string, std::string> levels_of(const json& books, std::string_view side_name) {
  std::map<std::string, std::string> levels;
  for (const json& book : books.as_array())
    for (const json& level : book.at(side_name).as_array())
      levels[text_at(level, "/0")] = text_at(level, "/1");
  std::erase_if(levels, [](const auto& each) { return each.second == "0"; });
  return levels;
}

} // namespace

TEST_CASE("a signature is HMAC-SHA256 in base64") { // RFC 4231, case 2
  CHECK(hmac_sha256_base64("Jefe", "what do ya want for nothing?") == "W9zBRr9gdU5qBCQmCJV1x1oAPwidJzmDnexYuWTsOEM=");
}

TEST_CASE("a failed login says why, and ends the socket") {
  bench b;
  peer& socket = b.open("/ws/v5/private");
  CHECK(code_of(b.subscribe(socket, all_orders)) == 60011);
  CHECK(code_of(b.ask(socket, b.order_request("order", {}))) == 60011);
  CHECK(code_of(b.ask(socket, b.login_request("wrong"))) == 60007);
  CHECK(code_of(b.ask(socket, b.login_request("sim-secret", "wrong"))) == 60024);
  CHECK(code_of(b.ask(socket, b.login_request("sim-secret", "sim-passphrase", 31))) == 60006);
  b.exchange.pass(1s);
  CHECK(socket.close_code == 4001);
  CHECK(code_of(b.ask(*b.socket, b.login_request())) == 0);
}

TEST_CASE("bad requests are answered, and the socket stays") {
  bench b;
  for (const char* text : {"{", "[]", R"({"op":7})"})
    CHECK(code_of(b.ask(*b.socket, text)) == 60012);
  CHECK(code_of(b.ask(*b.socket, R"({"op":"a\"b"})")) == 60019);
  CHECK(code_of(b.ask(*b.socket, R"({"op":"order","id":"a-b"})")) == 60033);
  CHECK(code_of(b.ask(*b.socket, R"({"op":"order","id":"1","args":[7]})")) == 60013);
  CHECK(code_of(b.subscribe(*b.socket, {{"channel", "orders"}})) == 60018);
  CHECK(code_of(b.subscribe(*b.socket, btc_book)) == 60008);
  CHECK(code_of(b.subscribe(b.open("/ws/v5/public"), {{"channel", "books"}, {"instId", "NO"}})) == 60018);
  CHECK(b.open("/ws/v5/other").status == 404);
  CHECK(b.ask(*b.socket, "ping") == "pong");
}

TEST_CASE("a socket that hears nothing for 30 s is closed, which cancels nothing") {
  bench b;
  b.place("a");
  b.exchange.pass(29s);
  CHECK(b.ask(*b.socket, "ping") == "pong");
  b.exchange.pass(29s);
  CHECK(!b.socket->has_ended);
  b.exchange.pass(2s);
  CHECK(b.socket->close_code == 4004);
  CHECK(b.open_labels() == texts{"a"});
}

TEST_CASE("after notice 64008 a socket works until its end, and new ones are spared") {
  for (const char* fault : {"announce_close", "maintenance"}) {
    bench b{{{"notice_ms", 5'000}}};
    b.fault(fault, {{"how", "restart"}});
    const peer& fresh = b.log_in();
    CHECK(code_of(b.socket->frames.back()) == 64008);
    b.place("a");
    b.exchange.pass(5s);
    CHECK(b.socket->has_ended);
    CHECK(!fresh.has_ended);
  }
}

TEST_CASE("dials, requests and the sockets of a channel are limited") {
  bench b{{{"channel_connections_max", 1}, {"socket_requests_max", 3}, {"address_dials_max", 2}}};
  peer& second = b.log_in();
  CHECK(b.open("/ws/v5/public").status == 429);
  CHECK(text_at(b.subscribe(second, all_orders), "/event") == "subscribe");
  CHECK(text_at(second.frames.back(), "/event") == "channel-conn-count-error");
  b.place("a");
  CHECK(second.rows("orders").as_array().empty());
  CHECK(code_of(b.subscribe(*b.socket, all_orders)) == 60014);
}

TEST_CASE("a subscription hears only its kind of instrument") {
  bench b;
  peer& spot = b.log_in();
  b.subscribe(spot, {{"channel", "orders"}, {"instType", "SPOT"}});
  b.place("a");
  b.place("b", {{"instIdCode", 3}, {"tdMode", "cash"}});
  CHECK(column(spot.rows("orders"), "/clOrdId") == texts{"b"});
}

TEST_CASE("the updates of a book are a chain, and add up to what a later subscriber is given") {
  bench b{{}, 100};
  peer& socket = b.open("/ws/v5/public");
  b.subscribe(socket, btc_book);
  b.exchange.pass(5s);
  peer& later = b.open("/ws/v5/public");
  b.subscribe(later, btc_book);
  CHECK(socket.rows("books").as_array().size() > 20);
  CHECK(gaps_in(socket) == 0);
  for (const char* name : {"bids", "asks"})
    CHECK((levels_of(socket.rows("books"), name) == levels_of(later.rows("books"), name)));
  b.fault("gap", {{"how", "restart"}}, 1);
  b.exchange.pass(1s);
  CHECK(std::stoi(column(socket.rows("books"), "/seqId").back()) < 10'000);
  CHECK(gaps_in(socket) == 0);
  b.fault("gap", {}, 1);
  b.exchange.pass(1s);
  CHECK(gaps_in(socket) == 1);
}

TEST_CASE("a muted channel sends nothing until it is subscribed anew, while the others go on") {
  bench b{{}, 100};
  peer& socket = b.open("/ws/v5/public");
  b.subscribe(socket, btc_book);
  b.subscribe(socket, {{"channel", "tickers"}, {"instId", "BTC-USDT-SWAP"}});
  b.fault("mute_channel", {{"channel", "book"}, {"until", "subscribe"}});
  b.exchange.pass(10ms);
  const auto count = [&socket](std::string_view channel) { return socket.rows(channel).as_array().size(); };
  const auto books = count("books"), tickers = count("tickers");
  b.exchange.pass(3s);
  CHECK((count("books") == books && count("tickers") > tickers));
  b.ask(socket, object{{"op", "unsubscribe"}, {"args", boost::json::array{btc_book}}});
  b.subscribe(socket, btc_book);
  b.exchange.pass(3s);
  CHECK(count("books") > books + 1);
}

TEST_CASE("a lagging channel is late, and loses nothing") {
  bench b{{}, 100};
  peer& socket = b.open("/ws/v5/public");
  b.subscribe(socket, btc_book);
  b.fault("lag_channel", {{"channel", "book"}, {"ms", 2'000}});
  b.exchange.pass(6s);
  const auto age_ms = b.now_ms() - std::stoll(column(socket.rows("books"), "/ts").back());
  CHECK((age_ms >= 2'000 && age_ms < 3'000));
  CHECK(gaps_in(socket) == 0);
}

TEST_CASE("a crossed book has one bid above every ask, within its chain") {
  bench b{{}, 100};
  peer& socket = b.open("/ws/v5/public");
  b.subscribe(socket, btc_book);
  b.fault("cross_book", {}, 1);
  b.exchange.pass(2s);
  CHECK(std::ranges::count(column(socket.rows("books"), "/bids/0/0"), "10000000") == 1);
  CHECK(gaps_in(socket) == 0);
}

TEST_CASE("a bad mark price is frozen, dated ahead, or zero") {
  bench b{{}, 100};
  peer& socket = b.open("/ws/v5/public");
  b.subscribe(socket, {{"channel", "mark-price"}, {"instId", "BTC-USDT-SWAP"}});
  const auto last_under = [&b, &socket](std::string_view how, std::string_view pointer) {
    b.fault("bad_mark", {{"how", how}});
    b.exchange.pass(5s);
    return column(socket.rows("mark-price"), pointer).back();
  };
  const auto began_ms = b.now_ms();
  SUBCASE("frozen") {
    CHECK(std::abs(std::stoll(last_under("frozen", "/ts")) - began_ms) <= 2);
  }
  SUBCASE("future") {
    CHECK(std::stoll(last_under("future", "/ts")) > began_ms + 30'000);
  }
  SUBCASE("zero") {
    CHECK(last_under("zero", "/markPx") == "0");
  }
}

TEST_CASE("a still book is sent an empty update whose seqId stays") {
  bench b{{{"book_idle_ms", 1'000}}};
  peer& socket = b.open("/ws/v5/public");
  b.subscribe(socket, btc_book);
  b.exchange.pass(1s);
  const json books = socket.rows("books");
  CHECK(column(books, "/prevSeqId") == texts{"-1", text_at(books, "/0/seqId")});
  CHECK(text_at(books, "/1/seqId") == text_at(books, "/0/seqId"));
}

TEST_CASE("every public channel has data") {
  bench b{{}, 100};
  peer& socket = b.open("/ws/v5/public");
  for (const std::string name :
       {"books5", "bbo-tbt", "trades", "tickers", "mark-price", "funding-rate", "index-tickers"}) {
    b.subscribe(socket, {{"channel", name}, {"instId", name == "index-tickers" ? "BTC-USDT" : "BTC-USDT-SWAP"}});
    b.exchange.pass(2s);
    CHECK_MESSAGE(text_at(socket.rows(name), "/0/ts") != "absent", name);
  }
}

} // namespace cafnode::sim::okx::test
