#include "tests/actors/venues/okx_rig.hpp"

namespace cafnode::test::okx_rig {

namespace {

void confirm(rig& one, int id, const std::string& channel, const std::string& event = "subscribe") {
  one.hear(object(
      {{"id", std::to_string(id)}, {"event", event}, {"arg", '=' + object({{"channel", channel}, {"instId", "X"}})}}));
}

void push_market(rig& one, const std::string& channel, const std::string& row, const std::string& action = {}) {
  one.hear(object({{"arg", '=' + object({{"channel", channel}, {"instId", "X"}})},
                   {"action", action},
                   {"data", "=[" + row + "]"}}));
}

void push_book(rig& one, int previous, int sequence,
               const std::string& bids = R"([["100.5","2","0","1"],["99","0","0","0"]])") {
  push_market(one, "books",
              object({{"bids", '=' + bids},
                      {"asks", "=[]"},
                      {"ts", "7"},
                      {"prevSeqId", '=' + std::to_string(previous)},
                      {"seqId", '=' + std::to_string(sequence)}}),
              previous < 0 ? "snapshot" : "update");
}

} // namespace

TEST_CASE("okx: a book is a chain by prevSeqId, whose seqId may stay or fall") {
  rig one{watching({"books.X"})};
  CHECK(one.sent[0].at(0) == R"({"id":"1","op":"subscribe","args":[{"channel":"books","instId":"X"}]})");
  confirm(one, 1, "books");
  CHECK(one.is_resumed());
  push_book(one, -1, 10);
  CHECK(one.take<book_changed>().snapshot);
  CHECK((one.bids.at(0).price == number("100.5") && one.bids[0].amount == number("2") &&
         one.bids.at(1).change == level_change::removed));
  push_book(one, 10, 15);
  push_book(one, 10, 15);
  push_book(one, 15, 15, "[]");
  CHECK(one.take<book_changed>().previous_id == 10);
  push_book(one, 15, 3);
  push_book(one, 3, 5);
  CHECK((one.events.size() == 2 && one.all<book_changed>().at(1).previous_id == 16 &&
         one.all<book_changed>()[1].change_id == 17));
}

TEST_CASE("okx: a gap or a frame that cannot be read gets the book a new snapshot") {
  rig one{watching({"books.X"})};
  confirm(one, 1, "books");
  push_book(one, -1, 10);
  one.events.clear();
  SUBCASE("gap") {
    push_book(one, 12, 13);
  }
  SUBCASE("too fine") {
    push_book(one, 10, 13, R"([["1e-19","2","0","1"]])");
  }
  push_book(one, 13, 14);
  CHECK(one.all<book_changed>().empty());
  one.take<book_gap>();
  CHECK(has(one.sent[0].at(1), "unsubscribe"));
  confirm(one, 2, "books", "unsubscribe");
  confirm(one, 3, "books");
  push_book(one, -1, 20);
  CHECK(one.take<book_changed>().change_id == 20);
}

TEST_CASE("okx: changes before a book's snapshot show no gap") {
  rig one{watching({"books.X"})};
  confirm(one, 1, "books");
  push_book(one, 6, 7);
  push_book(one, -1, 10);
  CHECK((one.sent[0].size() == 1 && one.all<book_gap>().empty()));
  CHECK(one.all<book_changed>().size() == 1);
}

TEST_CASE("okx: a book whose numbers cannot be held is given up by name") {
  rig one{watching({"books.X"})};
  for (const int request : {1, 3}) {
    confirm(one, request, "books");
    push_book(one, -1, 10, R"([["1e-19","2","0","1"]])");
    confirm(one, request + 1, "books", "unsubscribe");
  }
  const auto missing = one.take<subscription_missing>();
  CHECK((missing.channels == std::vector<std::string>{"books.X"} && has(missing.why, "'price' cannot be held")));
  one.pass(5s);
  CHECK(std::ranges::count_if(one.sent[0], [](const auto& frame) { return has(frame, "subscribe"); }) == 4);
}

TEST_CASE("okx: a book that always breaks is asked for twice a minute") {
  rig one{watching({"books.X"})};
  std::size_t answered = 0;
  for (int second = 0; second < 3600; ++second) {
    while (answered < one.sent[0].size()) {
      const bool leaves = has(one.sent[0][answered], "unsubscribe");
      confirm(one, static_cast<int>(++answered), "books", leaves ? "unsubscribe" : "subscribe");
      push_book(one, -1, 10);
      push_book(one, 12, 13);
    }
    one.pass(1s);
  }
  CHECK((answered > 220 && answered < 250 && !one.ended));
}

TEST_CASE("okx: a book that is wanted anew each second stays within the 480 requests of an hour") {
  rig one{watching({"books.X"})};
  std::size_t answered = 0;
  for (int second = 0; second < 3600; ++second) {
    one.venue->change(live_settings{{}, 5s, 5s}, one.now, one);
    one.venue->change(live_settings{{"books.X"}, 5s, 5s}, one.now, one);
    while (answered < one.sent[0].size()) {
      const bool leaves = has(one.sent[0][answered], "unsubscribe");
      confirm(one, static_cast<int>(++answered), "books", leaves ? "unsubscribe" : "subscribe");
      push_book(one, -1, 10);
    }
    one.pass(1s);
  }
  CHECK((answered > 400 && answered <= 480 && !one.ended));
}

TEST_CASE("okx: a ticker has the mark price of its own channel, and on spot the last price") {
  const std::string prices = R"({"instId":"X","ts":"7","bidPx":"1","bidSz":"2","askPx":"","askSz":"","last":"3"})";
  rig one{watching({"tickers.X"})};
  confirm(one, 1, "tickers");
  CHECK(!one.is_resumed());
  confirm(one, 1, "mark-price");
  CHECK(one.is_resumed());
  one.events.clear();
  push_market(one, "mark-price", R"({"instId":"X","ts":"6","markPx":"2.5"})");
  CHECK(one.events.empty());
  push_market(one, "tickers", prices);
  const auto first = one.take<ticker>();
  CHECK((first.mark == number("2.5") && first.best_bid_amount == number("2") && first.best_ask.is_zero()));
  push_market(one, "mark-price", R"({"instId":"X","ts":"9","markPx":"2.6"})");
  const auto next = one.take<ticker>();
  CHECK((next.mark == number("2.6") && next.last == number("3") && next.at_ms == 9));
  CHECK((first.mark_at_ms == 6 && next.mark_at_ms == 9 && next.quote_at_ms == 7));
  rig spot{watching({"tickers.X"}, okx_market::spot)};
  push_market(spot, "tickers", prices);
  CHECK(spot.take<ticker>().mark == number("3"));
}

TEST_CASE("okx: a channel that is refused is named, and the others flow") {
  rig one{watching({"trades.X", "books5.X", "books.NONE"})};
  confirm(one, 1, "trades");
  confirm(one, 1, "books5");
  one.hear(R"({"id":"1","event":"error","code":"60018","msg":"no"})");
  CHECK(one.is_resumed());
  CHECK(one.take<subscription_missing>().channels == std::vector<std::string>{"books.NONE"});
  push_market(one, "trades", R"({"instId":"X","side":"sell","px":"1","sz":"2","ts":"3","tradeId":"4"})");
  const auto trade = one.take<public_trade>();
  CHECK((trade.taker == side::sell && trade.trade_seq == 4 && trade.amount == number("2")));
  push_market(one, "books5", R"({"bids":[],"asks":[],"ts":"3","seqId":5})");
  CHECK(one.take<book_changed>().snapshot);
  push_market(one, "funding-rate", "{}");
  CHECK(one.take<protocol_fault>().kind == fault_kind::foreign_channel);
}

} // namespace cafnode::test::okx_rig
