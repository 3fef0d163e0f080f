#include "actors/orders/position_check.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

using namespace cafnode::orders;
using cafnode::base::numeric;
using cafnode::test::whole;
using verdict = position_finding::verdict;

namespace {

const std::string perpetual = "BTC-PERPETUAL";

position_sizes size(std::int64_t value) {
  return {{perpetual, whole(value)}};
}

/// An account on which we have filled `ours` of what it holds.
struct desk {
  void compare(std::int64_t exchange, std::int64_t ours) {
    now = {size(ours), {}, {perpetual}};
    compare(exchange, now, now);
  }

  void compare(std::int64_t exchange, const own_positions& before, const own_positions& after) {
    at_ms += 10'000;
    check.compare(before, {size(exchange), at_ms, [](std::string_view) { return true; }}, after);
  }

  bool is_doubted() const { return !check.doubted().empty(); }

  position_finding explain(std::vector<unknown_trade> trades) {
    return check.explain(perpetual, std::move(trades), now);
  }

  position_check check;
  own_positions now;
  std::int64_t at_ms = 1'000'000;
};

/// One that has held 100 of its own since before our first order.
desk agreed() {
  desk one;
  one.compare(100, {}, {});
  return one;
}

} // namespace

SCENARIO("what an account held before our first order is no difference") {
  auto one = agreed();
  CHECK(one.check.lines().at(perpetual).beside == whole(100));
  one.compare(110, 10);
  one.compare(90, -10);
  CHECK_FALSE(one.is_doubted());
  CHECK_FALSE(one.check.is_unsure());
}

