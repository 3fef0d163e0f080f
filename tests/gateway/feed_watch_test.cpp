#include "gateway/market/feed_watch.hpp"
#include "gateway/market/market_json.hpp"
#include "tests/gateway/market_samples.hpp"

#include <doctest/doctest.h>

#include <limits>

namespace cafnode::gateway::samples {

namespace {

using namespace std::chrono_literals;

/// The book and the ticker of one instrument, and the watch over them.
struct watch_rig {
  static constexpr std::int64_t first_ms = 1'790'000'000'000;

  explicit watch_rig(std::string_view venue = "deribit") { topics.follow(venues::find_venue(venue)->market, {}); }

  [[nodiscard]] std::int64_t exchange_ms() const { return first_ms + (now - start) / 1ms; }

  void hear(topic& of, market_update update, std::chrono::milliseconds delay = {}) {
    update.at_ms = update.quote_at_ms = exchange_ms() - delay.count();
    update.mark_at_ms = update.has_mark_stream ? update.mark_at_ms : update.at_ms;
    update.received = now;
    update.received_ms = exchange_ms() + wall_error.count();
    if (watch.admit(of, update))
      of.publish(std::move(update));
  }

  void hear_book(std::int64_t bid) { hear(*book, snapshot_of({{level(bid, 1)}, {level(200, 1)}})); }

  [[nodiscard]] static market_update quote(std::int64_t bid) {
    return {.ticker = {whole(bid), whole(1), whole(200), whole(1), whole(150), whole(150), {}}};
  }

  void hear_with_mark_of(std::int64_t mark_ms) {
    auto update = quote(100);
    update.has_mark_stream = true;
    update.mark_at_ms = mark_ms;
    hear(*ticker, std::move(update));
  }

  void pass(base::duration span) {
    for (const auto end = now + span; now < end;) {
      now += 100ms;
      const auto due = watch.look(now, true);
      connections += due.needs_connection ? 1 : 0;
      for (const auto& each : due.topics) {
        (each.kind == topic_kind::book ? book_renewals : ticker_renewals).push_back(now);
        feed_watch::on_unsubscribed(*topics.find(each));
        if (each.kind == topic_kind::ticker && quiet_bid)
          hear(*ticker, quote(*quiet_bid));
      }
    }
  }

