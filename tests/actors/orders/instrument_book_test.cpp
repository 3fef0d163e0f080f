#include "actors/orders/instrument_book.hpp"
#include "tests/actors/orders/instrument_samples.hpp"

#include <doctest/doctest.h>

#include <atomic>
#include <thread>

using namespace cafnode;
using namespace std::chrono_literals;
using orders::instrument_book;
using test::later;
using test::terms;

namespace {

base::time_point at(base::duration by) {
  return later(by).steady;
}

/// A book that the first reader has read at `listing_time`.
struct read_book : instrument_book {
  read_book() {
    REQUIRE(ask_turn(1, at(0s)).granted);
    has_read(1, test::sample_instruments(), true, at(0s));
  }
};

} // namespace

SCENARIO("before the first reading nothing is refused but what can be on no exchange") {
  instrument_book book;
  CHECK_FALSE(book.why_not(terms("NOPE", "0.123", "0.3"), later(0s)));
  CHECK(book.why_not(terms("", "1"), later(0s)).has_value());
  CHECK(book.currency_of("BTC-PERPETUAL") == "");
  CHECK(book.table() == nullptr);
}

SCENARIO("after it orders are held against the rules, and queries know their currency") {
  read_book book;
  CHECK(book.why_not(terms("BTC-PERPETUAL", "10", "0.3"), later(0s)).has_value());
  CHECK_FALSE(book.why_not(terms("BTC-PERPETUAL", "10", "0.5"), later(0s)));
  CHECK(book.currency_of("ETH_USDC-PERPETUAL") == "USDC");
  CHECK(book.currency_of("NOPE") == "");
}

SCENARIO("one connection reads at a time, and one that does not finish is followed by another") {
  instrument_book book;
  REQUIRE(book.ask_turn(1, at(0s)).granted);
  CHECK_FALSE(book.ask_turn(2, at(1s)).granted);
  CHECK_FALSE(book.ask_turn(2, at(59s)).granted);
  CHECK(book.ask_turn(2, at(60s)).granted);
  WHEN("the first one comes back with the list") {
    book.has_read(1, test::sample_instruments(), true, at(61s));
    CHECK(book.table() != nullptr);
    CHECK_FALSE(book.ask_turn(3, at(62s)).granted); // the second still reads
  }
}

SCENARIO("a reading that came to nothing is tried again after a while, by whoever asks") {
  instrument_book book;
  REQUIRE(book.ask_turn(1, at(0s)).granted);
  book.gave_up(1, at(1s));
  const auto turn = book.ask_turn(2, at(2s));
  CHECK_FALSE(turn.granted);
  CHECK(turn.wait == instrument_book::all_look_at_first);
  CHECK_FALSE(book.ask_turn(2, at(10s)).granted);
  CHECK(book.ask_turn(2, at(11s)).granted);
  WHEN("somebody gives up who does not read") {
    book.gave_up(1, at(12s));
    CHECK_FALSE(book.ask_turn(1, at(30s)).granted);
  }
}

SCENARIO("the list is read anew every hour") {
  read_book book;
  CHECK_FALSE(book.ask_turn(2, at(59min)).granted);
  CHECK(book.ask_turn(2, at(60min)).granted);
}

SCENARIO("a list that is in doubt is read anew soon") {
  read_book book;
  WHEN("the exchange refuses what the rules allow") {
    book.doubt();
    CHECK_FALSE(book.ask_turn(1, at(4s)).granted);
    CHECK(book.ask_turn(1, at(5s)).granted);
    book.has_read(1, test::sample_instruments(), true, at(5s));
    CHECK_FALSE(book.ask_turn(1, at(10min)).granted);
  }
  WHEN("an instrument is ordered that may be new") {
    CHECK_FALSE(book.why_not(terms("BTC-23SEP26", "10", "1"), later(61s)));
    CHECK(book.ask_turn(1, at(62s)).granted);
  }
  WHEN("one is ordered that the list has, or that no exchange can take") {
    CHECK_FALSE(book.why_not(terms("BTC-PERPETUAL", "10", "1"), later(61s)));
    CHECK(book.why_not(terms("BTC-PERPETUAL", "0", "1"), later(30s)).has_value());
    CHECK_FALSE(book.ask_turn(1, at(62s)).granted);
  }
}