SCENARIO("lists from before the trade that made the baseline raise no alarm") {
  desk one;
  const auto changed_ms = one.at_ms - 1000;
  one.check.compare({}, {size(100), one.at_ms, [](std::string_view) { return true; }, {}, {{perpetual, changed_ms}}},
                    {});
  one.compare(0, {}, {});
  one.compare(0, {}, {});
  REQUIRE(one.is_doubted());
  REQUIRE(one.explain({}).what == verdict::open);
  WHEN("they catch up") {
    one.compare(100, {}, {});
    CHECK_FALSE(one.check.is_unsure());
  }
  WHEN("they have that trade, and the position stays gone") {
    const std::vector<unknown_trade> trades{{"t1", whole(100), changed_ms - 2}};
    one.compare(0, {}, {});
    REQUIRE(one.explain(trades).what == verdict::open); // the positions were read before the trades had caught up
    one.compare(0, {}, {});
    CHECK(one.explain(trades).what == verdict::differs);
  }
  WHEN("no trade ever shows, since funding has dated the position") {
    while (one.explain({}).what == verdict::open && one.at_ms < changed_ms + 2 * position_check::late_trades_ms)
      one.compare(0, {}, {});
    CHECK(one.at_ms <= changed_ms + position_check::late_trades_ms + 20'000);
  }
}

SCENARIO("a trade that is dated after the baseline which has it explains no later change") {
  desk one;
  const auto listed_ms = one.at_ms;
  const auto changed_ms = listed_ms + 2500; // the exchange's clock was set back in between
  one.check.compare({}, {size(100), listed_ms, [](std::string_view) { return true; }, {}, {{perpetual, changed_ms}}},
                    {});
  const std::vector<unknown_trade> trades{
      {"t2", whole(-21), listed_ms + 1000}, {"t1", whole(100), changed_ms}, {"t3", whole(23), listed_ms + 5000}};
  auto found = verdict::open;
  for (int comparisons = 0; comparisons < 5 && found == verdict::open; ++comparisons) {
    one.compare(102, {}, {});
    found = one.is_doubted() ? one.explain(trades).what : verdict::open;
  }
  CHECK(found == verdict::others);
}

SCENARIO("where we have neither fills nor orders, all that the account holds is from before") {
  desk one;
  one.compare(100, {}, {});
  CHECK(one.check.lines().at(perpetual).agreed_ms != 0);
  CHECK(one.check.lines().at(perpetual).beside == whole(100));
}

SCENARIO("what the account held is believed when it was the same twice") {
  desk one;
  one.compare(100, 0); // a fill of 10 was not told yet
  one.compare(100, 10);
  CHECK(one.check.lines().at(perpetual).agreed_ms == 0);
  one.compare(100, 10);
  CHECK(one.check.lines().at(perpetual).beside == whole(90));
}

SCENARIO("fills that were told after the first comparison are no difference, and what comes later is") {
  desk one;
  for (int i = 0; i < 2; ++i)
    one.compare(50, 0); // 50 were filled of an order of ours, and nobody has heard of it
  for (int i = 0; i < 2; ++i)
    one.compare(50, 50);
  REQUIRE(one.is_doubted());
  CHECK(one.explain({}).what == verdict::open);
  CHECK(one.check.lines().at(perpetual).beside.is_zero());
  one.compare(60, 60);
  CHECK_FALSE(one.check.is_unsure());
  for (int i = 0; i < 2; ++i)
    one.compare(60, 70);
  CHECK(one.explain({}).what == verdict::open); // it follows a fill of ours
  one.compare(60, 70);
  CHECK(one.explain({}).what == verdict::differs);
}

SCENARIO("what the account held is certain once it was the same while we had no orders there") {
  desk one;
  one.compare(100, 0);
  one.compare(100, 0);
  const own_positions idle{size(0), {}, {}};
  one.compare(100, idle, idle);
  one.compare(110, 0);
  one.compare(110, 0);
  CHECK(one.explain({}).what == verdict::differs);
}

SCENARIO("what moved when an account was compared for the first time is compared again soon") {
  desk one;
  one.compare(10, {size(0), {}, {}}, {size(10), {}, {}});
  CHECK(one.check.is_unsure());
}

SCENARIO("a change that no trade explains is told once, after it was seen twice") {
  auto one = agreed();
  one.compare(110, 10);
  one.compare(130, 10);
  CHECK_FALSE(one.is_doubted());
  one.compare(130, 10);
  REQUIRE(one.is_doubted());
  const auto found = one.explain({});
  CHECK(found.what == verdict::differs);
  CHECK(found.exchange == whole(130));
  CHECK(found.expected == whole(110));
  one.compare(130, 10);
  one.compare(130, 10);
  CHECK_FALSE(one.check.is_unsure());
}

SCENARIO("trades of others explain a change, and are part of the account from then on") {
  auto one = agreed();
  one.compare(105, 0);
  one.compare(105, 0);
  const auto agreed_ms = one.check.lines().at(perpetual).agreed_ms;
  const unknown_trade counted{"t1", whole(7), agreed_ms - 1, false}; // was in the figure at the last agreement
  const unknown_trade one_more{"t2", whole(5), agreed_ms + 8'000, false};
  const unknown_trade later{"t3", whole(3), one.at_ms + 1, false}; // came after the exchange had answered
  const auto found = one.explain({later, counted, one_more});
  CHECK(found.what == verdict::others);
  CHECK(found.trades == std::vector<std::string>{"t2"});
  CHECK(one.check.lines().at(perpetual).beside == whole(105));
}

SCENARIO("a fill of ours that its ledger does not have yet is no alarm, and not for ever beside ours") {
  auto one = agreed();
  one.compare(110, 0);
  one.compare(110, 0);
  CHECK(one.explain({{"t1", whole(10), one.at_ms - 5'000, true}}).what == verdict::open);
  WHEN("the ledger has it") {
    one.compare(110, 10);
    THEN("they agree") {
      CHECK_FALSE(one.check.is_unsure());
    }
  }
}

SCENARIO("a trade between two of our orders is no alarm while one ledger has it and the other has not") {
  auto one = agreed();
  const auto traded_ms = one.at_ms + 1000;
  for (int i = 0; i < 15; ++i)
    one.compare(100, 0); // neither knows of it
  for (int i = 0; i < 2; ++i)
    one.compare(100, 10);
  REQUIRE(one.check.trades_from_ms(perpetual) > traded_ms);
  CHECK(one.explain({}).what == verdict::open);
  one.compare(100, 10);
  REQUIRE(one.check.trades_from_ms(perpetual) < traded_ms);
  WHEN("the earlier trades have the other side") {
    const std::vector<unknown_trade> trades{{"t0", whole(3), traded_ms - 1, false},
                                            {"t1", whole(-10), traded_ms, true}};
    CHECK(one.explain(trades).what == verdict::open);
    one.compare(100, 10);
    CHECK(one.explain(trades).what == verdict::open);
    one.compare(100, 0);
    CHECK_FALSE(one.check.is_unsure());
  }
  WHEN("they have only a trade of others, which was in the figures") {
    CHECK(one.explain({{"t1", whole(-10), traded_ms, false}}).what == verdict::differs);
  }
  WHEN("they are too many to be read") {
    one.compare(100, 10);
    CHECK(one.check.trades_from_ms(perpetual) > traded_ms);
    CHECK(one.explain({}).what == verdict::differs);
  }
}

SCENARIO("a fill that is learned late is no alarm if a liquidation had offset it") {
  auto one = agreed();
  const auto traded_ms = one.at_ms + 1000;
  for (int i = 0; i < 15; ++i)
    one.compare(100, 0);
  const auto agreed_ms = one.at_ms;
  for (int i = 0; i < 2; ++i)
    one.compare(100, 10);
  REQUIRE(one.explain({}).what == verdict::open);
  one.compare(100, 10);
  const unknown_trade before{"t0", whole(3), traded_ms - 60'000, false};
  const unknown_trade liquidation{"t2", whole(-10), traded_ms + 1000, false};
  WHEN("the fill is older than the agreement") {
    const auto found = one.explain({before, {"t1", whole(10), traded_ms, true, true}, liquidation});
    CHECK(found.what == verdict::others);
    CHECK(found.trades == std::vector<std::string>{"t2"});
    CHECK(one.check.lines().at(perpetual).beside == whole(90));
  }
  WHEN("the fill came after the agreement") {
    CHECK(one.explain({before, liquidation, {"t1", whole(10), agreed_ms + 1000, true, true}}).what == verdict::differs);
  }
  WHEN("no trade has offset it") {
    CHECK(one.explain({before, {"t1", whole(10), traded_ms, true, true}}).what == verdict::differs);
  }
}

SCENARIO("a fill that a lagging node took for what the account held is counted once") {
  auto one = agreed();
  unknown_trade fill{"t1", whole(10), one.at_ms - 1000, true, true};
  for (int i = 0; i < 2; ++i)
    one.compare(100, 10);
  REQUIRE(one.explain({}).what == verdict::open);
  WHEN("nothing else has changed") {
    AND_WHEN("it is dated before the baseline") {}
    AND_WHEN("the baseline's list is dated a moment too early") {
      fill.at_ms += 1002;
    }
    one.compare(100, 10);
    CHECK(one.explain({fill}).what == verdict::open);
    one.compare(100, 10);
    CHECK_FALSE(one.check.is_unsure());
    CHECK(one.check.lines().at(perpetual).beside == whole(90));
  }
  WHEN("the position has changed without a trade too") {
    one.compare(103, 10);
    REQUIRE(one.explain({fill}).what == verdict::open); // its trade may not be listed yet
    one.compare(103, 10);
    CHECK(one.explain({fill}).what == verdict::differs);
  }
}

SCENARIO("an instrument that was left out of a comparison did not agree then") {
  desk one;
  const own_positions ours{size(10), {}, {}}; // it has closed what the account held
  one.check.compare(ours, {{}, one.at_ms, [](std::string_view) { return false; }}, ours);
  for (int i = 0; i < 2; ++i)
    one.compare(0, ours, ours);
  CHECK_FALSE(one.is_doubted());
  CHECK(one.check.lines().at(perpetual).beside == whole(-10));
}

SCENARIO("nothing is concluded while fills are on their way") {
  auto one = agreed();
  WHEN("an order is in doubt") {
    const own_positions doubtful{size(0), {perpetual}, {}};
    for (int i = 0; i < 3; ++i)
      one.compare(110, doubtful, doubtful);
    THEN("a difference means nothing") {
      CHECK_FALSE(one.is_doubted());
    }
  }
  WHEN("a fill came while the exchange was asked") {
    for (int i = 0; i < 3; ++i)
      one.compare(110, {size(0), {}, {}}, {size(5), {}, {}});
    THEN("a difference means nothing") {
      CHECK_FALSE(one.is_doubted());
    }
  }
  WHEN("a buy and a sell come while the trades are read") {
    one.compare(110, 0);
    one.compare(110, 0);
    THEN("it is compared again, although our size is the same") {
      CHECK(one.explain({{"t1", whole(10), one.at_ms - 5, true, true}, {"t2", whole(-10), one.at_ms + 5, true, true}})
                .what == verdict::open);
    }
  }
  WHEN("a fill comes while the trades are read") {
    one.compare(110, 0);
    one.compare(110, 0);
    one.now = {size(10), {}, {}};
    THEN("it is compared again before anything is said") {
      CHECK(one.explain({}).what == verdict::open);
    }
  }
}

SCENARIO("a difference is no alarm while the exchange's trades lack our latest fill") {
  auto one = agreed();
  const unknown_trade fill{"t1", whole(10), one.at_ms + 1000, true, true};
  const auto verdict_with = [&](std::vector<unknown_trade> trades) {
    one.compare(100, 10);
    return one.check.explain(perpetual, std::move(trades), one.now, fill).what;
  };
  one.compare(100, 10);
  for (int i = 0; i < 20; ++i)
    REQUIRE(verdict_with({}) == verdict::open);
  CHECK(verdict_with({fill}) == verdict::open); // the positions were read before
  CHECK(verdict_with({fill}) == verdict::open); // it looks back
  CHECK(verdict_with({fill}) == verdict::differs);
}

SCENARIO("a trade of others that a stale agreement lacked explains a change, once") {
  auto one = agreed();
  const unknown_trade trade{"t1", whole(5), one.at_ms - 20'000, false};
  for (int i = 0; i < 2; ++i)
    one.compare(105, 0);
  REQUIRE(one.check.trades_from_ms(perpetual) < trade.at_ms);
  CHECK(one.explain({trade}).what == verdict::others);
  WHEN("the position changes by as much again") {
    for (int i = 0; i < 2; ++i)
      one.compare(110, 0);
    CHECK(one.explain({trade}).what == verdict::differs);
  }
  WHEN("the lists fall back to before it") {
    for (int i = 0; i < 2; ++i)
      one.compare(100, 0);
    CHECK(one.explain({}).what == verdict::open);
  }
}

SCENARIO("a fill of ours that a stale agreement lacked is learned before anything is said") {
  auto one = agreed();
  const unknown_trade fill{"t1", whole(-3), one.at_ms + 1000, true};
  const unknown_trade learned{"t1", whole(-3), fill.at_ms, true, true};
  const unknown_trade other{"t2", whole(50), one.at_ms + 2000, false};
  one.compare(100, 0); // the list is older than both trades
  one.compare(147, 0);
  const auto verdict_with = [&one](std::int64_t ours, std::vector<unknown_trade> trades) {
    one.compare(147, ours);
    return one.explain(std::move(trades)).what;
  };
  WHEN("a trade of others makes up the rest") {
    for (int i = 0; i < 5; ++i)
      REQUIRE(verdict_with(0, {fill, other}) == verdict::open);
    CHECK(verdict_with(-3, {learned, other}) == verdict::others);
    one.compare(147, -3);
    CHECK_FALSE(one.check.is_unsure());
  }
  WHEN("nothing makes up the rest, and no ledger takes the fill") {
    CHECK(verdict_with(0, {fill}) == verdict::open);
    CHECK(verdict_with(0, {fill}) == verdict::differs);
  }
}

SCENARIO("what expires leaves no difference") {
  auto one = agreed();
  one.check.compare({}, {{}, 2'000'000, [](std::string_view) { return false; }}, {});
  CHECK(one.check.lines().empty());
}

SCENARIO("an instrument that was never traded before begins with nothing beside ours") {
  auto one = agreed();
  const own_positions ours{{{perpetual, {}}, {"ETH-PERPETUAL", whole(5)}}, {}, {}};
  for (int i = 0; i < 2; ++i) {
    const position_sizes listed{{perpetual, whole(100)}, {"ETH-PERPETUAL", whole(7)}};
    one.at_ms += 10'000;
    one.check.compare(ours, {listed, one.at_ms, [](std::string_view) { return true; }}, ours);
  }
  CHECK(one.check.doubted() == std::vector<std::string>{"ETH-PERPETUAL"});
}

SCENARIO("a ledger with fills from before changes nothing by joining an account") {
  auto one = agreed();
  one.check.take_in(size(30));
  one.compare(100, 30);
  CHECK_FALSE(one.check.is_unsure());
}

SCENARIO("a baseline from a list that lacked our last fills is corrected, once") {
  desk one;
  one.now = {size(30), {}, {}};
  one.compare(120, one.now, one.now); // the account held 100 before, and the list lacks our last 10
  one.compare(120, one.now, one.now);
  const std::vector<unknown_trade> fills{{"1", whole(20), 980'000, true, true},
                                         {"2", whole(10), 1'005'000, true, true}};
  const auto verdict_at = [&](std::int64_t exchange) {
    one.compare(exchange, one.now, one.now);
    one.compare(exchange, one.now, one.now);
    REQUIRE(one.is_doubted());
    return one.explain(fills).what;
  };
  WHEN("the list catches up") {
    CHECK(verdict_at(130) == verdict::open);
    one.compare(130, one.now, one.now);
    CHECK_FALSE(one.check.is_unsure());
    CHECK(one.check.lines().at(perpetual).beside == whole(100));
    CHECK(verdict_at(140) == verdict::differs);
  }
  WHEN("the position changes by another amount") {
    CHECK(verdict_at(140) == verdict::differs);
  }
}
