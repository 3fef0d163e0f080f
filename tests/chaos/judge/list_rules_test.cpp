#include "tests/chaos/judge/told_life.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::chaos;

SCENARIO("nothing is held against a node that shows what is") {
  CHECK(told_life{}.broken().empty());
}

SCENARIO("an order that lives is in a list, within a bound after it was placed") {
  told_life one;
  one.hide_from(20 * log_second);
  WHEN("all is well") {
    const auto found = one.violations();
    REQUIRE(found.size() == 1);
    CHECK(found[0].rule == "lives_unseen");
    CHECK(found[0].at_us == 23 * log_second); // see bounds.hpp: 20 s after it was placed
    CHECK(found[0].label == one.order_label);
  }
  WHEN("something was wrong shortly before") {
    one.told.troubles.push_back({19 * log_second, 22 * log_second, "cut_link", "c0"});
    one.show_from(30 * log_second, true);
    CHECK(one.broken().empty());
  }
  WHEN("its connection is not live") {
    one.tell(19 * log_second, "phase_changed", {observe::kv("to", "closed")});
    one.tell(50 * log_second, "phase_changed", {observe::kv("to", "live")});
    CHECK(one.broken().empty());
  }
  WHEN("it is over by then") {
    one.log_order(15 * log_second, "order_cancelled", "cancelled");
    one.tell(15 * log_second, "order_changed",
             {observe::kv("label", one.order_label), observe::kv("state", "cancelled")});
    one.hide_from(15 * log_second);
    CHECK(one.broken().empty());
  }
}

SCENARIO("an order that lives is never called over, whatever is wrong") {
  told_life one;
  one.told.troubles.push_back({0, -1, "hold_link", "c0"});
  one.show_from(20 * log_second, false);
  const auto found = one.violations();
  REQUIRE(found.size() == 1);
  CHECK(found[0].rule == "dead_but_lives");
  CHECK(found[0].at_us == 20 * log_second);
}

SCENARIO("an order that is still to come is not called over") {
  told_life one; // placed at 2 s
  one.show_from(log_second, false);
  one.show_from(2 * log_second, true);
  CHECK(one.broken() == rules_broken{"dead_but_lives"});
}

SCENARIO("an order that is over is shown as live for no longer than a bound") {
  told_life one;
  one.log_order(10 * log_second, "order_cancelled", "cancelled");
  WHEN("it is noticed soon") {
    one.show_from(12 * log_second, false);
    CHECK(one.broken().empty());
  }
  WHEN("it never is") {
    one.tell(11 * log_second, "order_changed",
             {observe::kv("label", one.order_label), observe::kv("state", "cancelled")});
    CHECK(one.broken() == rules_broken{"lives_but_over"});
  }
}

SCENARIO("what the exchange never had is not shown as live") {
  told_life one;
  one.log.clear();
  one.told.answers.clear();
  CHECK(one.broken() == rules_broken{"lives_but_over"});
  WHEN("it is still on its way") {
    one.hide_from(4 * log_second);
    CHECK(one.broken().empty());
  }
}

SCENARIO("no order is in doubt for longer than the bound, once all is well") {
  told_life one;
  one.show_from(10 * log_second, true, true);
  WHEN("it ends within the bound") {
    one.show_from(17 * log_second, true);
    CHECK(one.broken().empty());
  }
  WHEN("it does not") {
    const auto found = one.violations();
    REQUIRE(found.size() == 1);
    CHECK(found[0].rule == "in_doubt_too_long");
    CHECK(found[0].at_us == 24 * log_second); // see bounds.hpp: 13.05 s
  }
  WHEN("something is wrong until the end") {
    one.told.troubles.push_back({0, -1, "hold_link", "c0"});
    CHECK(one.broken().empty());
  }
}

SCENARIO("only a halt that covers an order lets it stay in doubt") {
  const auto is_blamed_under = [](const char* scope) {
    told_life one;
    one.show_from(10 * log_second, true, true);
    for (auto& look : one.told.looks) {
      look.orders[0].connection = "quotes-1";
      look.orders[0].key = "maker";
    }
    one.tell(9 * log_second, "halted", {});
    one.told.events.back().what.subject = scope;
    return std::ranges::count(one.broken(), "in_doubt_too_long") != 0;
  };
  for (const auto* scope : {"all", "pool:quotes", "key:maker"})
    CHECK_FALSE(is_blamed_under(scope));
  for (const auto* scope : {"pool:hedges", "pool:quote", "key:taker"})
    CHECK(is_blamed_under(scope));
}

SCENARIO("what is shown as filled is what was, at rest") {
  told_life one;
  one.log_fill(10 * log_second, "t1", "4");
  one.tell_fill(10 * log_second, "t1");
  CHECK(one.broken() == rules_broken{"filled_wrong"});
  one.show_from(11 * log_second, true, false, "4");
  CHECK(one.broken().empty());
}

SCENARIO("an order is shown to have ended as it did") {
  told_life one;
  one.log_order(10 * log_second, "order_filled", "filled", R"(,"trade_id":"t1","fill_amount":"10")", "10");
  one.tell_fill(10 * log_second, "t1");
  one.show_from(11 * log_second, false, false, "10");
  CHECK(one.broken() == rules_broken{"ended_wrong"});
}

SCENARIO("an order is shown with the amount that it has") {
  told_life one;
  for (auto& look : one.told.looks)
    look.orders[0].amount = base::numeric::parse("20").value();
  CHECK(one.broken() == rules_broken{"terms_wrong"});
}

SCENARIO("what a reconciliation says to be clear is clear in the lists") {
  told_life one;
  one.show_from(10 * log_second, true, true);
  one.show_from(13 * log_second, true);
  one.tell(11 * log_second + 1, "reconciled", {observe::kv("in_doubt", 0)});
  CHECK(one.broken() == rules_broken{"doubt_denied"});
  WHEN("the order came into doubt again since") {
    one.tell(11 * log_second + 2, "order_in_doubt", {observe::kv("label", one.order_label)});
    CHECK(one.broken().empty());
  }
  WHEN("the node began anew since, and doubts everything") {
    one.told.troubles.push_back({11 * log_second + 2, 11 * log_second + 3, "stop_node", ""});
    CHECK(one.broken().empty());
  }
  one.told.events[0].what.fields = {observe::kv("in_doubt", 1)};
  CHECK(one.broken().empty());
}
