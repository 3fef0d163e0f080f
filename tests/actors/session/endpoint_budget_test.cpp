// Limits per endpoint and instrument, and the poll that the connections of an account share.
#include "actors/session/endpoint_budget.hpp"
#include "actors/session/open_order_poll.hpp"
#include "runtime/base/rng.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace cafnode::session {

namespace {

using namespace std::chrono_literals;

constexpr charge placing{venues::endpoint_place, "A"};
constexpr charge cancelling{venues::endpoint_cancel, "A"};

struct endpoint_rig {
  explicit endpoint_rig(bool per_instrument = false) {
    budget.use({{venues::endpoint_place, per_instrument, 8, 1s}, {venues::endpoint_cancel, per_instrument, 8, 1s}});
    budget.share(1000, now - 1h);
  }

  /// Takes all slots that are free; the requests are answered at once, or never.
  int burst(const charge& what, bool is_answered = true) {
    int sent = 0;
    for (; budget.wait_for(what, now) == base::duration{} && sent < 100; ++sent) {
      budget.take(what);
      if (is_answered)
        budget.answered(what, now);
    }
    return sent;
  }

  endpoint_budget budget;
  base::time_point now{2h};
};

} // namespace

SCENARIO("while cancels are unanswered, a share grows by one slot until the exchange answers") {
  endpoint_rig rig;
  rig.budget.share(500, rig.now);
  CHECK(rig.burst(cancelling, false) == 4);
  rig.budget.share(1000, rig.now);
  rig.now += 2s;
  CHECK(rig.burst(cancelling, false) == 1);
  rig.budget.lost(cancelling, rig.now, {});
  rig.now += 2s;
  CHECK(rig.burst(cancelling, false) == 1);
  rig.budget.answered(cancelling, rig.now);
  CHECK(rig.burst(cancelling, false) == 0); // The other node's cancels may have arrived only now.
  rig.now += 2s;
  CHECK(rig.burst(cancelling, false) == 4);
}

SCENARIO("cancels that were lost in a stall during a takeover count from the exchange's next answer") {
  endpoint_rig rig;
  rig.budget.share(500, rig.now);
  REQUIRE(rig.burst(cancelling, false) == 4);
  rig.budget.share(1000, rig.now);
  for (int cancel = 0; cancel < 3; ++cancel)
    rig.budget.lost(cancelling, rig.now, {});
  rig.now += 3s;
  rig.budget.answered(cancelling, rig.now);
  CHECK(rig.burst(cancelling) == 0);
  rig.now += 1010ms;
  CHECK(rig.burst(cancelling) == 8);
}

SCENARIO("each endpoint has a window of its own, so orders never take a cancel's slot") {
  endpoint_rig rig;
  CHECK(rig.burst(placing) == 8);
  CHECK(rig.burst({venues::endpoint_place, "B"}) == 0);
  CHECK(rig.burst(cancelling) == 8);
  CHECK_FALSE(rig.budget.counts({venues::endpoint_edit, "A"}));
  rig.now += rig.budget.wait_for(placing, rig.now);
  CHECK(rig.burst(placing) == 8);
}

SCENARIO("a rule per instrument counts each instrument apart") {
  endpoint_rig rig{true};
  CHECK(rig.burst(placing) == 8);
  CHECK(rig.burst({venues::endpoint_place, "B"}) == 8);
}

SCENARIO("a slot is held until the request is answered, and is free at once if it never left") {
  endpoint_rig rig;
  CHECK(rig.burst(placing, false) == 8);
  rig.now += 10s;
  CHECK(rig.burst(placing) == 0);
  rig.budget.unsent(placing);
  CHECK(rig.burst(placing) == 1);
}