  base::time_point now = start;
  std::chrono::milliseconds wall_error{};
  topic_table topics{"exchange"};
  feed_watch watch{topics};
  std::shared_ptr<topic> book = topics.want({topic_kind::book, "X"}, start);
  std::shared_ptr<topic> ticker = topics.want({topic_kind::ticker, "X"}, start);
  topic_reader reader{book, {}};
  std::vector<base::time_point> book_renewals, ticker_renewals;
  std::optional<std::int64_t> quiet_bid; // a new subscription of the ticker is answered with it
  int connections = 0;
};

} // namespace

TEST_CASE("a silent book is stale only once its ticker moves") {
  watch_rig rig;
  rig.hear_book(100);
  rig.pass(100ms);
  rig.hear(*rig.ticker, watch_rig::quote(99)); // they differ, but neither has moved
  rig.quiet_bid = 99;
  rig.pass(10min + 2s); // past the start of its last subscription
  rig.quiet_bid.reset();
  REQUIRE((rig.book->is_live() && rig.ticker->is_live() && rig.book_renewals.empty()));
  rig.hear(*rig.ticker, watch_rig::quote(101));
  rig.pass(feed_watch::contradicted_max - 100ms);
  CHECK(rig.book->is_live());
  rig.pass(400ms);
  CHECK((!rig.book->is_live() && rig.ticker->is_live() && rig.book_renewals.size() == 1));
  rig.hear(*rig.book, snapshot_of(bids({level(100, 1)})), 5s); // from before the ticker's move
  CHECK_FALSE(rig.book->is_live());
  rig.hear_book(101);
  CHECK(rig.book->is_live());
}

TEST_CASE("best prices that trades pass by are stale") {
  watch_rig rig{"binance"};
  auto update = watch_rig::quote(100);
  for (const auto last : {150, 151, 152, 99, 98, 97}) {
    REQUIRE_FALSE(rig.ticker->stale_since());
    update.ticker.last = whole(last);
    rig.hear(*rig.ticker, update);
    rig.pass(100ms);
  }
  CHECK((!rig.ticker->is_live() && rig.ticker_renewals.size() == 1));
  rig.hear(*rig.ticker, watch_rig::quote(96));
  CHECK(rig.ticker->is_live());
}

TEST_CASE("a book that stays crossed is repaired ever more slowly, once on another connection") {
  watch_rig rig;
  rig.hear_book(201);
  rig.pass(1s);
  rig.hear_book(100);
  rig.pass(5s);
  REQUIRE(rig.book->is_live());
  rig.hear_book(201);
  rig.pass(3s);
  for (int second = 0; second < 600; ++second, rig.pass(1s)) {
    rig.hear_book(201);
    REQUIRE_FALSE(rig.book->is_live());
  }
  const auto& times = rig.book_renewals;
  CHECK((times.size() > 10 && times.size() < 18 && rig.connections == 1));
  CHECK(times.back() - times[times.size() - 2] == feed_watch::repair_pause_max);
}

TEST_CASE("a late or a future update makes its topic stale, also on a host whose clock is wrong") {
  for (const auto wall_error : {0ms, 20'000ms, -20'000ms})
    for (const auto delay : {3'100ms, -2'100ms}) {
      watch_rig rig;
      rig.wall_error = wall_error;
      rig.hear(*rig.book, snapshot_of(bids({level(100, 1)})), 30s); // a quiet book's snapshot is old
      rig.hear(*rig.book, {.levels = bids({level(99, 1)})});
      rig.hear(*rig.book, {.levels = bids({level(98, 1)})}, 2'900ms);
      REQUIRE(rig.book->is_live());
      rig.hear(*rig.book, {.levels = bids({level(101, 1)})}, delay);
      CHECK((!rig.book->is_live() && rig.book->book().best().bid == whole(100)));
      rig.hear(*rig.book, snapshot_of(bids({level(101, 1)})), delay);
      CHECK_FALSE(rig.book->is_live());
      rig.hear_book(101);
      CHECK(rig.book->is_live());
    }
}

TEST_CASE("a mark price with its own stream holds for the exchange's pace, whatever the quotes do") {
  for (const auto& [venue, holds] : {std::pair{"binance", 5s}, std::pair{"okx", 11s}}) {
    watch_rig rig{venue};
    for (auto left = holds; left > 0s; left -= 1s) {
      rig.hear_with_mark_of(watch_rig::first_ms);
      REQUIRE((rig.ticker->is_live() && rig.ticker->latest()->mark_expires == start + holds));
      rig.pass(1s);
    }
    rig.hear_with_mark_of(watch_rig::first_ms);
    CHECK((!rig.ticker->is_live() && !rig.ticker_renewals.empty()));
    rig.hear_with_mark_of(rig.exchange_ms() + 10'000);
    rig.hear_with_mark_of(std::numeric_limits<std::int64_t>::max());
    CHECK_FALSE(rig.ticker->is_live());
    rig.hear_with_mark_of(rig.exchange_ms());
    CHECK(rig.ticker->is_live());
  }
}

TEST_CASE("a quiet ticker is subscribed anew, and is stale only if that brings nothing") {
  watch_rig rig;
  const topic_reader reader{rig.ticker, {}};
  rig.hear(*rig.ticker, watch_rig::quote(100));
  rig.pass(feed_watch::quiet_max);
  REQUIRE(rig.ticker_renewals.size() == 1);
  rig.hear(*rig.ticker, watch_rig::quote(100));
  rig.pass(feed_watch::quiet_max);
  CHECK((rig.ticker->is_live() && rig.ticker_renewals.size() == 2));
  rig.pass(4s);
  CHECK_FALSE(rig.ticker->is_live());
}

TEST_CASE("a quiet spot ticker of OKX keeps its price, and is stale once a rare check brings nothing") {
  watch_rig rig{"okx"};
  const auto hold_for = [&rig](int seconds) {
    for (; seconds > 0; --seconds, rig.pass(1s)) {
      REQUIRE(rig.topics.want(rig.ticker->name(), rig.now, true));
      REQUIRE((!rig.ticker->is_live() || rig.now < rig.ticker->latest()->mark_expires));
    }
  };
  rig.quiet_bid = 100;
  rig.hear(*rig.ticker, watch_rig::quote(100));
  hold_for(300);
  CHECK((rig.ticker->is_live() && rig.ticker_renewals.size() == 5));
  rig.quiet_bid.reset();
  hold_for(40);
  CHECK_FALSE(rig.ticker->is_live());
}

TEST_CASE("a late ticker is not taken for the start of a new subscription") {
  for (const auto* venue : {"deribit", "bybit", "okx", "binance"}) {
    CAPTURE(venue);
    watch_rig rig{venue};
    rig.hear_book(100);
    rig.hear(*rig.book, {.levels = bids({level(99, 1)})}); // sets the clock
    rig.hear(*rig.ticker, watch_rig::quote(100));
    rig.now += 5'100ms;
    feed_watch::on_unsubscribed(*rig.ticker);
    rig.hear(*rig.ticker, watch_rig::quote(100), 5'100ms); // the same again, as of a quiet market
    REQUIRE(rig.ticker->is_live());
    rig.hear(*rig.ticker, watch_rig::quote(101), 5s);
    CHECK((!rig.ticker->is_live() && rig.ticker->latest()->ticker.bid == whole(100)));
    market_update only_mark{.received = rig.now};
    CHECK_FALSE(rig.watch.admit(*rig.ticker, only_mark));
    rig.hear(*rig.ticker, watch_rig::quote(102));
    CHECK(rig.ticker->is_live());
  }
}

TEST_CASE("an old first ticker is late where subscriptions begin with the present, or where its book shows that") {
  for (const auto& [venue, may_be_quiet] :
       {std::pair{"deribit", false}, std::pair{"bybit", false}, std::pair{"okx", true}, std::pair{"binance", true}})
    for (const std::string_view book : {"quiet", "late", "moving"}) {
      CAPTURE(venue);
      CAPTURE(book);
      watch_rig rig{venue};
      rig.hear_book(100);
      rig.hear(*rig.book, {.levels = bids({level(99, 1)})}); // sets the clock
      rig.pass(100ms);
      if (book != "quiet")
        rig.hear(*rig.book, {.levels = bids({level(101, 1)})}, book == "late" ? 5s : 0s);
      rig.pass(100ms);
      rig.hear(*rig.ticker, watch_rig::quote(100), 5s);
      CHECK(rig.ticker->is_live() == (may_be_quiet && book == "quiet"));
      rig.hear(*rig.ticker, watch_rig::quote(101));
      CHECK(rig.ticker->is_live());
    }
}

TEST_CASE("an old snapshot makes no book live while its ticker is late, whichever comes first") {
  for (const bool is_ticker_first : {true, false}) {
    CAPTURE(is_ticker_first);
    watch_rig rig;
    rig.watch.clock().set(rig.exchange_ms(), rig.now);
    const auto hear_old_snapshot = [&rig] { rig.hear(*rig.book, snapshot_of({{level(100, 1)}, {level(200, 1)}}), 5s); };
    if (!is_ticker_first)
      hear_old_snapshot();
    rig.hear(*rig.ticker, watch_rig::quote(100), 5s);
    is_ticker_first ? hear_old_snapshot() : rig.pass(100ms);
    CHECK_FALSE(rig.book->is_live());
    rig.hear(*rig.ticker, watch_rig::quote(100));
    hear_old_snapshot(); // so the book is only quiet
    rig.pass(100ms);
    CHECK(rig.book->is_live());
  }
}

TEST_CASE("a late mark price is not passed on with the best prices from before the delay") {
  watch_rig rig{"okx"};
  rig.watch.clock().set(rig.exchange_ms(), rig.now);
  rig.hear_with_mark_of(watch_rig::first_ms);
  rig.now += 6s;
  const auto admits_mark = [&rig](std::int64_t delay_ms) {
    auto update = *rig.ticker->latest();
    update.at_ms = update.mark_at_ms = rig.exchange_ms() - delay_ms;
    update.received = rig.now;
    update.received_ms = rig.exchange_ms();
    return rig.watch.admit(*rig.ticker, update);
  };
  CHECK_FALSE(admits_mark(5'000));
  CHECK_FALSE(rig.ticker->is_live());
  CHECK(admits_mark(0));
}

TEST_CASE("an old ticker that tells of a change is late on the next connection too, unless there was a gap") {
  for (const bool has_gap : {false, true}) {
    CAPTURE(has_gap);
    watch_rig rig{"binance"};
    rig.hear_book(100);
    rig.hear(*rig.book, {.levels = bids({level(99, 1)})}); // sets the clock
    rig.hear(*rig.ticker, watch_rig::quote(100));
    rig.now += 6s;
    rig.watch.on_new_connection(has_gap);
    rig.watch.on_new_connection(false);
    market_update only_mark{.received = rig.now};
    CHECK(rig.watch.admit(*rig.ticker, only_mark) == has_gap);
    rig.hear(*rig.ticker, watch_rig::quote(101), 4s);
    CHECK(rig.ticker->is_live() == has_gap);
  }
}

TEST_CASE("the ticker of a quiet market stays live on the next connection") {
  watch_rig rig{"binance"};
  rig.hear_book(100);
  rig.hear(*rig.book, {.levels = bids({level(99, 1)})}); // sets the clock
  rig.hear(*rig.ticker, watch_rig::quote(100));
  rig.now += 6s;
  rig.watch.on_new_connection(false);
  rig.hear(*rig.ticker, watch_rig::quote(100), 6'010ms);
  CHECK((rig.ticker->is_live() && rig.ticker->latest()->received == rig.now));
}

TEST_CASE("late trades stay stale through a new subscription") {
  watch_rig rig;
  const auto trades = rig.topics.want({topic_kind::trades, "X"}, start);
  rig.hear(*trades, {});
  rig.now += 1s;
  rig.hear(*trades, {});
  rig.now += 6s;
  SUBCASE("one may be a block trade") {
    rig.hear(*trades, {}, 5s);
    REQUIRE(trades->is_live());
  }
  SUBCASE("but not while the book is late") {
    rig.hear_book(100);
    rig.hear(*rig.book, {.levels = bids({level(99, 1)})}, 5s);
  }
  rig.hear(*trades, {}, 4s);
  REQUIRE_FALSE(trades->is_live());
  rig.pass(1s);
  trades->resume_trades(rig.exchange_ms());
  CHECK_FALSE(trades->is_live());
  rig.pass(feed_watch::calm_after);
  trades->resume_trades(rig.exchange_ms());
  CHECK(trades->is_live());
}

TEST_CASE("a silent book whose ticker is stale is subscribed anew, which tells quiet from muted") {
  watch_rig rig; // nobody reads the ticker
  rig.hear_book(100);
  rig.hear(*rig.ticker, watch_rig::quote(100));
  rig.pass(feed_watch::quiet_max + 4s);
  REQUIRE((!rig.ticker->is_live() && rig.book->is_live() && rig.book_renewals.size() == 1));
  SUBCASE("quiet") {
    rig.hear(*rig.book, snapshot_of({{level(100, 1)}, {level(200, 1)}}), 14s);
    rig.pass(6s);
    CHECK((rig.book->is_live() && rig.book_renewals.size() == 1));
  }
  SUBCASE("muted, with snapshots that come another way") {
    rig.hear_book(101);
    rig.hear_book(102);
    CHECK_FALSE(rig.book->is_live());
    rig.hear(*rig.book, {.levels = bids({level(103, 1)})});
    rig.hear_book(103);
    CHECK(rig.book->is_live());
  }
  SUBCASE("muted") {
    rig.pass(3s);
    CHECK(rig.book->why_stale() == "the book is silent, and a new subscription has brought no snapshot");
    CHECK_FALSE(rig.book->is_live());
    rig.hear_book(100);
    CHECK(rig.book->is_live());
  }
}

TEST_CASE("a book is fetched anew before the levels of its snapshot run out, and is never served beyond them") {
  watch_rig rig{"binance"};
  auto first = snapshot_of({});
  for (std::int64_t price = 1'000; price > 900; --price)
    first.levels.bids.push_back(level(price, 1));
  first.bid_edge = whole(901);
  rig.hear(*rig.book, first);
  const auto sweep_above = [&rig](std::int64_t lowest) {
    market_update change{.levels = bids({level(500, 1)})};
    for (std::int64_t price = 1'000; price > lowest; --price)
      change.levels.bids.push_back(level(price, 0));
    rig.hear(*rig.book, change);
  };
  sweep_above(920);
  rig.pass(1s);
  REQUIRE(rig.book->is_live());
  SUBCASE("step by step") {
    sweep_above(919);
  }
  SUBCASE("at one blow") {
    sweep_above(900);
    CHECK_FALSE(rig.book->is_live());
  }
  rig.pass(100ms);
  CHECK((!rig.book->is_live() && rig.book_renewals.size() == 1));
}

TEST_CASE("a channel that Deribit lacked is subscribed again when a reader asks again, and not before") {
  watch_rig rig;
  rig.book->set_unknown(rig.now);
  rig.pass(1min);
  REQUIRE(rig.book_renewals.empty());
  for (int turn = 0; turn < 8; ++turn, rig.pass(1s))
    REQUIRE(rig.topics.want_for("maker", rig.book->name(), rig.now));
  CHECK(rig.book_renewals.size() == 2);
}

TEST_CASE("a ticker that Deribit has left out is asked for again, ever more slowly, while limits need its mark") {
  watch_rig rig;
  rig.ticker->set_unknown(rig.now);
  for (int second = 0; second < 120; ++second, rig.pass(1s))
    REQUIRE(rig.topics.want(rig.ticker->name(), rig.now, true));
  CHECK((rig.ticker_renewals.size() >= 5 && rig.ticker_renewals.size() <= 9));
  rig.hear(*rig.ticker, watch_rig::quote(100));
  CHECK(rig.ticker->is_live());
}

TEST_CASE("a relayed mark price holds no longer than at the node that relays it") {
  watch_rig rig;
  rig.hear(*rig.ticker, watch_rig::quote(100));
  const auto text = market_notification(*rig.ticker, {rig.ticker->latest()}, true, start + 4s);
  const auto update = read_update(parse_json(text).value()["params"], {start + 1h, base::wall_time{7ms}});
  CHECK(update.mark_expires == start + 1h + 1s);
  CHECK((update.mark_at_ms == watch_rig::first_ms && update.received_ms == 7));
}

} // namespace cafnode::gateway::samples
