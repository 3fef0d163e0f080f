#include "actors/venues/rest/clock_offset.hpp"
#include "actors/venues/rest/history.hpp"
#include "actors/venues/rest/ping_watch.hpp"
#include "tests/actors/venues/bybit_rig.hpp"

namespace cafnode::test::bybit_rig {

TEST_CASE("rest: the clock errs towards the past, and follows a step either way") {
  const auto at = [](int ms) { return base::moment{} + std::chrono::milliseconds{ms}; };
  rest::clock_offset clock;
  clock.heard(-5, at(0).steady, at(0).steady);
  CHECK(!clock.is_known());
  clock.heard(10'000, at(0).steady, at(4000).steady); // slow
  CHECK(clock.at(at(4000)) == 9999);
  clock.heard(14'010, at(4000).steady, at(4020).steady);
  CHECK(clock.at(at(4020)) == 14'009);
  clock.heard(15'010, at(5000).steady, at(9000).steady); // slow again: it changes nothing
  CHECK(clock.at(at(9000)) == 18'989);
  clock.heard(5000, at(9000).steady, at(9020).steady);
  CHECK(clock.at(at(9020)) == 4999);
}

TEST_CASE("rest: a process that is always late judges a silent lane in the end") {
  rest::ping_watch watch{2};
  base::time_point now{};
  CHECK(!watch.ponged(1, now));
  watch.pinged(1, now, 5s);
  for (int i = 0; i < rest::ping_watch::graces_max; ++i)
    CHECK(!watch.silent_lane(now += 1min));
  CHECK(watch.silent_lane(now += 1min) == lane{1});
}

TEST_CASE("rest: all trades are read from a list that has the newest first, and is too long") {
  constexpr std::int64_t week_ms = std::int64_t{7} * 24 * 3'600'000;
  constexpr std::size_t rows_max = 50;
  std::vector<std::int64_t> times; // the newest first
  const auto trade_from = [&](std::int64_t first_ms, std::int64_t count, std::int64_t every_ms) {
    while (count-- > 0)
      times.push_back(first_ms + count * every_ms);
  };
  SUBCASE("a few more than fit") {
    trade_from(3'600'000, 52, 1);
  }
  SUBCASE("a busy week") {
    trade_from(2, 20'000, week_ms / 20'000);
  }
  SUBCASE("bursts at both ends") {
    trade_from(week_ms - 1'000, 500, 1);
    trade_from(2, 500, 1);
  }
  std::set<std::int64_t> read;
  std::int64_t from_ms = 1;
  for (std::size_t question = 0; from_ms != 0; ++question) {
    REQUIRE(question < 100 + times.size() / 4);
    rest::fill_span span{1, {}, from_ms};
    rest::list_outcome<venues::fill_report> list;
    do {
      list = {};
      for (const auto at_ms : times)
        if (at_ms >= span.from_ms && (span.until_ms == 0 || at_ms <= span.until_ms)) {
          list.is_too_long = list.rows.size() == rows_max;
          if (!list.is_too_long)
            list.rows.emplace_back().at_ms = at_ms;
        }
    } while (span.cut(list, week_ms));
    REQUIRE_FALSE(list.is_too_long);
    const auto page = span.listed(list);
    for (const auto& fill : page.fills)
      read.insert(fill.at_ms);
    from_ms = page.has_more ? page.next_ms() : 0;
  }
  CHECK(read.size() == times.size());
}

} // namespace cafnode::test::bybit_rig
