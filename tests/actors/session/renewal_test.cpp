// A connection that the exchange is about to end, and limits that count per instrument or in several windows.
#include "actors/session/tenure.hpp"
#include "runtime/process/tell.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace cafnode::test {

namespace {

using namespace std::chrono_literals;

struct renewing_world : session_world {
  renewing_world() : session_world{config()} { go_live(); }

  static session::session_config config() {
    auto made = standard();
    made.traits.end_with_connection = false;
    made.traits.only_acknowledges = true;
    return made;
  }

  /// Has an order rest on this instrument, under this id of the exchange's.
  std::string rest(const std::string& instrument, const std::string& id) {
    ask_gate(order_on(instrument));
    auto said = report(machine().placed.back().label, order_state::open, id);
    said.instrument = instrument;
    peer_says(venues::order_accepted{request("place"), said, {}});
    return said.label;
  }

  static session::place_order order_on(const std::string& instrument) {
    auto order = wanted();
    order.instrument = instrument;
    return order;
  }
};

/// Takes all slots that are free, each answered at once.
int take_all(session::endpoint_budget& budget, venues::endpoint what, base::time_point now) {
  int taken = 0;
  for (; budget.wait_for({what, "A"}, now) == base::duration{}; ++taken) {
    budget.take({what, "A"});
    budget.answered({what, "A"}, now);
  }
  return taken;
}

session::endpoint_budget two_windows(std::uint32_t share, base::time_point since) {
  constexpr std::uint8_t both = venues::endpoint_place | venues::endpoint_edit;
  session::endpoint_budget budget;
  budget.use({{both, false, 300, 10s}, {both, false, 1200, 60s}});
  budget.share(share, since);
  return budget;
}

} // namespace

SCENARIO("a connection that will end waits for the reports of what was only acknowledged") {
  renewing_world at;
  const auto answer = at.ask_gate(wanted());
  at.peer_says(venues::order_acknowledged{at.request("place"), "o1"});
  at.peer_says(venues::connection_ending{"upgrade", 60s});
  at.world.pass(500ms);
  CHECK(at.phase() == session::phase::draining);
  CHECK(at.link().sent.back() != "logout");
  at.peer_says(venues::order_updated{report(at.machine().placed.back().label, order_state::open)});
  CHECK(answer->value().outcome == outcome::done);
  CHECK(at.link().sent.back() == "logout");
}

SCENARIO("the connections of an account renew one at a time") {
  renewing_world at;
  auto& turn = at.context->outside.budget->renewals();
  const int other = 0;
  REQUIRE(turn.take(&other, at.world.now().steady));
  at.peer_says(venues::connection_ending{"upgrade", 4s});
  at.world.pass(1s);
  REQUIRE(at.phase() == session::phase::live);
  WHEN("the other is live again") {
    turn.give_back(&other);
    at.world.pass(100ms);
    CHECK(at.phase() == session::phase::draining);
    CHECK_FALSE(turn.take(&other, at.world.now().steady));
    at.link().peer_closes(net::close_cause::by_peer);
    at.world.pass(1s);
    at.go_live();
    CHECK(turn.take(&other, at.world.now().steady));
  }
  WHEN("half of the time is gone") {
    at.world.pass(1100ms);
    CHECK(at.phase() == session::phase::draining);
  }
}

SCENARIO("the connections of a pool renew at different times, and all in time") {
  CHECK(session::renewal_delay("q-1", 30s) == 0ms);
  CHECK(session::renewal_delay("q-3", 30s) == 3s);
  CHECK(session::renewal_delay("q-999", 30s) < 30s);
  CHECK(session::renewal_delay("q-3", 0s) == 0ms);
  CHECK(session::renewal_delay("q", 30s) == 0ms);
}