SCENARIO("orders without an answer hold all slots but one until a window after their deadline") {
  endpoint_rig rig;
  REQUIRE(rig.burst(placing, false) == 8);
  for (int lost = 0; lost < 8; ++lost)
    rig.budget.lost(placing, rig.now, rig.now + 3s);
  CHECK(rig.burst(placing) == 0);
  for (int second = 1; second <= 3; ++second) {
    rig.now += 1100ms;
    CHECK(rig.burst(placing) == 1);
    CHECK(rig.burst(cancelling) == 8);
  }
  rig.now += 700ms;
  CHECK(rig.burst(placing) == 0);
  rig.now += 400ms;
  CHECK(rig.burst(placing) == 8);
}

SCENARIO("however long requests take on their way, no second at the exchange has more than the limit") {
  endpoint_rig rig;
  base::rng chance{7};
  std::vector<base::time_point> arrivals;
  std::vector<base::time_point> under_way;
  for (int step = 0; step < 6000; ++step, rig.now += 10ms) {
    for (auto due = std::erase_if(under_way, [&](base::time_point at) { return at <= rig.now; }); due > 0; --due)
      rig.budget.answered(placing, rig.now);
    for (int sent = rig.burst(placing, false); sent > 0; --sent)
      under_way.push_back(arrivals.emplace_back(rig.now + std::chrono::milliseconds{chance.next() % 900}));
  }
  std::ranges::sort(arrivals);
  REQUIRE(arrivals.size() > 250);
  for (std::size_t i = 8; i < arrivals.size(); ++i)
    CHECK(arrivals[i] - arrivals[i - 8] > 1s);
}

SCENARIO("a share that grows is there one window later, and one that shrinks counts at once") {
  endpoint_rig rig;
  rig.budget.share(250, rig.now);
  CHECK(rig.burst(placing) == 2);
  rig.budget.share(1000, rig.now);
  CHECK(rig.burst(cancelling) == 2);
  rig.now += 1100ms;
  CHECK(rig.burst(placing) == 8);
  rig.budget.share(0, rig.now);
  CHECK(rig.burst(cancelling) == 1);
}

SCENARIO("what the exchange tells corrects the budget, but never raises it") {
  endpoint_rig rig;
  rig.budget.correct({venues::endpoint_place, "A", 60, 3}, rig.now);
  CHECK(rig.burst(placing) == 3);
  rig.now += 2s;
  CHECK(rig.burst(placing) == 8);
  rig.budget.correct({venues::endpoint_cancel, "A", 5, 5}, rig.now);
  rig.now += 2s;
  CHECK(rig.burst(cancelling) == 5);
}

SCENARIO("however often operators ask for a dear list, the account sends a burst and then one in each pause") {
  open_order_poll poll;
  const int one = 0;
  const int other = 0;
  const base::time_point now{1h};
  for (int asked = 0; asked < open_order_poll::asked_burst; ++asked)
    CHECK(poll.asked_turn(&one, now, 15s) == now);
  for (int asked = 0; asked < 100; ++asked)
    CHECK(poll.asked_turn(&one, now + 1s, 15s) == now + 15s);
  CHECK(poll.asked_turn(&other, now + 1s, 15s) == now + 30s);
  CHECK(poll.asked_turn(&one, now + 15s, 15s) == now + 45s);
  CHECK(poll.asked_turn(&one, now + 5min, 15s) == now + 5min);
}

SCENARIO("one connection polls for all that have its key") {
  open_order_poll poll;
  const int one = 0;
  const int other = 0;
  const base::time_point now{1h};
  CHECK(poll.take_turn(&one, now));
  CHECK_FALSE(poll.take_turn(&one, now + 2s));
  CHECK(poll.take_turn(&other, now + 2s));
  poll.publish(&one, std::make_shared<const venues::orders_listed>(venues::orders_listed{1, {}, 1000}));
  CHECK(poll.newer_than(&one, 999));
  CHECK_FALSE(poll.newer_than(&one, 1000));
  CHECK_FALSE(poll.newer_than(&other, 0));
  CHECK(poll.take_turn(&one, now + 5s));
}

} // namespace cafnode::session
