#include "actors/venues/wire/exact_number.hpp"
#include "tests/actors/venues/bybit_rig.hpp"

#include <random>

namespace cafnode::test::bybit_rig {

namespace {

std::string book_frame(const std::string& type, int update, const std::string& depth = "50") {
  return object(
      {{"topic", "orderbook." + depth + ".X"},
       {"type", type},
       {"data", R"(={"s":"X","b":[["9","1"],["8","0"]],"a":[["10","2"]],"u":)" + std::to_string(update) + "}"}});
}

std::string ticker_frame(const std::string& type, fields values) {
  return object({{"topic", "tickers.X"}, {"type", type}, {"data", "=" + object({{"symbol", "X"}}, std::move(values))}});
}

} // namespace

TEST_CASE("bybit: a book is a chain, and a gap is repaired by subscribing anew") {
  rig one{watching({"orderbook.50.X"})};
  one.confirm(1);
  one.feed(0, book_frame("snapshot", 5));
  CHECK(one.take<book_changed>().snapshot);
  one.feed(0, book_frame("delta", 6));
  one.feed(0, book_frame("delta", 6));
  CHECK(one.take<book_changed>().previous_id == 5);
  CHECK(one.bids.at(1).change == level_change::removed);
  one.feed(0, book_frame("delta", 1));
  CHECK(one.take<book_changed>().snapshot);
  SUBCASE("one is missing") {
    one.feed(0, book_frame("delta", 3));
  }
  SUBCASE("one cannot be read") {
    one.feed(0, R"({"topic":"orderbook.50.X","data":{"b":[["x"]]}})");
  }
  SUBCASE("one is of an unknown type") {
    one.feed(0, book_frame("patch", 2));
  }
  one.feed(0, book_frame("delta", 4));
  CHECK(one.all<book_changed>().empty());
  one.take<book_gap>();
  one.confirm(2, "unsubscribe");
  CHECK(one.sent[0].back() == R"({"req_id":"3","op":"subscribe","args":["orderbook.50.X"]})");
  one.feed(0, book_frame("snapshot", 20));
  one.confirm(3);
  CHECK(one.take<book_changed>().change_id == 20);
  one.feed(0, book_frame("delta", 30));
  one.confirm(4, "unsubscribe");
  CHECK(one.sent[0].size() == 4); // the second repair waits
  one.pass(1s);
  CHECK(one.sent[0].size() == 5);
}

TEST_CASE("bybit: a book that breaks again and again is asked for ever more slowly") {
  rig one{watching({"orderbook.50.X"})};
  int request = 1;
  const auto expect_pause = [&one, &request](std::chrono::seconds pause) {
    one.confirm(request);
    one.feed(0, book_frame("snapshot", 5));
    one.feed(0, book_frame("delta", 9));
    one.confirm(request + 1, "unsubscribe");
    request += 2;
    for (; pause > 0s; pause -= 1s) {
      REQUIRE(std::ssize(one.sent[0]) == request - 1);
      one.pass(1s);
    }
    REQUIRE(std::ssize(one.sent[0]) == request);
  };
  for (const auto pause : {0s, 1s, 2s, 4s, 8s})
    expect_pause(pause);
}

TEST_CASE("bybit: changes before a book's snapshot show no gap, until the snapshot is overdue") {
  rig one{watching({"orderbook.50.X"})};
  one.confirm(1);
  one.pass(4s);
  one.feed(0, book_frame("delta", 7));
  CHECK((one.sent[0].size() == 1 && one.all<book_gap>().empty() && one.all<book_changed>().empty()));
  one.pass(1s);
  one.feed(0, book_frame("delta", 8));
  CHECK((one.sent[0].size() == 2 && one.all<book_gap>().size() == 1));
}

TEST_CASE("bybit: a book whose numbers cannot be held is given up by name") {
  rig one{watching({"orderbook.50.X"})};
  for (const int request : {1, 3}) {
    one.confirm(request);
    one.feed(0, R"({"topic":"orderbook.50.X","type":"snapshot","data":{"s":"X","u":2,"a":[],"b":[["1","1e18"]]}})");
    one.confirm(request + 1, "unsubscribe");
  }
  CHECK(has(one.take<subscription_missing>().why, "'amount' cannot be held"));
  one.pass(5s);
  CHECK(std::ranges::count_if(one.sent[0], [](const auto& frame) { return has(frame, "subscribe"); }) == 4);
}

TEST_CASE("bybit: a cheap coin's numbers are read exactly, and a double's crumbs are not") {
  rig one{watching({"orderbook.50.X"})};
  one.feed(0, R"({"topic":"orderbook.50.X","type":"snapshot","data":{"s":"X","u":2,"a":[],"b":[)"
              R"(["0.000004321001","1000000000000000"],["0.30000000000000004","1000000000000.000000001"]]}})");
  REQUIRE(one.bids.size() == 2);
  CHECK(one.bids[0].price.to_string() == "0.000004321001");
  CHECK(one.bids[0].amount.to_string() == "1000000000000000");
  CHECK(one.bids[1].price.to_string() == "0.3");
  CHECK(one.bids[1].amount.to_string() == "1000000000000.000000001");
}

TEST_CASE("bybit: short numbers are read as any other") {
  std::mt19937 chance{1};
  std::size_t read = 0;
  for (int round = 0; round < 100'000; ++round) {
    std::string bytes;
    while (bytes.size() < 9)
      bytes += "0123456789012345678.../:-e\xFF"[chance() % 27];
    bytes[0] = bytes[0] == '0' || bytes[0] == '-' ? '1' : bytes[0];
    const std::string_view text{bytes.data(), chance() % 9};
    numeric quick;
    numeric plain;
    const bool is_read = parse_short(text, quick);
    read += is_read ? 1U : 0U;
    if (is_read != parse_plain(text, plain) || quick != plain)
      FAIL(std::string{text});
  }
  CHECK(read > 10'000);
}

TEST_CASE("bybit: white space and escapes change no value") {
  rig books{watching({"orderbook.50.X"})};
  books.feed(0, R"({"topic":"orderbook.50.X","type":"snapshot","data":{"s":"X","u":2,"a":[],)"
                R"("b":[["0.00000001","123456789.5"], [ "8" , 0, 1 ]]}})");
  REQUIRE(books.bids.size() == 2);
  CHECK((books.bids[0].price == number("0.00000001") && books.bids[0].amount == number("123456789.5")));
  CHECK((books.bids[1].price == number("8") && books.bids[1].change == level_change::removed));
  rig one;
  one.go_live();
  auto spaced = order_row({{"orderLinkId", R"(\u0062)"}, {"more", R"(={"qty":["9"]})"}});
  for (int form = 0; form < 2; ++form, spaced.insert(spaced.find(':'), " ")) {
    one.push("order", spaced);
    const auto order = one.take<order_updated>().order;
    CHECK((order.label == "b" && order.amount == number("2") && order.lacks == 0));
  }
}

TEST_CASE("bybit: tickers are whole") {
  rig one{watching({"tickers.X"})};
  one.feed(0, ticker_frame("snapshot", {{"bid1Price", "9"}, {"markPrice", "9.5"}}));
  one.events.clear();
  one.feed(0, ticker_frame("delta", {{"bid1Price", "8"}}));
  const auto whole = one.take<ticker>();
  CHECK((whole.best_bid == number("8") && whole.mark == number("9.5")));
}

TEST_CASE("bybit: a spot ticker has the top of the book, and the last price as its mark") {
  rig one{watching({"tickers.X"}, bybit_category::spot)};
  CHECK(has(one.sent[0].at(0), R"(["orderbook.1.X","tickers.X"])"));
  one.feed(0, book_frame("snapshot", 5, "1"));
  one.feed(0, ticker_frame("snapshot", {{"lastPrice", "9.5"}}));
  CHECK(one.all<book_changed>().empty());
  const auto whole = one.take<ticker>();
  CHECK((whole.best_bid == number("9") && whole.best_ask == number("10") && whole.mark == number("9.5")));
}

TEST_CASE("bybit: an unknown symbol costs only its own channel") {
  rig one{watching({"kline.1.X", "publicTrade.X", "tickers.NONE"})};
  one.confirm(1, "subscribe", false);
  one.confirm(2);
  one.confirm(3);
  CHECK(!one.is_resumed());
  one.confirm(4, "subscribe", false);
  CHECK(one.is_resumed());
  CHECK(one.take<subscription_missing>().channels == std::vector<std::string>{"tickers.NONE"});
  one.push("publicTrade.X", R"({"s":"X","S":"Sell","p":"9","v":"2","T":7,"seq":3})");
  const auto trade = one.take<public_trade>();
  CHECK((trade.taker == side::sell && trade.amount == number("2") && trade.trade_seq == 3));
  one.push("kline.1.X", "1");
  CHECK(one.shown == "[1]");
  one.push("kline.5.X", "1");
  CHECK(one.take<protocol_fault>().kind == fault_kind::foreign_channel);
}

TEST_CASE("bybit: a change subscribes the difference, ten at a time") {
  rig one{watching({"tickers.A", "tickers.B"})};
  one.confirm(1);
  live_settings settings{{"tickers.B"}, 5s, 5s};
  for (int i = 10; i < 21; ++i)
    settings.channels.push_back("tickers.N" + std::to_string(i));
  one.venue->change(settings, one.now, one);
  REQUIRE(one.sent[0].size() == 4);
  CHECK(has(one.sent[0][2], R"("unsubscribe","args":["tickers.A"])"));
  CHECK(has(one.sent[0][3], R"("subscribe","args":["tickers.N20"])"));
  one.pass(16s);
  CHECK(has(one.end_text, "no answer to the subscription of tickers.N10"));
}

} // namespace cafnode::test::bybit_rig
