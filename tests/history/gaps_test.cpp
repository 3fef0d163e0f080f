#include "history/gap_filler.hpp"
#include "history/gaps.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;
using history::gap_reason;
using history::row_kind;

namespace {

history::gap missed_orders(std::int64_t from_ms, std::int64_t to_ms, std::string source = "pools") {
  return {row_kind::orders, std::move(source), gap_reason::missed, from_ms, to_ms};
}

} // namespace

TEST_CASE("gaps that overlap become one, and their number is bounded without losing any") {
  std::vector<history::gap> gaps;
  history::add_gap(gaps, missed_orders(10, 20));
  history::add_gap(gaps, missed_orders(15, 30));
  CHECK(gaps == std::vector{missed_orders(10, 30)});
  for (std::int64_t at_ms = 100; at_ms <= 100'000; at_ms += 100)
    history::add_gap(gaps, missed_orders(at_ms, at_ms + 1));
  CHECK(gaps.size() == history::gaps_max);
  CHECK(gaps.back().to_ms == 100'001);
}

TEST_CASE("what another node lacks as well remains a gap") {
  CHECK_FALSE(history::remainder_of(missed_orders(10, 50), {missed_orders(50, 60)}));
  CHECK(history::remainder_of(missed_orders(10, 50), {missed_orders(0, 20), missed_orders(30, 40)}) ==
        missed_orders(10, 40));
  const history::gap fills{row_kind::fills, "pools", gap_reason::missed, 10, 50, 100, 200};
  const history::gap expired{row_kind::fills, "pools", gap_reason::expired, 0, 5, 0, 120};
  CHECK(history::remainder_of(fills, {expired}) ==
        history::gap{row_kind::fills, "pools", gap_reason::missed, 10, 50, 100, 120});
}

TEST_CASE("nodes that give nothing are asked one at a time, and ever more rarely") {
  history::gap_filler filler{1};
  const std::vector gaps{missed_orders(10, 20, "own"), missed_orders(10, 20)};
  const std::vector<std::string> nodes{"paris", "tokyo"};
  std::vector<std::string> asked;
  base::time_point now{};
  for (; now < base::time_point{} + 1h; now += 250ms)
    if (const auto request = filler.next_request(gaps, nodes, now)) {
      CHECK(request->wanted.source == "pools");
      CHECK_FALSE(filler.next_request(gaps, nodes, now));
      asked.push_back(request->node);
      CHECK_FALSE(filler.on_answer(nullptr, now));
    }
  REQUIRE(asked.size() >= 20);
  CHECK(asked.size() <= 40);
  CHECK(asked[0] != asked[1]);
  const std::vector<std::string> returned{"london"};
  if (!filler.next_request(gaps, returned, now))
    CHECK(filler.next_request(gaps, returned, now + 1s));
}

TEST_CASE("a gap is not closed on the word of a node that is behind, or that had the gap on an earlier page") {
  history::gap_filler filler{1};
  const std::vector gaps{missed_orders(10, 20)};
  const std::vector<std::string> nodes{"paris", "tokyo"};
  history::batch page{.gaps = {{row_kind::orders, "pools", gap_reason::pending, 90, 99}}};
  REQUIRE(filler.next_request(gaps, nodes, {}));
  CHECK_FALSE(filler.on_answer(&page, {}));
  page = {.gaps = {missed_orders(0, 12)}, .next = "page 2"};
  CHECK(filler.next_request(gaps, nodes, {}).value().node == "tokyo");
  CHECK_FALSE(filler.on_answer(&page, {}));
  page = {};
  CHECK(filler.next_request(gaps, nodes, {}).value().wanted.after == "page 2");
  CHECK(filler.on_answer(&page, {}).value().remainder == missed_orders(10, 12));
}
