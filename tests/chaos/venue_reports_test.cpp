// What other connectors got wrong on exchanges of this kind, each as a fixed plan for a whole node.
#include "chaos/driver/mutant.hpp"
#include "tests/chaos/report_rig.hpp"

#include <boost/json.hpp>
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <sstream>

using namespace cafnode;
using namespace cafnode::chaos;
using namespace std::chrono_literals;

namespace {

constexpr std::array rest_venues{conf::venue::bybit, conf::venue::okx, conf::venue::binance};
constexpr std::array timer_venues{conf::venue::okx, conf::venue::binance};

// The checker excuses a double that the engine takes late, so fixed plans catch what makes it last longer.
constexpr auto no_label_cancel = driver::mutant{"absent_label_not_cancelled", "actors/orders/errand.cpp",
                                                "does not cancel the label of an order that seems absent"};
constexpr auto double_rests = driver::mutant{"double_left_resting", "actors/session/gate/ledger_writer.cpp",
                                             "keeps the replacement of an absent order that has traded"};

constexpr auto stale_positions = driver::mutant{"stale_positions_trusted", "actors/orders/position_check.cpp",
                                                "compares positions although the exchange's trades lack a known fill"};

constexpr auto other_instruments =
    driver::mutant{"other_instruments_unread", "actors/session/gate/rollback_checker.cpp",
                   "reads after a rollback only the instruments that the copy knows"};

/// The first order is denied by every query, and its updates meet this fault.
run_plan hidden_order(conf::venue venue, const fault_order& for_updates, std::int64_t ticks_away = 1000) {
  return one_order(venue, ticks_away,
                   {{2900ms, {"exchange_query_lag", "", {{"ms", "20000"}}, 20s}},
                    {2900ms, for_updates},
                    {2900ms, {"exchange_drop_acks", "", {}, 1s}}});
}

bool had_two_at_once(const written_life& run) {
  return std::ranges::any_of(run.exchange.orders, [&run](const auto& one) {
    return std::ranges::any_of(run.exchange.orders, [&one](const auto& other) {
      return other.first != one.first && other.second.lived_at(one.second.placed_us);
    });
  });
}

} // namespace

SCENARIO("an order that was signed and then waited past its window is refused, and placed once") {
  for (const auto venue : rest_venues) {
    CAPTURE(conf::word_of(venue));
    const auto run = clean_run(one_order(venue, 1000, {{2900ms, {"exchange_freeze", "", {}, 6s}}}));
    CHECK(run.exchange.refused("timed_out") == 1);
    REQUIRE(run.exchange.orders.size() == 1);
    CHECK(run.exchange.orders.begin()->second.placed_us > 9 * log_second);
  }
}

