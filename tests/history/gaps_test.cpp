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

history::whole_span whole_orders(std::int64_t from_ms, std::int64_t to_ms) {
  return {row_kind::orders, "pools", from_ms, to_ms};
}

} // namespace

TEST_CASE("all that is not in a whole span is a gap, and spans that touch become one") {
  history::coverage covered;
  for (const auto& span : {whole_orders(40, 50), whole_orders(10, 20), whole_orders(20, 30)})
    history::add_span(covered.spans, span);
  CHECK(history::gaps_of(covered) == std::vector{missed_orders(0, 10), missed_orders(30, 40)});
  history::take_out(covered, missed_orders(42, 44));
  const history::gap expired{row_kind::orders, "pools", gap_reason::expired, 0, 35};
  history::take_out(covered, expired);
  CHECK(history::gaps_of(covered) == std::vector{expired, missed_orders(35, 40), missed_orders(42, 44)});
}

TEST_CASE("the number of spans is bounded, and the bound only makes gaps wider") {
  history::coverage covered;
  history::add_span(covered.spans, whole_orders(0, 50));
  for (std::int64_t at_ms = 100; at_ms <= 100'000; at_ms += 100)
    history::add_span(covered.spans, whole_orders(at_ms, at_ms + 1));
  CHECK(covered.spans.size() == history::spans_max);
  CHECK(covered.spans.front() == whole_orders(0, 50));
  CHECK(covered.spans.back() == whole_orders(100'000, 100'001));
}

TEST_CASE("what another node lacks as well remains a gap") {
  CHECK(history::filled_parts(missed_orders(10, 50), {missed_orders(50, 60)}) == std::vector{whole_orders(10, 50)});
  CHECK(history::filled_parts(missed_orders(10, 50), {missed_orders(0, 20), missed_orders(30, 40)}) ==
        std::vector{whole_orders(20, 30), whole_orders(40, 50)});
  CHECK(
      history::filled_parts(missed_orders(10, 50), {{row_kind::orders, "pools", gap_reason::expired, 0, 50}}).empty());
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
      CHECK(filler.on_answer(nullptr, now).empty());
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
  CHECK(filler.on_answer(&page, {}).empty());
  page = {.gaps = {missed_orders(0, 12)}, .next = "page 2"};
  CHECK(filler.next_request(gaps, nodes, {}).value().node == "tokyo");
  CHECK(filler.on_answer(&page, {}).empty());
  page = {};
  CHECK(filler.next_request(gaps, nodes, {}).value().wanted.after == "page 2");
  CHECK(filler.on_answer(&page, {}) == std::vector{whole_orders(12, 20)});
}
