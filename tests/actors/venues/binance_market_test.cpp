#include "tests/actors/venues/binance_rig.hpp"

namespace cafnode::test::binance_rig {

namespace {

const std::string book_channel = "btcusdt@depth@100ms";

std::string streamed(const std::string& stream, const std::string& data) {
  return R"({"stream":")" + stream + R"(","data":)" + data + "}";
}

std::string delta(int previous, int last, const std::string& bids = R"([["100","1"]])") {
  return streamed(book_channel, object({{"s", "BTCUSDT"},
                                        {"pu", "=" + std::to_string(previous)},
                                        {"u", "=" + std::to_string(last)},
                                        {"b", "=" + bids},
                                        {"a", "=[]"}}));
}

std::string snapshot(int id) {
  return R"({"lastUpdateId":)" + std::to_string(id) + R"(,"bids":[["99","2"]],"asks":[]})";
}

} // namespace

TEST_CASE("binance: streams go to the lane of their class, and nothing is asked for before both have confirmed") {
  rig one{watching({book_channel, "btcusdt@aggTrade"})};
  CHECK(one.sent[0].at(0) == R"({"id":1,"method":"SUBSCRIBE","params":["btcusdt@depth@100ms"]})");
  CHECK(has(one.sent[1].at(0), R"(["btcusdt@aggTrade"])"));
  one.confirm(0);
  CHECK((!one.is_resumed() && one.asked.empty()));
  one.confirm(1);
  CHECK((one.is_resumed() && one.asked.at(0).target == "/fapi/v1/depth?symbol=BTCUSDT&limit=500" &&
         one.asked.at(0).weight == 10));
  one.feed(1, streamed("btcusdt@aggTrade", R"({"s":"BTCUSDT","a":9,"p":"100","q":"2","T":7,"m":true})"));
  const auto trade = one.take<public_trade>();
  CHECK((trade.taker == side::sell && trade.trade_seq == 9 && trade.amount == number("2")));
  CHECK(binance::channel_of(market_feed::book, "BTCUSDT", false) == book_channel);
}

TEST_CASE("binance: a book begins with its snapshot and the changes that came after that, as one") {
  rig one{watching({book_channel})};
  one.confirm(0);
  one.feed(0, delta(5, 10));
  one.feed(0, delta(10, 20));
  CHECK(one.all<book_changed>().empty());
  one.answer(snapshot(15));
  CHECK((one.bids.size() == 2 && one.bids.at(0).price == number("100") && one.bids.at(1).price == number("99")));
  one.feed(0, delta(10, 20));
  one.feed(0, delta(20, 31, R"([["100","0"]])"));
  const auto told = one.all<book_changed>();
  REQUIRE(told.size() == 2);
  CHECK((told[0].snapshot && told[0].change_id == 20 && told[1].previous_id == 20));
  CHECK(one.bids.at(0).change == level_change::removed);
}

TEST_CASE("binance: a snapshot from a cache is asked for again when it can be new enough, and gets the stream's time") {
  rig one{watching({book_channel})};
  const auto dated = [](const std::string& key, std::string text, int at_ms) {
    return text.insert(text.find('"' + key + '"'), R"("E":)" + std::to_string(at_ms) + ",");
  };
  one.confirm(0);
  one.feed(0, dated("pu", delta(10, 20), 5'000));
  one.answer(dated("bids", snapshot(5), 1'000));
  one.pass(4s);
  CHECK(one.asked.empty());
  one.feed(0, dated("pu", delta(20, 30), 9'000));
  one.pass(1s);
  one.answer(dated("bids", snapshot(15), 5'000));
  CHECK(one.take<book_changed>().at_ms == 9'000);
}

TEST_CASE("binance: a book whose snapshots cannot be held is given up by name") {
  rig one{watching({book_channel})};
  one.confirm(0);
  for (int turn = 0; turn < 2; ++turn) {
    one.answer(R"({"lastUpdateId":1,"bids":[["99","1e18"]],"asks":[]})");
    one.pass(2s);
  }
  CHECK(has(one.take<subscription_missing>().why, "'amount' cannot be held"));
  CHECK((one.asked.empty() && has(one.sent[0].at(1), "UNSUBSCRIBE")));
}

TEST_CASE("binance: a broken chain is told once, and repaired by a snapshot that reaches it") {
  rig one{watching({book_channel})};
  one.confirm(0);
  one.answer(snapshot(15));
  one.feed(0, delta(15, 20));
  one.pass(30s);
  one.events.clear();
  SUBCASE("a change is missing") {}
  SUBCASE("a change cannot be read") {
    one.feed(0, delta(20, 25, R"([["x","1"]])"));
  }
  one.feed(0, delta(25, 30));
  one.feed(0, delta(30, 35));
  one.take<book_gap>();
  one.answer(snapshot(22));
  CHECK((one.events.empty() && one.asked.empty()));
  one.pass(1s);
  one.answer(snapshot(32));
  CHECK((one.all<book_changed>().size() == 1 && one.all<book_changed>()[0].change_id == 35 && one.sent[0].size() == 1));
}

TEST_CASE("binance: snapshots that fail are asked for ever more slowly, and the changes that wait are bounded") {
  rig one{watching({book_channel})};
  one.confirm(0);
  int requests = 0;
  for (int second = 0; second < 60; ++second, one.pass(1s))
    for (; !one.asked.empty(); ++requests)
      one.answer("", 502);
  CHECK(requests == 10);
  std::string levels = R"([["1","1"])";
  for (int level = 1; level < 999; ++level)
    levels += R"(,["1","1"])";
  for (int id = 0; id < 101; ++id)
    one.feed(0, delta(id, id + 1, levels + "]"));
  one.pass(4s);
  one.answer(snapshot(0));
  CHECK(one.all<book_changed>().empty());
}

TEST_CASE("binance: a symbol that Binance does not know is told as missing") {
  rig one{watching({"nothing@depth"})};
  one.confirm(0);
  one.answer(error_body(-1121), 400);
  CHECK(one.take<subscription_missing>().channels == std::vector<std::string>{"nothing@depth"});
  one.pass(29s);
  CHECK(one.asked.empty());
}

TEST_CASE("binance: a ticker is put together from three streams, and begins with what REST says") {
  rig one{watching({"btcusdt@ticker"})};
  CHECK((has(one.sent[0].at(0), "btcusdt@bookTicker") &&
         has(one.sent[1].at(0), R"(["btcusdt@markPrice@1s","btcusdt@ticker"])")));
  one.confirm(0);
  one.confirm(1);
  one.answer(R"({"bidPrice":"99","bidQty":"1","askPrice":"101","askQty":"2"})");
  one.feed(1, streamed("btcusdt@ticker", R"({"s":"BTCUSDT","E":5,"c":"100"})"));
  one.answer(R"({"lastPrice":"90"})");
  CHECK(one.all<ticker>().empty());
  one.feed(1, streamed("btcusdt@markPrice@1s", R"({"s":"BTCUSDT","E":6,"p":"100.1","i":"100.2"})"));
  const auto first = one.take<ticker>();
  CHECK((first.best_bid == number("99") && first.last == number("100") && first.mark == number("100.1") &&
         first.index == number("100.2")));
  one.feed(0, streamed("btcusdt@bookTicker", R"({"s":"BTCUSDT","E":7,"b":"99.5","B":"3","a":"101","A":"4"})"));
  CHECK(one.events.size() == 1);
  const auto next = one.take<ticker>();
  CHECK((next.best_bid == number("99.5") && next.best_ask_amount == number("4") && next.mark == first.mark &&
         next.at_ms == 7));
  CHECK((next.mark_at_ms == 6 && next.quote_at_ms == 7 && first.quote_at_ms == 0));
}

TEST_CASE("binance: a mark price of 0 does not hold up the best prices") {
  rig one{watching({"btcusdt@ticker"})};
  one.confirm(0);
  one.confirm(1);
  one.feed(1, streamed("btcusdt@markPrice@1s", R"({"s":"BTCUSDT","E":6,"p":"0","i":"100.2"})"));
  one.events.clear();
  one.feed(0, streamed("btcusdt@bookTicker", R"({"s":"BTCUSDT","E":7,"b":"99.5","B":"3","a":"101","A":"4"})"));
  const auto told = one.take<ticker>();
  CHECK((told.best_bid == number("99.5") && told.mark.is_zero()));
}

TEST_CASE("binance: a ticker does not keep a time that was far ahead") {
  rig one{watching({"btcusdt@ticker"})};
  one.confirm(0);
  one.confirm(1);
  const auto time_after_mark_of = [&one](const std::string& at_ms) {
    one.feed(1, streamed("btcusdt@markPrice@1s", R"({"s":"BTCUSDT","E":)" + at_ms + R"(,"p":"100","i":"100"})"));
    const auto told = one.take<ticker>().at_ms;
    one.events.clear();
    return told;
  };
  CHECK(time_after_mark_of("40000") == 40'000);
  CHECK(time_after_mark_of("11000") == 11'000);
  CHECK(time_after_mark_of("10900") == 11'000);
}

TEST_CASE("binance: channels change at a pace that Binance takes, and other streams are passed on as they are") {
  rig one{watching({"btcusdt@aggTrade"})};
  one.confirm(1);
  one.venue->change({{"btcusdt@kline_1m"}, 5s, 5s}, one.now, one);
  one.feed(1, streamed("btcusdt@aggTrade", R"({"s":"BTCUSDT","a":9,"p":"100","q":"2","T":7,"m":true})"));
  CHECK((one.sent[1].size() == 1 && one.all<public_trade>().empty() && one.all<protocol_fault>().empty()));
  one.pass(500ms);
  CHECK((has(one.sent[1].at(1), "UNSUBSCRIBE") && has(one.sent[1].at(2), "kline")));
  one.feed(1, streamed("btcusdt@kline_1m", R"({"k":1})"));
  CHECK(one.shown == R"({"k":1})");
  one.feed(1, streamed("ethusdt@kline_1m", "{}"));
  CHECK(one.take<protocol_fault>().kind == fault_kind::foreign_channel);
}

TEST_CASE("binance: channels are refused beside a login, and beyond 1024 streams") {
  auto config = trading();
  config.channels = {book_channel};
  CHECK(rig{config}.ended == give_up::refused);
  std::vector<std::string> many;
  for (int at = 0; at < 1025; ++at)
    many.push_back("s" + std::to_string(at) + "@aggTrade");
  CHECK(has(rig{watching(many)}.end_text, "1024"));
}

} // namespace cafnode::test::binance_rig
