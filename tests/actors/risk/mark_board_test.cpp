#include "actors/risk/mark_board.hpp"
#include "tests/actors/risk/risk_samples.hpp"

#include <algorithm>

namespace cafnode::risk {

namespace {

struct mark_fixture {
  mark_board marks;
  mark_board::instrument btc{"deribit", "BTC"};
  base::time_point start{1h};
};

} // namespace

TEST_CASE_FIXTURE(mark_fixture, "the first question for a mark price wakes market data, and may wait for a while") {
  int wakes = 0;
  marks.on_demand([&wakes] { ++wakes; });
  marks.set(btc, dec("100"), start); // nobody wants it yet
  CHECK(marks.ask(btc, start).is_coming);
  CHECK_FALSE(marks.ask(btc, start).mark);
  CHECK_FALSE(marks.ask(btc, start + mark_board::first_within).is_coming);
  CHECK(wakes == 1);
}

TEST_CASE_FIXTURE(mark_fixture, "a mark price goes stale") {
  marks.ask(btc, start);
  marks.set(btc, dec("100"), start);
  CHECK(marks.ask(btc, start + mark_board::fresh_for).mark == dec("100"));
  CHECK_FALSE(marks.ask(btc, start + mark_board::fresh_for + 1ms).mark);
}

TEST_CASE_FIXTURE(mark_fixture, "an instrument is wanted for as long as it is asked for") {
  marks.ask(btc, start);
  marks.ask(btc, start + 1min);
  CHECK(marks.wanted(start + 1min + mark_board::wanted_for).size() == 1);
  CHECK(marks.wanted(start + 2min + mark_board::wanted_for).empty());
}

TEST_CASE_FIXTURE(mark_fixture, "each mark is renewed once a second, a few at a time, until nobody asks for it") {
  const auto renewed_at = [this](base::time_point now) {
    std::size_t count = 0;
    marks.renew(now, 2, [&count](const mark_board::instrument&) { ++count; });
    return count;
  };
  for (const auto* name : {"A", "B", "C"})
    marks.ask({"deribit", name}, start);
  CHECK(renewed_at(start) == 2);
  CHECK(renewed_at(start + 20ms) == 1);
  CHECK(renewed_at(start + 999ms) == 0);
  CHECK(renewed_at(start + 1s) == 2);
  marks.ask({"deribit", "C"}, start + 1min);
  CHECK(renewed_at(start + 2s + mark_board::wanted_for) == 1);
  CHECK(marks.ask({"deribit", "A"}, start + 2s + mark_board::wanted_for).is_new);
}

TEST_CASE_FIXTURE(mark_fixture, "mark prices are bounded, and the one that was asked for least lately goes") {
  marks.ask(btc, start);
  for (std::size_t each = 0; each < mark_board::marks_max; ++each)
    marks.ask({"deribit", std::to_string(each)}, start + 1s);
  const auto wanted = marks.wanted(start + 1s);
  CHECK(wanted.size() == mark_board::marks_max);
  CHECK(std::ranges::count(wanted, btc) == 0);
}

} // namespace cafnode::risk
