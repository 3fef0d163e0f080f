#include "actors/session/gate/trade_searches.hpp"
#include "actors/venues/registry.hpp"

#include <doctest/doctest.h>

namespace cafnode::session::gate {

namespace {

struct search_fixture {
  void add_options(std::int64_t count) {
    for (std::int64_t strike = 0; strike < count; ++strike)
      searches.add("BTC-25JUN27-" + std::to_string(strike) + "-C", 1'000 + strike);
  }

  /// Answers each question with its last page.
  int count_questions() {
    int questions = 0;
    for (; !searches.empty(); ++questions) {
      static_cast<void>(searches.next(lists));
      CHECK(searches.answered(0).empty());
    }
    return questions;
  }

  venues::wide_lists lists = venues::find_venue("deribit")->orders.wide_lists;
  trade_searches searches;
};

} // namespace

TEST_CASE_FIXTURE(search_fixture, "the trades of a few instruments are searched one by one") {
  add_options(10);
  CHECK(count_questions() == 10);
}

TEST_CASE_FIXTURE(search_fixture, "those of a chain are searched in its currency's list, each from its own time") {
  add_options(1'000);
  searches.add("ETH-PERPETUAL", 1);
  CHECK(searches.next(lists).instrument == "BTC");
  CHECK(searches.next(lists).since_ms == 1'000);
  CHECK(searches.is_wanted("BTC-25JUN27-5-C", 1'005));
  CHECK_FALSE(searches.is_wanted("BTC-25JUN27-5-C", 1'004));
  CHECK_FALSE(searches.is_wanted("BTC-PERPETUAL", 5'000));
  CHECK(searches.answered(1'500).empty());
  CHECK(searches.next(lists).since_ms == 1'500);
  CHECK(count_questions() == 2);
}

TEST_CASE_FIXTURE(search_fixture, "without that list they are searched one by one, and no search lasts for ever") {
  add_options(20);
  int failures = 0;
  int given_up = 0;
  for (; !searches.empty(); ++failures) {
    static_cast<void>(searches.next(lists));
    given_up += searches.failed() ? 1 : 0;
  }
  CHECK(failures == 1 + 20 * trade_searches::failures_max);
  CHECK(given_up == 20);
  add_options(20);
  CHECK(count_questions() == 1);
}

TEST_CASE_FIXTURE(search_fixture, "a long search hands over what is left of each instrument") {
  add_options(1'000);
  trade_searches::start_times rest;
  while (!searches.empty())
    rest = searches.answered(searches.next(lists).since_ms + 1);
  REQUIRE(rest.size() == 1'000);
  CHECK(rest.at("BTC-25JUN27-0-C") == 1'000 + 10 * trade_searches::pages_max);
  CHECK(rest.at("BTC-25JUN27-999-C") == 1'999);
}

} // namespace cafnode::session::gate
