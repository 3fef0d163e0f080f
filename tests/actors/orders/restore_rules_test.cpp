#include "actors/orders/restore_rules.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::test;
using namespace std::chrono_literals;

SCENARIO("a day order may be placed again only while it cannot arrive after the end of its day") {
  constexpr std::int64_t eight_ms = std::chrono::milliseconds{std::chrono::days{20'000} + 8h}.count();
  ledger_desk desk;
  auto one = desk.at(desk.place());
  one.placed_ms = eight_ms - 1000;
  CHECK_FALSE(outlives_its_day(one, eight_ms, 0, 8h));
  one.asked.tif = venues::time_in_force::good_til_day;
  CHECK(outlives_its_day(one, eight_ms, 0, 8h));
  CHECK_FALSE(outlives_its_day(one, eight_ms - 1, 0, 8h));
  CHECK_FALSE(outlives_its_day(one, eight_ms + 5000, 2000, 8h)); // our clock is behind
  one.attempts.front().report.created_ms = eight_ms;             // it arrived in the new day
  CHECK_FALSE(outlives_its_day(one, eight_ms + 86'399'999, 0, 8h));
}

SCENARIO("an instrument has ended when it has expired or a complete list lacks it, not when it is locked") {
  venues::instrument_rules locked;
  locked.name = "BTC-26MAR27";
  locked.state = venues::instrument_state::paused;
  locked.expires_ms = 1000;
  const instrument_table complete{{locked}, true, {}};
  CHECK_FALSE(has_ended(complete, locked.name, 999));
  CHECK(has_ended(complete, locked.name, 1000));
  CHECK(has_ended(complete, "BTC-25SEP26", 0));
  CHECK_FALSE(has_ended(instrument_table{{locked}, false, {}}, "BTC-25SEP26", 0));
}
