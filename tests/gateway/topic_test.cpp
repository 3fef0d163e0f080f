#include "gateway/market/market_json.hpp"
#include "tests/gateway/market_samples.hpp"

#include <doctest/doctest.h>

using namespace cafnode::gateway;
using namespace cafnode::gateway::samples;
using namespace std::chrono_literals;

namespace {

market_update next_update(topic_reader& reader, cafnode::base::time_point now = start) {
  const auto news = reader.next(now);
  REQUIRE((news && news->update));
  return *news->update;
}

bool next_is_stale(topic_reader& reader) {
  const auto news = reader.next(start);
  return news && !news->update;
}

market_update trade_numbered(std::uint64_t number) {
  return {.trades = {{.price = whole(100), .amount = whole(1), .number = number}}};
}

struct live_book {
  live_book() { book->publish(snapshot_of(bids({level(99, 1), level(98, 1)}), 10)); }

  void change(std::int64_t price, std::int64_t amount) const {
    book->publish({.levels = bids({level(price, amount)})});
  }

  std::shared_ptr<topic> book = topic_of(topic_kind::book);
};

} // namespace

TEST_CASE("a change of a book that has had no snapshot asks for one") {
  const auto book = topic_of(topic_kind::book);
  topic_reader reader{book, {}};
  CHECK_FALSE(book->publish({.levels = bids({level(99, 1)})}));
  CHECK_FALSE(reader.has_news());
  CHECK(book->publish(snapshot_of(bids({level(98, 1)}))));
  CHECK(next_update(reader).levels == bids({level(98, 1)}));
}

TEST_CASE_FIXTURE(live_book, "changes are kept apart up to a bound, and then merged") {
  topic_reader reader{book, {}};
  CHECK(next_update(reader).is_snapshot);
  constexpr auto most = static_cast<std::int64_t>(topic_reader::changes_max);
  for (std::int64_t amount = 1; amount <= most; ++amount)
    change(97, amount);
  for (std::int64_t amount = 1; amount <= most; ++amount)
    CHECK(next_update(reader).levels == bids({level(97, amount, amount > 1)}));
  const auto last_seen = book->latest()->change_id;
  for (std::int64_t amount = 1; amount <= most + 1; ++amount)
    change(96, amount);
  const auto merged = next_update(reader);
  CHECK(merged.levels == bids({level(96, most + 1)}));
  CHECK(merged.previous_id == last_seen);
  CHECK(merged.change_id == book->latest()->change_id);
  CHECK_FALSE(reader.has_news());
}

TEST_CASE_FIXTURE(live_book, "after a gap one reader gets stale and a snapshot, and another the difference") {
  topic_reader told{book, {}};
  topic_reader untold{book, {.hears_stale = false}};
  next_update(told);
  next_update(untold);
  book->set_stale("a gap", start);
  change(50, 1);
  CHECK(next_is_stale(told));
  CHECK_FALSE(told.has_news());
  CHECK_FALSE(untold.has_news());
  book->publish(snapshot_of(bids({level(98, 1)}), 3));
  const auto anew = next_update(told);
  CHECK((anew.is_snapshot && anew.levels == bids({level(98, 1)})));
  const auto repair = next_update(untold);
  CHECK((!repair.is_snapshot && repair.levels == bids({level(99, 0, true)})));
  CHECK((repair.previous_id == 10 && repair.change_id == 11));
}

TEST_CASE_FIXTURE(live_book, "a reader with a depth hears only of changes within it") {
  topic_reader reader{book, {.depth = 1}};
  CHECK(next_update(reader).levels == bids({level(99, 1)}));
  change(98, 2);
  CHECK_FALSE(reader.next(start));
  change(99, 0);
  const auto top = next_update(reader);
  CHECK((top.is_snapshot && top.levels == bids({level(98, 2)})));
}