SCENARIO("a client that stalls does not prolong an order's deadline") {
  for (const auto venue : rest_venues) {
    CAPTURE(conf::word_of(venue));
    const auto run = clean_run(one_order(venue, 1000, {{2990ms, {"freeze_actor", "**/exchange_client", {}, 1s}}}));
    REQUIRE(run.exchange.requests.size() == 1);
    const auto& request = run.exchange.requests.front();
    CHECK(request.at_us > 3'900'000);
    CHECK(request.deadline_ms - base::to_unix_ms(world::beginning.wall) <= 8'050);
  }
}

SCENARIO("an order is not sent again after an unknown answer, even if it filled at once") {
  for (const auto venue : rest_venues) {
    CAPTURE(conf::word_of(venue));
    for (const auto ticks_away : {1000, -200}) {
      const auto run = clean_run(one_order(venue, ticks_away, {{2900ms, {"exchange_unknown_outcome", "", {}, 1s}}}));
      CHECK(run.exchange.count("outcome_hidden") == 1);
      CHECK(run.exchange.requests.size() == 1);
      CHECK(run.exchange.orders.size() == 1);
    }
  }
}

SCENARIO("a connection subscribes only after its login, and hears of fills after it has dialed again") {
  for (const auto venue : rest_venues) {
    CAPTURE(conf::word_of(venue));
    simulation_run run{one_order(
        venue, 1000,
        {{4s, {"exchange_delay", "", {{"ms", "300"}}, 8s}}, {5s, {"exchange_close", ""}}, {15s, {"others_fill", ""}}})};
    run.run();
    std::set<std::int64_t> logged_in;
    std::set<std::int64_t> subscribed;
    std::istringstream audit{run.world().exchange().audit()};
    for (std::string text; std::getline(audit, text);) {
      const auto line = boost::json::parse(text);
      if (line.at("kind") == "authenticated")
        logged_in.insert(line.at("connection").as_int64());
      if (line.at("kind") == "subscribed")
        CHECK(logged_in.contains(*subscribed.insert(line.at("connection").as_int64()).first));
    }
    CHECK(subscribed.size() >= 2);
    const auto told = run.history().written.told;
    CHECK(std::ranges::any_of(
        told.events, [](const told_event& each) { return each.what.kind == "fill_seen" && each.at_us < 15'100'000; }));
  }
}

SCENARIO("where labels are freed, an order that rests unseen is cancelled by its label before it is placed again") {
  for (const auto venue : timer_venues) {
    CAPTURE(conf::word_of(venue));
    const auto run = clean_run(hidden_order(venue, {"exchange_lose_events", "", {}, 1s}));
    CHECK(run.exchange.orders.size() == 2);
    CHECK(run.exchange.ids_by_label.size() == 2);
    CHECK(times_told(run, "order_alarm") > 0);
    CHECK(live_orders(run) == 1);
    CHECK_FALSE(had_two_at_once(run));
  }
}

SCENARIO("an order that has traded unseen stays in doubt for as long as the queries lag") {
  // Deribit logs no requests, and Bybit refuses the second one.
  const auto sent = [](const written_life& run) {
    return std::max(run.exchange.requests.size(), run.exchange.orders.size());
  };
  for (const auto venue : {conf::venue::deribit, conf::venue::bybit, conf::venue::okx, conf::venue::binance}) {
    CAPTURE(conf::word_of(venue));
    auto plan = hidden_order(venue, {"exchange_lose_events", "", {}, 1s}, -200);
    const auto run = clean_run(plan);
    CHECK(sent(run) == 1);
    CHECK_FALSE(run.exchange.markers.empty());
    CHECK(times_told(run, "fill_seen") == run.exchange.count("order_filled"));
    CHECK(times_told(run, "order_alarm") == 0);
    plan.mutant = "absent_by_time";
    CHECK(sent(simulate(plan).written) > 1);
  }
}

SCENARIO("a marker delays the restoration of an order that never arrived by less than a second") {
  for (const auto venue : rest_venues) {
    CAPTURE(conf::word_of(venue));
    auto plan = one_order(venue, 1000,
                          {{2900ms, {"exchange_unknown_outcome", "", {{"execute", "false"}}, 1s}},
                           {2900ms, {"exchange_drop_acks", "", {}, 1s}}});
    const auto run = clean_run(plan);
    plan.mutant = "absent_by_time";
    const auto unmarked = simulate(plan).written;
    REQUIRE(run.exchange.orders.size() == 1);
    REQUIRE(unmarked.exchange.orders.size() == 1);
    CHECK(run.exchange.markers.size() == 1);
    CHECK(run.exchange.orders.begin()->second.placed_us <
          unmarked.exchange.orders.begin()->second.placed_us + log_second);
  }
}

SCENARIO("positions that lag behind a fill raise no alarm") {
  for (const auto venue : rest_venues) {
    CAPTURE(conf::word_of(venue));
    auto plan =
        one_order(venue, -200, {{2900ms, {"exchange_query_lag", "", {{"ms", "30000"}}, 25s}}, {5s, {"cut_link", ""}}});
    CHECK(times_told(clean_run(plan), "position_differs") == 0);
    plan.mutant = stale_positions.name;
    CHECK(times_told(simulate(plan).written, "position_differs") > 0);
  }
}

SCENARIO("the cancel of its label finds an order that the engine holds beyond its deadline") {
  auto plan = held_order(conf::venue::okx, 1000, R"("engine_checks_deadline":false,"cancel_follows_orders":true)");
  CHECK_FALSE(had_two_at_once(simulate(plan).written));
  plan.mutant = no_label_cancel.name;
  CHECK(had_two_at_once(simulate(plan).written));
}

SCENARIO("an order that the engine takes after its proof of absence raises an alarm when it trades") {
  auto plan = held_order(conf::venue::okx, -200, R"("engine_checks_deadline":false,"cancel_follows_orders":false)");
  const auto run = simulate(plan).written;
  CHECK(run.exchange.orders.size() == 2);
  CHECK(times_told(run, "order_alarm", "has traded after it was taken for gone") > 0);
  plan.mutant = double_rests.name;
  CHECK(times_told(simulate(plan).written, "order_alarm", "has traded after it was taken for gone") == 0);
}

SCENARIO("where labels are freed, a user's cancel reaches an order that all queries deny") {
  for (const auto venue : timer_venues) {
    CAPTURE(conf::word_of(venue));
    auto plan = hidden_order(venue, {"exchange_lose_events", "", {}, 1s});
    plan.operations.push_back({.at = 7s, .act = user_act::cancel, .amount = {}});
    const auto run = clean_run(plan);
    REQUIRE(run.exchange.orders.size() == 1);
    CHECK(live_orders(run) == 0);
    CHECK(run.exchange.orders.begin()->second.over_us < 12 * log_second);
  }
}

SCENARIO("an order that no query shows is cancelled by its label") {
  auto plan = hidden_order(conf::venue::bybit, {"exchange_lose_events", "", {}, 1s});
  plan.operations.push_back({.at = 7s, .act = user_act::cancel, .amount = {}});
  const auto run = clean_run(plan);
  REQUIRE(run.exchange.orders.size() == 1);
  CHECK_FALSE(run.exchange.orders.begin()->second.lived_at(11 * log_second));
  CHECK(times_told(run, "order_alarm", "") == 0);
}

SCENARIO("an order that was wrongly proven absent is still looked for after a restart") {
  auto plan = held_order(conf::venue::bybit, 1000, R"("cancel_follows_orders":false)");
  plan.faults.push_back({14s, {"exchange_lose_events", "", {}, 2s}});
  plan.operations.push_back({.at = 7s, .act = user_act::cancel, .amount = {}});
  plan.faults.push_back({13s, {"kill_node", "", {}, 500ms}});
  const auto run = clean_run(plan);
  CHECK(run.exchange.orders.size() == 1);
  CHECK(times_told(run, "order_alarm", "was over lives") == 1);
  CHECK(live_orders(run) == 0);
}

SCENARIO("an order that a cancel timer takes while the sockets are open is placed again, once") {
  for (const auto venue : timer_venues) {
    CAPTURE(conf::word_of(venue));
    const auto run = clean_run(one_timed_order(venue, {{4s, {"exchange_http_error", "", {}, 12s}}}));
    CHECK(run.exchange.count("cancelled_on_disconnect") == 1);
    CHECK(run.exchange.orders.size() == 2);
    CHECK(live_orders(run) == 1);
  }
}

SCENARIO("an order that a cancel timer takes while its node is dead is placed again, once") {
  for (const auto venue : timer_venues) {
    CAPTURE(conf::word_of(venue));
    const auto run = clean_run(one_timed_order(venue, {{4s, {"kill_node", "", {}, 15s}}}));
    CHECK(run.exchange.orders.size() == 2);
    CHECK(live_orders(run) == 1);
  }
}

SCENARIO("a new process carries a cancel timer on, and its order keeps its place") {
  for (const auto venue : timer_venues) {
    CAPTURE(conf::word_of(venue));
    const auto run = clean_run(one_timed_order(venue, {{4s, {"kill_node", "", {}, 1s}}}));
    CHECK(run.exchange.orders.size() == 1);
    CHECK(live_orders(run) == 1);
  }
}

SCENARIO("under a cancel timer, an order that a person cancels stays cancelled") {
  for (const auto venue : timer_venues) {
    CAPTURE(conf::word_of(venue));
    const auto run = clean_run(one_timed_order(venue, {{5s, {"others_cancel", ""}}}));
    CHECK(run.exchange.orders.size() == 1);
    CHECK(live_orders(run) == 0);
  }
}

SCENARIO("on OKX, an order has its connection's tag without a timer too, so that a later timer covers it") {
  const auto without = clean_run(one_order(conf::venue::okx, 1000, {}));
  const auto with = clean_run(one_timed_order(conf::venue::okx, {}));
  CHECK(without.exchange.timers.empty());
  CHECK(without.exchange.requests.at(0).tag == with.exchange.timers.at(0).tag);
}

SCENARIO("on OKX, an order that the timer takes after its adoption is placed again, once") {
  const auto run = clean_run(one_timed_order(
      conf::venue::okx, {{4s, {"kill_node", "", {}, 11s}}, {4s, {"exchange_late_cod", "", {{"ms", "8000"}}, 20s}}}));
  CHECK(
      std::ranges::any_of(run.told.events, [](const told_event& each) { return number_of(each.what, "adopted") > 0; }));
  CHECK(run.exchange.orders.size() == 2);
  CHECK(live_orders(run) == 1);
}

SCENARIO("on OKX, an order that ended so long ago that it is forgotten is not placed again") {
  auto plan = one_order(conf::venue::okx, 1000, {{4s, {"kill_node", "", {}, 125min}}, {5s, {"others_cancel", ""}}});
  plan.size.span = 126min;
  plan.world.exchange_settings = R"({"step_ms":1000})";
  const auto run = simulate(plan).written;
  CHECK(times_told(run, "order_alarm") == 1);
  CHECK(run.exchange.orders.size() == 1);
  CHECK_FALSE(run.told.looks.back().orders.at(0).is_live);
}

SCENARIO("on OKX, an order with a published code that the socket refuses is refused clearly, and not sent again") {
  auto plan = one_order(conf::venue::okx, 1000, {});
  plan.world.exchange_settings = R"({"step_ms":50,"listed_code_offset":7})";
  const auto run = clean_run(plan);
  REQUIRE(run.told.answers.size() == 1);
  CHECK(run.told.answers.front().outcome == "refused");
  CHECK(run.told.answers.front().text.find("51001") != std::string::npos);
  CHECK(run.exchange.count("order_requested") == 1);
  CHECK(times_told(run, "link_closed") == 0);
}

SCENARIO("on OKX, notice 64008 renews the connection with no order in doubt") {
  const auto run = clean_run(one_order(conf::venue::okx, 1000,
                                       {{2900ms, {"exchange_delay", "", {{"ms", "300"}}, 1s}},
                                        {2950ms, {"exchange_announce_close", "", {{"ms", "20000"}}}}}));
  REQUIRE(run.exchange.count("upgrade_announced") > 0);
  CHECK(run.told.answers.at(0).outcome == "done");
  CHECK(times_told(run, "order_in_doubt") == 0);
  CHECK(run.exchange.count("authenticated") == 2);
  CHECK(run.exchange.orders.size() == 1);
  CHECK(live_orders(run) == 1);
}

SCENARIO("on Binance, a failed renewal of the listen key is told, and a fill after its expiry is caught up") {
  auto plan = one_order(conf::venue::binance, 1000,
                        {{14s, {"exchange_http_error", "", {{"status", "404"}}, 8s}}, {21s, {"others_fill", ""}}});
  plan.world.exchange_settings = R"({"step_ms":50,"listen_key_life_ms":20000})";
  const auto run = clean_run(plan);
  REQUIRE(run.exchange.count("listen_key_expired") == 1);
  CHECK(times_told(run, "upkeep_failed", "listen key") > 0);
  CHECK(times_told(run, "fill_seen") == 1);
}

SCENARIO("on Binance, nothing leaves an address after a 429, not even after a restart, and no 418 comes") {
  const auto run = clean_run(one_order(conf::venue::binance, 1000,
                                       {{4s, {"exchange_rate_limit", "", {{"retry_after_s", "25"}}, 6s}},
                                        {12s, {"cut_link", ""}},
                                        {15s, {"kill_node", "", {}, 1s}}}));
  REQUIRE_FALSE(run.exchange.too_many_us.empty());
  CHECK(run.exchange.count("request_while_warned") == 0);
  CHECK(run.exchange.count("banned") == 0);
  CHECK(run.told.looks.back().orders.at(0).is_live);
}

SCENARIO("on Binance, a connection is renewed before the exchange ends its sockets") {
  auto plan = one_order(conf::venue::binance, 1000, {});
  plan.world.socket_age = 20s;
  const auto run = clean_run(plan);
  CHECK(run.exchange.sessions.size() >= 6);
  for (const auto& [number, session] : run.exchange.sessions)
    CHECK(session.closed_us - session.opened_us < 19 * log_second);
  CHECK(times_told(run, "order_in_doubt") == 0);
  CHECK(run.exchange.orders.size() == 1);
}

SCENARIO("a state that was put back finds the fills of an instrument that it never traded, and that nobody holds") {
  for (const auto venue : {conf::venue::deribit, conf::venue::bybit, conf::venue::okx, conf::venue::binance}) {
    CAPTURE(conf::word_of(venue));
    auto plan = one_order(venue, -200, {{2s, {"copy_state", "node-1"}}, {6s, {"put_back_state", "node-1", {}, 8s}}});
    plan.operations.push_back(plan.operations.front());
    plan.operations.back().at = 4s;
    plan.operations.back().buys = false;
    const auto fills_told = [](const written_life& run, bool is_after) {
      return std::ranges::count_if(run.told.events, [is_after](const told_event& each) {
        return each.what.kind == "fill_seen" && (each.at_us > 6 * log_second) == is_after;
      });
    };
    const auto run = clean_run(plan);
    REQUIRE(fills_told(run, false) >= 2);
    CHECK(fills_told(run, true) == fills_told(run, false));
    plan.mutant = other_instruments.name;
    CHECK(fills_told(simulate(plan).written, true) == 0);
  }
}
