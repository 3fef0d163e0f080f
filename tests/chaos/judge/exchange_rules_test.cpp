#include "tests/chaos/judge/told_life.hpp"

#include <doctest/doctest.h>

#include <algorithm>

using namespace cafnode;
using namespace cafnode::chaos;

SCENARIO("the exchange never answers that there are too many requests, unless it was told to") {
  told_life one;
  one.log_line(10 * log_second, "too_many_requests", R"("method":"private/buy")");
  CHECK(one.broken() == rules_broken{"too_many_requests"});
  one.log = R"({"t_us":9000000,"kind":"fault_began","id":3,"type":"rate_limit","target":"all"})"
            "\n" +
            one.log;
  CHECK(one.broken().empty());
}

SCENARIO("no heartbeat is missed that the node could have answered") {
  told_life one;
  one.log_line(20 * log_second, "heartbeat_asked", R"("connection":1,"account":"sim-key")");
  one.log_line(30 * log_second, "heartbeat_missed", R"("connection":1,"account":"sim-key")");
  CHECK(one.broken() == rules_broken{"heartbeat_missed"});
  WHEN("the node stood still for nearly all of that time") {
    one.told.troubles.push_back({21 * log_second, 29 * log_second, "freeze_node", ""});
    CHECK(one.broken().empty());
  }
  WHEN("the exchange took no answers when it asked") {
    one.log_line(20 * log_second, "fault_began", R"("id":1,"type":"ignore_test","target":"all")");
    one.log_line(20 * log_second + 100, "fault_ended", R"("id":1,"type":"ignore_test","target":"all")");
    CHECK(one.broken().empty());
  }
  WHEN("the node had given that connection up, and has another") {
    one.log_line(19 * log_second, "opened", R"("connection":2,"peer":"memory")");
    one.tell(19 * log_second, "phase_changed", {observe::kv("to", "live")});
    CHECK(one.broken().empty());
  }
}

SCENARIO("where the exchange waits for pings, a node goes on sending them") {
  told_life one;
  one.log_line(20 * log_second, "heartbeat_received", R"("connection":1,"account":"sim-key")");
  CHECK(one.broken().empty());
  one.log_line(30 * log_second, "heartbeat_missed", R"("connection":1,"account":"sim-key")");
  CHECK(one.broken() == rules_broken{"heartbeat_missed"});
  WHEN("the node stood still since its last ping") {
    one.told.troubles.push_back({21 * log_second, 29 * log_second, "freeze_node", ""});
    CHECK(one.broken().empty());
  }
}

SCENARIO("a connection that was lost is live again when all is well") {
  told_life one;
  one.tell(log_second, "phase_changed", {observe::kv("to", "live")});
  one.tell(10 * log_second, "phase_changed", {observe::kv("to", "closed")});
  one.tell(50 * log_second, "phase_changed", {observe::kv("to", "dialing")});
  CHECK(one.broken() == rules_broken{"connection_away"});
  WHEN("it is back too late") {
    one.tell(59 * log_second, "phase_changed", {observe::kv("to", "live")});
    CHECK(one.broken() == rules_broken{"connection_away"});
  }
  WHEN("it is back in time") {
    one.told.events.pop_back();
    one.tell(44 * log_second, "phase_changed", {observe::kv("to", "live")});
    CHECK(one.broken().empty());
  }
  WHEN("something was in its way until a moment ago") {
    one.told.troubles.push_back({20 * log_second, 30 * log_second, "refuse_dials", ""});
    CHECK(one.broken().empty());
  }
}

SCENARIO("a connection that the exchange refused rests for half a minute") {
  told_life one;
  const auto dial = [&one](std::int64_t at_us) {
    one.tell(at_us, "phase_changed", {observe::kv("to", "dialing")});
    one.tell(at_us + log_second / 2, "phase_changed", {observe::kv("to", "live")});
  };
  one.tell(10 * log_second, "refused", {});
  WHEN("it is tried again after a moment") {
    dial(12 * log_second);
    CHECK(one.broken() == rules_broken{"refused_key_tried"});
  }
  WHEN("it is tried when it has rested") {
    dial(40 * log_second);
    CHECK(one.broken().empty());
  }
  WHEN("a push from before the refusal is applied after it") {
    one.told.troubles.push_back({10 * log_second - 1000, 10 * log_second - 1000, "push_config", ""});
    const auto broken_with = [&](int interrupted) {
      one.tell(11 * log_second, "config_applied", {observe::kv("interrupted", interrupted)});
      dial(12 * log_second);
      return one.broken();
    };
    AND_WHEN("it has restarted connections") {
      CHECK(broken_with(1).empty());
    }
    AND_WHEN("it has restarted none") {
      CHECK(broken_with(0) == rules_broken{"refused_key_tried"});
    }
  }
  WHEN("its node began anew, with the refusal on its disk") {
    one.told.troubles.push_back({11 * log_second, 12 * log_second, "kill_node", ""});
    dial(12 * log_second);
    CHECK(one.broken() == rules_broken{"refused_key_tried"});
  }
  WHEN("another node dials, and the refused one has had no master since") {
    one.told.events.clear();
    one.tell(9 * log_second, "role_changed", {observe::kv("master", "none")});
    one.tell(10 * log_second, "refused", {});
    one.tell(12 * log_second, "role_changed", {observe::kv("master", "none")});
    one.tell(15 * log_second, "phase_changed", {observe::kv("to", "dialing")});
    one.told.events.back().node = "node-2";
    one.tell(16 * log_second, "phase_changed", {observe::kv("to", "live")});
    CHECK(one.broken().empty());
    one.told.events.at(2).what.fields = {observe::kv("master", "node-2")};
    CHECK(one.broken() == rules_broken{"refused_key_tried"});
  }
  WHEN("another was let in, or its node crashed with the refusal") {
    one.tell(11 * log_second, "phase_changed", {observe::kv("to", "subscribing")}, "c1");
    one.tell(11 * log_second, "phase_changed", {observe::kv("to", "live")}, "c1");
    dial(12 * log_second);
    one.tell(13 * log_second, "refused", {});
    one.told.troubles.push_back({13 * log_second + 1, 15 * log_second, "kill_node", ""});
    one.tell(16 * log_second, "phase_changed", {observe::kv("to", "live")}, "c1");
    dial(16 * log_second);
    CHECK(one.broken().empty());
  }
}