SCENARIO("refusals by the rules have them read again, ever more slowly down to once a minute") {
  read_book book;
  std::vector<int> read_at;
  const auto refuse_each_second = [&](int from, int to) {
    for (int second = from; second <= to; ++second) {
      const std::chrono::seconds now{second};
      REQUIRE(book.why_not(terms("BTC-PERPETUAL", "10", "0.3"), later(now)).has_value());
      if (book.ask_turn(1, at(now)).granted) {
        book.has_read(1, test::sample_instruments(), true, at(now));
        read_at.push_back(second);
      }
    }
  };
  refuse_each_second(1, 200);
  refuse_each_second(1000, 1010); // after a calm
  CHECK(read_at == std::vector{5, 15, 35, 75, 135, 195, 1000, 1005});
}

SCENARIO("readings that fail are tried ever more slowly, and no sooner than the exchange asks") {
  instrument_book book;
  for (const auto wait : {10s, 20s, 40s, 80s, 160s, 300s, 300s})
    CHECK(book.failed(1, at(0s)) == wait);
  CHECK_FALSE(book.ask_turn(1, at(299s)).granted);
  REQUIRE(book.ask_turn(1, at(300s)).granted);
  book.has_read(1, test::sample_instruments(), true, at(300s));
  CHECK(book.failed(1, at(400s)) == 10s);
  CHECK(book.failed(1, at(400s), 7min) == 7min);
  CHECK(book.failed(1, at(400s), 48h) == 1h);
}

SCENARIO("when the connection that read last has ended, the next one looks for doubts as often") {
  read_book book;
  book.gave_up(1, at(1s));
  CHECK(book.ask_turn(2, at(2s)).wait == instrument_book::keeper_looks);
}

SCENARIO("who has read last looks for doubts more often than the others") {
  read_book book;
  CHECK(book.ask_turn(1, at(1s)).wait == instrument_book::keeper_looks);
  CHECK(book.ask_turn(2, at(1s)).wait == instrument_book::others_look);
}

SCENARIO("orders are checked while the list is replaced") {
  read_book book;
  std::atomic<bool> done = false;
  std::atomic<int> wrong = 0;
  std::thread orders{[&] {
    while (!done)
      wrong += book.why_not(terms("BTC-PERPETUAL", "10", "0.5"), later(0s)) ? 1 : 0;
  }};
  for (int i = 0; i < 1000; ++i)
    book.has_read(1, test::sample_instruments(), true, at(0s));
  done = true;
  orders.join();
  CHECK(wrong == 0);
}

SCENARIO("a first reading that something waits for is tried again sooner") {
  orders::instrument_book book;
  const base::time_point now{};
  REQUIRE(book.ask_turn(1, now).granted);
  book.doubt();
  CHECK(book.failed(1, now) == orders::instrument_book::retry_after / 10);
}

SCENARIO("a doubt after a first reading that came to nothing shortens the wait, but not what the exchange asked for") {
  instrument_book book;
  REQUIRE(book.ask_turn(1, at(0s)).granted);
  base::duration due = 1s;
  WHEN("it failed") {
    book.failed(1, at(0s));
  }
  WHEN("its reader ended") {
    book.gave_up(1, at(0s));
  }
  WHEN("many have failed") {
    for (int i = 0; i < 10; ++i)
      book.failed(1, at(0s));
    due = instrument_book::awaited_retry_max;
  }
  WHEN("the exchange asked for a wait") {
    book.failed(1, at(0s), 5s);
    due = 5s;
  }
  const auto unhurried = book.ask_turn(2, at(due));
  CHECK_FALSE(unhurried.granted);
  CHECK(unhurried.wait == instrument_book::all_look_at_first);
  book.doubt();
  CHECK_FALSE(book.ask_turn(2, at(due - 1ms)).granted);
  CHECK(book.ask_turn(2, at(due)).granted);
}
