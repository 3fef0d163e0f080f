#include "actors/pool/plan/cancel_bound.hpp"
#include "actors/pool/plan/cancel_times.hpp"
#include "runtime/observe/metric_names.hpp"

#include <doctest/doctest.h>

#include <numeric>

namespace cafnode::pool {

using namespace std::chrono_literals;

TEST_CASE("the bound of a cancel grows with the open orders, at the pace of a node with one connection") {
  const session::rate_limits credits{.matching = {16, 4}};
  CHECK(cancel_bound(credits, {1, 1, 4}) == 9s);
  CHECK(cancel_bound(credits, {4, 4, 4, 1000}) == 12s);
  CHECK(cancel_bound(credits, {4, 4, 10, 1000}) == 18s);
  CHECK(cancel_bound(credits, {4, 4, 10, 0}) == 58s);    // alone, it has only the floor of its share
  CHECK(cancel_bound(credits, {2, 10, 6, 1000}) == 13s); // a quarter for the node, a twentieth for its connection
  CHECK(cancel_bound(credits, {0, 0, 0}) == 8250ms);
}

TEST_CASE("where a rule counts cancels, the bound counts its windows and no other rule's") {
  session::rate_limits limits{.matching = {1, 1}};
  limits.rules = {{.endpoints = venues::endpoint_place, .limit = 1},
                  {.endpoints = venues::endpoint_cancel, .limit = 8}};
  CHECK(cancel_bound(limits, {4, 4, 2, 1000}) == 9250ms);
  CHECK(cancel_bound(limits, {4, 4, 3, 1000}) == 10500ms);
  CHECK(cancel_bound(limits, {20, 20, 2}) == 10500ms); // a node has one slot at least
}

TEST_CASE("an order is timed once, from its first sight until it is gone") {
  cancel_times times;
  const base::time_point start{};
  times.begin({"q-1", 1}, start);
  times.begin({"q-1", 2}, start);
  times.end({"q-1", 1}, start + 30ms);
  CHECK_FALSE(times.look(8s, start + 30ms));
  times.begin({"q-1", 2}, start + 500ms);
  times.end({"q-1", 2}, start + 700ms);
  times.end({"q-1", 2}, start + 1h);
  CHECK_FALSE(times.look(8s, start + 1h));
  CHECK(times.counts().at(0) == 1);
  CHECK(times.counts().at(4) == 1);
  CHECK(std::accumulate(times.counts().begin(), times.counts().end(), std::uint64_t{0}) == 2);
  CHECK(times.sum() == 730ms);
}

TEST_CASE("orders that pass their highest bound raise one alarm, and the next only after all of them are gone") {
  cancel_times times;
  const base::time_point start{};
  times.begin({"q-1", 1}, start);
  CHECK_FALSE(times.look(20s, start));
  times.begin({"q-2", 1}, start + 20s);
  CHECK_FALSE(times.look(9s, start + 20s));
  const auto late = times.look(9s, start + 21s);
  REQUIRE(late);
  CHECK((late->order.first == "q-1" && late->bound == 20s && late->waited == 21s));
  CHECK_FALSE(times.look(9s, start + 30s));
  CHECK(times.overdue() == 2);
  times.end({"q-1", 1}, start + 41s);
  times.end({"q-2", 1}, start + 41s);
  times.begin({"q-1", 2}, start + 41s, 5s);
  CHECK_FALSE(times.look(9s, start + 41s));
  CHECK(times.overdue() == 0);
  CHECK_FALSE(times.look(9s, start + 55s));
  CHECK(times.look(9s, start + 56s));
}

TEST_CASE("the metric has the buckets that are counted") {
  const auto& bounds = observe::metric::pool_cancel.bounds;
  REQUIRE(bounds.size() == cancel_times::edges_ms.size());
  for (std::size_t each = 0; each < bounds.size(); ++each)
    CHECK(bounds[each] * 1000 == doctest::Approx(static_cast<double>(cancel_times::edges_ms.at(each))));
}

} // namespace cafnode::pool