SCENARIO("after a refusal, a limit on dials per second adds a turn for each connection that came back earlier") {
  const auto is_late = [](std::string_view venue, std::int64_t back_ms, bool is_refused = true) {
    told_life one;
    one.tell(log_second, "phase_changed", {observe::kv("to", "live")});
    one.tell(10 * log_second, "phase_changed", {observe::kv("to", "closed")});
    if (is_refused)
      one.tell(10 * log_second, "refused", {});
    one.tell(41 * log_second, "phase_changed", {observe::kv("to", "live")}, "c1");
    one.tell(back_ms * 1000, "phase_changed", {observe::kv("to", "live")});
    return std::ranges::count(one.violations(bounds_on(venue)), "connection_away", &violation::rule) != 0;
  };
  CHECK(!is_late("okx", 46'000));
  CHECK(is_late("okx", 46'200));
  CHECK(is_late("okx", 46'000, false));
  CHECK(is_late("bybit", 46'000));
}

SCENARIO("after a refusal, the search of a state that was put back adds the lag of the lists") {
  const auto is_late = [](std::int64_t back_ms, std::string_view searching) {
    told_life one;
    one.tell(log_second, "phase_changed", {observe::kv("to", "live")});
    one.tell(10 * log_second, "phase_changed", {observe::kv("to", "closed")});
    one.tell(10 * log_second, "refused", {});
    one.tell(41 * log_second, "order_alarm", {}, searching);
    one.told.events.back().what.cause = "the state was put back from a copy";
    one.tell(back_ms * 1000, "phase_changed", {observe::kv("to", "live")});
    const auto found = one.violations(bounds_on("okx", std::chrono::seconds{10}));
    return std::ranges::count(found, "connection_away", &violation::rule) != 0;
  };
  CHECK(!is_late(54'000, "c0"));
  CHECK(is_late(56'000, "c0"));
  CHECK(is_late(54'000, "c1"));
}

SCENARIO("a restart does not end the rest of a key that was refused through a proxy") {
  const auto broken = [](std::int64_t again_s, std::string_view address) {
    told_life one;
    const auto refuse = [&one](std::int64_t at_s, std::string_view from) {
      one.tell(at_s * log_second, "egress_banned", {});
      one.told.events.back().what.cause = fmt::format("deribit refuses the key of c0 from the address {}; why", from);
    };
    refuse(10, "192.0.2.1");
    one.told.troubles.push_back({11 * log_second, 12 * log_second, "kill_node", ""});
    refuse(again_s, address);
    return one.broken();
  };
  CHECK(broken(13, "192.0.2.1") == rules_broken{"refused_key_tried"});
  CHECK(broken(13, "192.0.2.2").empty());
  CHECK(broken(40, "192.0.2.1").empty());
}

SCENARIO("nobody else's order is touched") {
  told_life one;
  one.order_id = "o2";
  one.order_label = "alpha.mm";
  one.log_order(10 * log_second, "order_placed", "open");
  CHECK(one.broken().empty());
  WHEN("another connection cancels it") {
    one.log_order(20 * log_second, "order_cancelled", "cancelled", R"(,"reason":"user_request","by":2)");
    CHECK(one.broken() == rules_broken{"others_touched"});
  }
  WHEN("its owner does, or the exchange") {
    one.log_order(20 * log_second, "order_edited", "open", R"(,"by":1)");
    one.log_order(21 * log_second, "order_cancelled", "cancelled", R"(,"reason":"settlement")");
    CHECK(one.broken().empty());
  }
  WHEN("a node shows it as its own") {
    one.told.looks.back().orders.push_back({"node-1", "c0", "alpha.mm", "o2", true, false, {}});
    CHECK(one.broken() == rules_broken{"others_touched"});
  }
}

SCENARIO("every line of the log is claimed") {
  told_life one;
  one.log_line(10 * log_second, "never_heard_of", R"("x":1)");
  one.log += R"({"t_us":12,"ki)";
  CHECK(one.broken() == rules_broken{"line_unclaimed", "line_unclaimed"});
}

SCENARIO("an order begins with a line that places it") {
  told_life one;
  one.order_id = "o2";
  one.order_label = "somebody.else";
  one.log_order(10 * log_second, "order_edited", "open");
  CHECK(one.broken() == rules_broken{"line_unclaimed"});
}
