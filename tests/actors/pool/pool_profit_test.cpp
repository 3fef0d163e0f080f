// Profit and flatten in the log.
#include "tests/actors/pool/hedge_rig.hpp"
#include "tests/actors/pool/strategy_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

orders::command::place as_closing(orders::command::place made, std::int64_t amount) {
  made.terms.amount = whole(amount);
  made.terms.side = venues::side::sell;
  made.terms.reduce_only = true;
  made.terms.purpose = orders::purpose::flatten;
  return made;
}

} // namespace

TEST_CASE_FIXTURE(strategy_rig, "profit is counted over a pool's connections and checkpoints") {
  const auto rows = [this] { return state.tables().pools.at("q").profits.rows; };
  rest("q-1", "x");
  rest("q-2", "y");
  fill("q-1", "x@maker", 10);
  restart_from_checkpoint();
  fill("q-2", "y@maker", 20);
  for (const auto* key : {"", "maker"}) {
    CHECK(rows().at({"BTC", key}).total.cost.linear == whole(2'970));
    CHECK(rows().at({"BTC", key}).is_cost_known);
  }
}

TEST_CASE_FIXTURE(strategy_rig, "the log takes closing orders only during a flatten, and up to the key's position") {
  rest("q-1", "x");
  fill("q-1", "x@maker", 30);
  write("q-1", order("of another"));
  fill("q-1", "of another", 100);
  const auto passes = [this](const std::string& connection, std::string_view id, std::int64_t amount) {
    return !write(connection, as_closing(keyed(id), amount)).kept.at(0).over_limit;
  };
  CHECK(!passes("q-1", "early", 30));
  rule(risk::command::flatten{"key:maker", whole(1)});
  CHECK(passes("q-1", "first", 20));
  CHECK(!passes("q-2", "second", 10)); // one attempt is live at a time
  fill("q-1", "first@maker", 20);
  CHECK(!passes("q-2", "too much", 20));
}

TEST_CASE_FIXTURE(hedge_rig, "what a hedge owes is the sum of the fills, those of a flatten included") {
  use({rule_of("amount")});
  fill("q-1", "x", 30);
  end(sell(20), 20);
  std::string scope = "all";
  SUBCASE("both pools") {}
  SUBCASE("one pool") {
    scope = "pool:q";
  }
  say("a1", command::rule{1, risk::written(risk::command::flatten{scope, whole(1)})});
  write("q-1", as_closing(order("close"), 30));
  fill("q-1", "close", 30);
  CHECK(balance().owed == whole(20));
}

} // namespace cafnode::pool
