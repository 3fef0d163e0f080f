#include "gateway/market/overlap_filter.hpp"
#include "tests/gateway/market_samples.hpp"

#include <doctest/doctest.h>

namespace cafnode::gateway {

namespace {

market_update trades_numbered(std::initializer_list<std::uint64_t> numbers) {
  market_update made{.frame = R"({"params":{"channel":"trades.X.100ms","data":[)"};
  for (const auto number : numbers) {
    made.frame += (made.trades.empty() ? "" : ",") +
                  (R"({"id":"a\",}","legs":[1,2],"price":0.10,"trade_seq":)" + std::to_string(number) + "}");
    made.trades.push_back({.price = {}, .amount = {}, .number = number});
  }
  made.frame += "]}}";
  return made;
}

struct filtered_topic {
  topic_name name;
  overlap_filter filter{};
  market_update last{};

  bool admits(market_update update) {
    last = std::move(update);
    return filter.admit(name, last);
  }
};

} // namespace

SCENARIO("trades that the old connection has delivered are cut out of the new one's batches") {
  filtered_topic trades{{topic_kind::trades, "X"}};
  REQUIRE(trades.admits(trades_numbered({1, 2, 3, 4})));
  trades.filter.switch_feed();
  CHECK_FALSE(trades.admits(trades_numbered({1, 2})));
  REQUIRE(trades.admits(trades_numbered({3, 4, 5, 6})));
  CHECK(trades.last.trades.size() == 2);
  CHECK(trades.last.trades.front().number == 5);
  CHECK(trades.last.frame == trades_numbered({5, 6}).frame);
}

SCENARIO("a ticker does not go back at a switch, and is not filtered without one") {
  filtered_topic ticker{{topic_kind::ticker, "X"}};
  REQUIRE(ticker.admits({.at_ms = 20}));
  ticker.filter.switch_feed();
  CHECK_FALSE(ticker.admits({.at_ms = 10}));
  CHECK_FALSE(ticker.admits({.at_ms = 20}));
  CHECK(ticker.admits({.at_ms = 30}));
  CHECK(ticker.admits({.at_ms = 30}));
}

SCENARIO("a channel that is passed on goes by its timestamp") {
  filtered_topic quote{{topic_kind::other, "quote.X"}};
  REQUIRE(quote.admits({.frame = R"({"timestamp":20,"bid":1})"}));
  quote.filter.switch_feed();
  CHECK_FALSE(quote.admits({.frame = R"({"timestamp":9,"bid":3})"}));
  CHECK_FALSE(quote.admits({.frame = R"({"timestamp":20,"bid":1})"}));
  CHECK(quote.admits({.frame = R"({"timestamp":20,"bid":2})"}));
}

SCENARIO("the new connection's book stays private until it has caught up") {
  using namespace samples;
  filtered_topic book{{topic_kind::book, "X"}};
  REQUIRE(book.admits(snapshot_of(bids({level(100, 1), level(99, 2)}), 20)));
  book.filter.switch_feed();
  CHECK_FALSE(book.admits(snapshot_of(bids({level(100, 1)}), 10)));
  WHEN("it meets the published one") {
    CHECK_FALSE(book.admits({.levels = bids({level(99, 2)}), .change_id = 20}));
    REQUIRE(book.admits({.levels = bids({level(98, 3)}), .change_id = 30}));
    CHECK_FALSE(book.last.is_snapshot);
    CHECK(book.last.levels == bids({level(98, 3)}));
  }
  WHEN("its batches end elsewhere") {
    REQUIRE(book.admits({.levels = bids({level(98, 3)}), .change_id = 25}));
    CHECK(book.last.is_snapshot);
    CHECK(book.last.levels == bids({level(100, 1), level(98, 3)}));
  }
  WHEN("the published one has a gap") {
    book.filter.note_gap(book.name);
    REQUIRE(book.admits({.levels = bids({level(99, 2)}), .change_id = 20}));
    CHECK(book.last.is_snapshot);
  }
  WHEN("the next switch comes first") {
    book.filter.switch_feed();
    CHECK_FALSE(book.admits(snapshot_of(bids({level(97, 1)}), 15)));
    REQUIRE(book.admits({.levels = bids({level(98, 3)}), .change_id = 25}));
    CHECK(book.last.levels == bids({level(98, 3), level(97, 1)}));
  }
}

} // namespace cafnode::gateway