TEST_CASE_FIXTURE(live_book, "an interval holds changes back, but not stale") {
  topic_reader reader{book, {.interval = 100ms}};
  next_update(reader);
  change(99, 2);
  change(98, 0);
  CHECK_FALSE(reader.next(start + 99ms));
  CHECK(next_update(reader, start + 100ms).levels == bids({level(99, 2, true), level(98, 0, true)}));
  book->set_stale("lost", start);
  CHECK(next_is_stale(reader));
}

TEST_CASE("a reader gets only the latest ticker, and none that is stale") {
  const auto ticker = topic_of(topic_kind::ticker);
  ticker->publish({.at_ms = 1});
  topic_reader reader{ticker, {}};
  CHECK(next_update(reader).at_ms == 1);
  ticker->publish({.at_ms = 2});
  ticker->publish({.at_ms = 3});
  CHECK(next_update(reader).at_ms == 3);
  ticker->publish({.at_ms = 4});
  ticker->set_stale("lost", start);
  topic_reader late{ticker, {}};
  for (auto* each : {&reader, &late}) {
    CHECK(next_is_stale(*each));
    CHECK_FALSE(each->has_news());
  }
}

TEST_CASE("trades beyond the bound are counted, also through a relay") {
  const auto trades = topic_of(topic_kind::trades);
  topic_reader slow{trades, {}};
  for (std::uint64_t number = 1; number <= topic_reader::messages_max + 3; ++number)
    trades->publish(trade_numbered(number));
  const auto news = slow.next(start).value();
  CHECK((news.missed == 3 && news.update->trades.at(0).number == 4));
  CHECK(slow.next(start).value().missed == 0);

  const auto relayed = topic_of(topic_kind::trades);
  topic_reader far{relayed, {}};
  relayed->publish(read_update(parse_json(market_notification(*trades, news, true)).value()["params"], {start, {}}));
  CHECK(far.next(start).value().missed == 3);
}

TEST_CASE("a message of any length is written whole") {
  for (std::size_t padding = 0; padding < 600; ++padding) {
    const auto book = std::make_shared<topic>("deribit", topic_name{topic_kind::book, std::string(padding, 'x')});
    topic_reader reader{book, {}};
    const auto levels =
        bids({{whole(99), numeric::parse("999999999999999999.999999999999999999").value()}, level(98, 1)});
    book->publish(snapshot_of(levels));
    const auto message = parse_json(market_notification(*book, reader.next(start).value(), false)).value();
    REQUIRE(message["params"]["instrument"].text.size() == padding);
    REQUIRE(read_update(message["params"], {start, {}}).levels == levels);
  }
}

TEST_CASE("stale keeps its place among trades, and an empty list ends it") {
  const auto trades = topic_of(topic_kind::trades);
  topic_reader reader{trades, {}};
  trades->publish(trade_numbered(1));
  trades->resume_trades(0);
  trades->set_stale("lost", start);
  trades->resume_trades(0);
  CHECK(next_update(reader).trades.size() == 1);
  CHECK(next_is_stale(reader));
  CHECK(next_update(reader).trades.empty());
  CHECK(trades->is_live());
}

TEST_CASE("a slow reader of trades never loses stale") {
  const auto trades = topic_of(topic_kind::trades);
  topic_reader reader{trades, {}};
  trades->set_stale("lost", start);
  for (std::uint64_t number = 1; number <= topic_reader::messages_max + 1; ++number)
    trades->publish(trade_numbered(number));
  CHECK(next_is_stale(reader));
  CHECK(reader.next(start).value().missed == 1);
}

TEST_CASE("a reader is rung for updates and for stale, and hears of an unknown channel once more") {
  const auto ticker = topic_of(topic_kind::ticker);
  topic_reader reader{ticker, {}};
  int rings = 0;
  reader.on_news([&rings] { ++rings; });
  ticker->publish({});
  ticker->set_stale("lost", start);
  ticker->set_stale("still lost", start);
  CHECK(rings == 2);
  CHECK(next_is_stale(reader));
  ticker->set_unknown(start);
  CHECK((rings == 3 && next_is_stale(reader)));
}