SCENARIO("a pool's connection renews its timer, and sends what it has held back, only under its lease") {
  session_world at;
  const auto cell = std::make_shared<base::lease_cell>(at.world.home().timers());
  at.context->outside.master = {cell, 100ms};
  process::kill(at.process("exchange_client")); // the next one knows of it
  at.world.pass(2s);
  at.go_live();
  cell->hold({7, cell->now() + 50ms});
  at.ask_gate(wanted());
  std::pair<bool, bool> allowed;
  at.machine().on_frame = [&allowed, id = at.request("place")](venues::outbox& out) {
    allowed = {out.may_write(), out.send_held(id, venues::first_lane, "held 0")};
  };
  const auto ask = [&at, &allowed](bool is_of_pool) {
    at.context->outside.tenure = is_of_pool ? std::make_shared<session::tenure>() : nullptr;
    at.peer_says(venues::heartbeat_seen{});
    return allowed;
  };
  CHECK(ask(true) == std::pair{true, true});
  at.world.pass(50ms);
  CHECK(ask(true) == std::pair{false, false});
  CHECK(ask(false) == std::pair{true, false}); // nobody takes over a node's own connection
  CHECK(std::ranges::count(at.link().sent, "held 0") == 1);
}

SCENARIO("an instrument at its own limit holds up no other") {
  renewing_world at;
  at.context->outside.budget->use_rules(
      {{venues::endpoint_place, true, 2, 1s}, {venues::endpoint_cancel, true, 1, 1s}});
  const std::array labels{at.rest("A", "1"), at.rest("A", "2")};
  at.ask_gate(renewing_world::order_on("A"));
  const auto other = at.rest("B", "3");
  REQUIRE(at.machine().placed.size() == 3);
  CHECK(at.machine().placed.back().instrument == "B");
  for (const auto& label : {labels[0], labels[1], other})
    at.ask_gate(session::cancel_order{label});
  CHECK(at.request("cancel 2 ") == 0);
  CHECK(at.request("cancel 3 ") != 0);
  at.peer_says(venues::order_acknowledged{at.request("cancel 1 "), "1"});
  at.world.pass(1100ms);
  CHECK(at.request("cancel 2 ") != 0);
}

SCENARIO("an id that orders on two instruments have names neither") {
  renewing_world at;
  const auto label = at.rest("A", "7");
  at.rest("B", "7");
  CHECK(at.ask_gate(session::cancel_order{"7"})->value().reason == session::refusal_reason::bad_request);
  CHECK(at.ask_gate(session::edit_order{"7", std::nullopt, wanted().price})->value().reason ==
        session::refusal_reason::bad_request);
  CHECK(at.request("cancel") == 0);
  at.ask_gate(session::cancel_order{label});
  CHECK(at.request("cancel 7 ") != 0);
}

SCENARIO("orders and edits count together, in each of two windows, and by this node's share") {
  base::time_point now{2h};
  auto budget = two_windows(500, now - 1h);
  for (int round = 0; round < 4; ++round, now += 11s)
    CHECK(take_all(budget, round % 2 == 0 ? venues::endpoint_place : venues::endpoint_edit, now) == 150);
  CHECK(take_all(budget, venues::endpoint_place, now) == 0);
  CHECK(take_all(budget, venues::endpoint_place, now + 17s) == 150);
}

SCENARIO("a new share of a long window comes gradually, or at once as far as the exchange says that it is free") {
  const base::time_point start{2h};
  auto budget = two_windows(1000, start);
  REQUIRE(take_all(budget, venues::endpoint_place, start) == 1);
  WHEN("the exchange says nothing") {
    CHECK(take_all(budget, venues::endpoint_place, start + 3s) == 59);
  }
  WHEN("it tells of both windows") {
    budget.correct({venues::endpoint_place, "A", 300, 299, 10s}, start);
    budget.correct({venues::endpoint_place, "A", 1200, 100, 60s}, start);
    CHECK(take_all(budget, venues::endpoint_place, start) == 100);
  }
}

SCENARIO("where the open orders are dear, they are polled as seldom as the venue says") {
  auto config = renewing_world::config();
  config.traits.polled_per_account = true;
  config.traits.poll_every = 15s;
  session_world at{config};
  at.context->outside.logins = std::make_shared<session::login_hold>();
  at.go_live();
  const auto resting = report(rest_one(at), order_state::open);
  int polls = 0;
  for (int second = 0; second < 60; ++second) {
    const auto before = at.request("open_orders");
    at.world.pass(1s);
    polls += at.request("open_orders") != before ? 1 : 0;
    at.peer_says(venues::orders_listed{at.request("open_orders"), {resting}});
  }
  CHECK(polls == 4);
}

} // namespace cafnode::test
