#include "tests/chaos/judge/told_life.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::chaos;

namespace {

/// Of the 10 of an order 4 were filled; the rest went with its connection at 10 s.
struct lost_life : told_life {
  lost_life() {
    log_fill(5 * log_second, "t1", "4");
    tell_fill(5 * log_second, "t1");
    log_order(lost_us, "order_cancelled", "cancelled", R"(,"reason":"cancel_on_disconnect")", "4");
    show_from(5 * log_second, true, false, "4");
    show_from(lost_us, false, false, "4");
  }

  /// Another order of the same intent, `filled` of which is filled at once.
  void place_again(std::int64_t at_us, std::string_view wanted, std::string_view filled = "0") {
    order_id = "o2";
    order_label = "c0.01hq2x3ya.1.1.2.7k2m";
    amount = wanted;
    tell(at_us, "order_again", {observe::kv("label", order_label)});
    log_order(at_us, "order_placed", "open");
    if (filled != "0") {
      log_fill(at_us, "t2", filled);
      tell_fill(at_us, "t2");
    }
    for (auto& look : told.looks)
      if (look.at_us >= at_us)
        look.orders.push_back({"node-1", "c0", order_label, order_id, true, false, base::numeric::parse(filled).value(),
                               "open", base::numeric::parse(amount).value()});
  }

  /// Its user's cancel ends it there.
  void cancel_again(std::int64_t at_us) {
    log_order(at_us, "order_cancelled", "cancelled", R"(,"reason":"user_request","by":1)");
    for (auto& look : told.looks)
      if (look.at_us >= at_us) {
        look.orders.back().is_live = false;
        look.orders.back().state = "cancelled";
      }
  }

  static constexpr std::int64_t lost_us = 10 * log_second;
};

} // namespace

SCENARIO("what a loss took is placed again when it is gone, and not before") {
  lost_life one;
  WHEN("it is gone") {
    one.place_again(lost_life::lost_us, "6");
    CHECK(one.broken().empty());
  }
  WHEN("it is not, for a moment yet") {
    one.place_again(lost_life::lost_us - 1, "6");
    const auto found = one.violations();
    REQUIRE(found.size() == 1);
    CHECK(found[0].rule == "two_at_once");
    CHECK(found[0].label == one.order_label);
  }
}

SCENARIO("all orders of an intent together trade no more than was ever wanted") {
  lost_life one;
  WHEN("the rest is placed, and filled") {
    one.place_again(20 * log_second, "6", "6");
    CHECK(one.broken().empty());
  }
  WHEN("the whole is placed again, whether it is filled or not") {
    one.place_again(20 * log_second, "10");
    CHECK(one.broken() == rules_broken{"overfilled"});
  }
  WHEN("its user wanted more meanwhile") {
    one.place_again(20 * log_second, "7", "7");
    CHECK(one.broken() == rules_broken{"overfilled"});
    one.log_order(20 * log_second, "order_edited", "open", R"(,"by":1)", "7");
    CHECK(one.broken().empty());
  }
}

SCENARIO("what the exchange cancelled with a connection is there again once that is back for long enough") {
  lost_life one;
  one.told.rest_us = 60 * log_second; // see bounds.hpp: 20 s
  one.tell(39 * log_second, "phase_changed", {observe::kv("to", "live")});
  CHECK(one.broken() == rules_broken{"not_restored"});
  WHEN("it is back only now") {
    one.tell(40 * log_second, "phase_changed", {observe::kv("to", "live")});
    CHECK(one.broken().empty());
  }
  WHEN("its user cancelled it") {
    one.told.answers.push_back(one.answer(user_act::cancel, "done", 11 * log_second));
    CHECK(one.broken().empty());
  }
  WHEN("an alarm is raised, which counts only if the exchange has forgotten the order") {
    one.tell(50 * log_second, "order_alarm", {observe::kv("label", one.order_label)});
    one.told.events.back().what.cause = "the exchange acknowledged this order and no longer knows it";
    CHECK(one.broken() == rules_broken{"not_restored"});
    one.log_line(30 * log_second, "fault_began", R"("id":0,"type":"forget_orders","target":"all")");
    CHECK(one.broken().empty());
  }
}

SCENARIO("nothing is placed again once its user heard that it is cancelled, or will be") {
  lost_life one;
  auto cancelled = one.answer(user_act::cancel, "in_doubt", 12 * log_second);
  one.place_again(12 * log_second, "6");
  one.cancel_again(13 * log_second);
  one.told.answers.push_back(cancelled);
  CHECK(one.broken().empty()); // it was on its way
  one.told.answers.back().at_us -= 1;
  CHECK(one.broken() == rules_broken{"restored_unwanted"});
  WHEN("the cancel was refused") {
    one.told.answers.back().outcome = "refused";
    CHECK(one.broken().empty());
  }
}

SCENARIO("an order that was in doubt when its user cancelled it is cancelled once it is found") {
  told_life one;
  one.told.answers.push_back(one.answer(user_act::cancel, "in_doubt", 39 * log_second));
  CHECK(one.broken() == rules_broken{"cancel_forgotten"});
  WHEN("that was a moment ago") {
    one.told.answers.back().at_us = 40 * log_second; // see bounds.hpp: 20 s
    CHECK(one.broken().empty());
  }
  WHEN("it is cancelled late") {
    one.log_order(59 * log_second, "order_cancelled", "cancelled", R"(,"reason":"user_request","by":1)");
    one.show_from(59 * log_second, false);
    CHECK(one.broken().empty());
  }
}
