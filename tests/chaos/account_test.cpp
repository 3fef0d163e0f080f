// A whole node against the simulator, over more time than a seeded run lasts.
#include "actors/orders/account_positions.hpp"
#include "chaos/run/exchange_desk.hpp"
#include "chaos/run/workload.hpp"
#include "chaos/run/world_faults.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::chaos;
using namespace std::chrono_literals;

namespace {

world_plan one_connection(traded_kind trades) {
  world_plan plan;
  plan.nodes.resize(1);
  plan.nodes[0].connections = {{"a1", 0, {}, trades}};
  return plan;
}

/// A node with one resting order to buy three contracts.
struct resting_order {
  explicit resting_order(traded_kind trades) : place{one_connection(trades)} {
    place.time().pass(20s);
    user_operation wanted;
    wanted.amount = base::numeric::whole(30);
    wanted.ticks_away = 1500;
    REQUIRE(people.ask(0, wanted));
    place.time().pass(1s);
  }

  void fill(const std::string& amount) {
    REQUIRE(faults.strike({"others_fill", "a1", {{"amount", amount}}, 0ms}).hits.size() == 1);
  }

  [[nodiscard]] auto ledger() { return place.find_node("node-1")->node()->board().find("a1")->orders(); }

  [[nodiscard]] orders::intent order() {
    return ledger()->find(place.find_node("node-1")->told().answers.at(0).label).value();
  }

  [[nodiscard]] std::ptrdiff_t told(std::string_view kind) {
    return std::ranges::count_if(place.find_node("node-1")->told().notices,
                                 [kind](const auto& each) { return each.kind() == kind; });
  }

  world place;
  world_faults faults{place, 1};
  workload people{place};
};

} // namespace

SCENARIO("after forty minutes away an order that never traded is over, and one that did is placed again") {
  for (const bool has_traded : {false, true}) {
    resting_order one{traded_kind::inverse};
    if (has_traded)
      one.fill("10");
    one.faults.strike({"kill_node", "node-1", {}, 40min});
    one.place.time().pass(41min);
    const auto order = one.order();
    CHECK_FALSE(orders::is_in_doubt(order));
    CHECK(order.attempts.size() == (has_traded ? 2 : 1));
    CHECK(order.filled.to_string() == (has_traded ? "10" : "0"));
    CHECK(one.told("order_alarm") == (has_traded ? 0 : 1));
  }
}

SCENARIO("a spread's fill is one fill, and its legs move their positions, also when the node was away") {
  resting_order one{traded_kind::spread};
  one.fill("10");
  one.place.time().pass(1s);
  one.faults.strike({"kill_node", "node-1", {}, 5s});
  one.fill("10");
  one.place.time().pass(3min);
  CHECK(one.order().filled.to_string() == "20");
  CHECK(one.order().fills.size() == 2);
  const auto legs = one.ledger()->read([](const orders::ledger& book) { return book.sums().legs(); });
  CHECK(legs.size() == 2);
  CHECK(legs.at("BTC-PERPETUAL").to_string() == "-20");
  CHECK(one.told("order_alarm") + one.told("position_differs") + one.told("others_traded") == 0);
}

SCENARIO("a position in a linear future agrees with the exchange's while the mark moves") {
  resting_order one{traded_kind::linear};
  one.fill("10");
  one.place.time().pass(4min);
  CHECK(one.order().filled.to_string() == "0.0003");
  CHECK(one.told("position_differs") + one.told("others_traded") == 0);
}
