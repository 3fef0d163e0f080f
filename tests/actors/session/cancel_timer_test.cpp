// The gate at an exchange with a cancel timer, whose labels are free again once their orders have ended.
#include "actors/orders/account_positions.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

namespace cafnode::test {

namespace {

using namespace std::chrono_literals;

struct timer_world : session_world {
  explicit timer_world(bool tells_cause = false, bool has_timer = true)
      : session_world{config(tells_cause, has_timer)} {
    go_live();
    answer_positions();
  }

  static session::session_config config(bool tells_cause, bool has_timer) {
    auto made = standard();
    made.account = "toy/main";
    made.cancel_on_disconnect = has_timer;
    made.traits.end_with_connection = false;
    made.traits.has_cancel_timer = true;
    made.traits.tells_cancel_cause = tells_cause;
    made.care.proof.cancels_absent = true;
    return made;
  }

  [[nodiscard]] std::int64_t now_ms() { return base::to_unix_ms(world.now().wall); }

  /// Sets the timer to a second from now, and gives that time.
  std::int64_t set_timer(bool is_confirmed = true) {
    const auto due_ms = now_ms() + 1000;
    peer_says(venues::cancel_timer_set{"BTC-PERPETUAL", due_ms, due_ms + 100, is_confirmed});
    return due_ms;
  }

  static order_report cancelled(const std::string& label, std::int64_t at_ms,
                                venues::cancel_cause cause = venues::cancel_cause::user) {
    auto said = report(label, order_state::cancelled);
    said.price = wanted().price;
    said.cancel_reason = venues::to_string(cause);
    said.updated_ms = at_ms;
    return said;
  }

  void stream(const order_report& said) {
    peer_says(venues::order_updated{said});
    world.pass(100ms);
  }

  /// Has the answer to an order lost, and denies it in each query until its label is cancelled.
  std::string deny_one() {
    ask_gate(wanted());
    auto label = machine().placed.back().label;
    peer_says(venues::request_failed{request("place"), 0, venues::disposition::unknown, "no answer"});
    for (int step = 0; step < 600 && request("cancel") == 0; ++step) {
      world.pass(100ms);
      for (const auto* word : {"label", "open_orders"})
        peer_says(venues::orders_listed{request(word), {}});
      peer_says(venues::fills_listed{request("trades"), {}});
    }
    REQUIRE(request("cancel") != 0);
    REQUIRE(machine().placed.size() == 1);
    REQUIRE(book().doubt_count() == 1);
    return label;
  }

  void refuse_cancel(venues::disposition how) {
    peer_says(venues::request_failed{request("cancel"), 9, how, "no"});
    world.pass(100ms);
  }
};

} // namespace

SCENARIO("where no cause is told, a cancel is a loss only at the timer's deadline") {
  timer_world at;
  const auto label = rest_one(at);
  const auto due_ms = at.set_timer();
  WHEN("it falls at the deadline") {
    at.stream(timer_world::cancelled(label, due_ms + 50));
    CHECK(at.machine().placed.size() == 2);
    CHECK(at.machine().placed.back().label != label);
    CHECK(at.notices->count("upkeep_failed") == 1);
    CHECK(at.notices->count("order_alarm") == 0);
  }
  WHEN("it comes just before") {
    at.stream(timer_world::cancelled(label, due_ms - 1));
    CHECK(at.machine().placed.size() == 1);
    CHECK(at.notices->latest("order_alarm", "label") == label);
  }
  WHEN("it comes just after") {
    at.stream(timer_world::cancelled(label, due_ms + 101));
    CHECK(at.machine().placed.size() == 1);
  }
  WHEN("the timer was renewed in time") {
    at.world.pass(500ms);
    at.set_timer();
    at.stream(timer_world::cancelled(label, due_ms + 50));
    CHECK(at.machine().placed.size() == 1);
  }
  WHEN("a renewal was sent and never confirmed") {
    at.world.pass(500ms);
    at.set_timer(false);
    at.stream(timer_world::cancelled(label, due_ms + 50));
    CHECK(at.machine().placed.size() == 2);
  }
  WHEN("its user has cancelled it") {
    at.ask_gate(session::cancel_order{label});
    at.stream(timer_world::cancelled(label, due_ms + 50));
    CHECK(at.known(label).value().report.cause() == venues::cancel_cause::user);
    CHECK(at.notices->count("order_alarm") + at.notices->count("upkeep_failed") == 0);
  }
  WHEN("it is found after a reconnect that has set the timer anew") {
    at.link().peer_closes(net::close_cause::by_peer);
    at.world.pass(2s);
    at.go_live();
    at.set_timer();
    at.peer_says(venues::orders_listed{at.request("order "), {timer_world::cancelled(label, due_ms + 50)}});
    at.world.pass(100ms);
    CHECK(at.machine().placed.size() == 1); // by the new machine
    CHECK(at.notices->count("order_alarm") == 0);
  }
}

SCENARIO("in a pool any node may have sent a cancel, so only one that the timer may have caused raises an alarm") {
  timer_world at;
  const auto label = rest_one(at);
  const auto due_ms = at.set_timer();
  at.context->outside.tenure = std::make_shared<session::tenure>();
  WHEN("the timer was known to be running") {
    at.stream(timer_world::cancelled(label, due_ms - 1));
    CHECK(at.notices->count("order_alarm") == 0);
    CHECK(at.notices->latest("order_dropped", "label") == label);
  }
  WHEN("the last known deadline has long passed") {
    at.stream(timer_world::cancelled(label, due_ms + 5000));
    CHECK(at.notices->latest("order_alarm", "label") == label);
  }
  CHECK(at.machine().placed.size() == 1);
}

SCENARIO("a deadline that passed before an order was placed does not explain its cancel") {
  timer_world at;
  at.peer_says(venues::cancel_timer_set{"BTC-PERPETUAL", at.now_ms() - 500, at.now_ms() + 5000, false});
  at.set_timer();
  at.ask_gate(wanted());
  auto placed = report(at.machine().placed.back().label, order_state::open);
  placed.created_ms = at.now_ms();
  at.peer_says(venues::order_accepted{at.request("place"), placed, {}});
  at.stream(timer_world::cancelled(placed.label, at.now_ms() + 400));
  CHECK(at.machine().placed.size() == 1);
  CHECK(at.notices->latest("order_alarm", "label") == placed.label);
}

SCENARIO("the timer is the account's: another connection's renewal moves its deadline") {
  timer_world at;
  const auto label = rest_one(at);
  const auto due_ms = at.set_timer();
  const auto other = at.context->outside.records->open("bravo", {"bravo", "caf-node", 64, ".", 1});
  at.context->positions->join(*other);
  other->apply(orders::command::timer_set{"BTC-PERPETUAL", due_ms + 500, due_ms + 600, due_ms - 500});
  WHEN("a cancel falls at our own deadline") {
    at.stream(timer_world::cancelled(label, due_ms + 50));
    CHECK(at.machine().placed.size() == 1);
  }
  WHEN("it falls at the other's") {
    at.stream(timer_world::cancelled(label, due_ms + 550));
    CHECK(at.machine().placed.size() == 2);
  }
}

SCENARIO("a person's cancel raises no alarm where no timer runs, or the exchange tells the cause") {
  for (const bool tells_cause : {false, true}) {
    timer_world at{tells_cause, tells_cause};
    const auto label = rest_one(at);
    const auto due_ms = tells_cause ? at.set_timer() : at.now_ms();
    at.stream(timer_world::cancelled(label, due_ms));
    CHECK(at.machine().placed.size() == 1);
    CHECK(at.notices->count("order_alarm") == 0);
    CHECK(at.book().losses().is_empty());
  }
}

SCENARIO("a timer that fires while the connection is up is told once, and its orders are placed again") {
  timer_world at{true};
  const std::array labels{rest_one(at), rest_one(at)};
  for (const auto& label : labels)
    at.stream(timer_world::cancelled(label, at.now_ms(), venues::cancel_cause::connection_lost));
  CHECK(at.machine().placed.size() == 4);
  CHECK(at.notices->count("upkeep_failed") == 1);
}

SCENARIO("a cancel that the stream tells ahead of an edit's answer is that edit's doing") {
  timer_world at{false, false};
  const auto label = rest_one(at);

  const auto answer = at.ask_gate(session::edit_order{label, std::nullopt, numeric::whole(70'000)});
  at.stream(timer_world::cancelled(label, at.now_ms()));
  at.peer_says(venues::order_accepted{
      at.request("edit"), timer_world::cancelled(label, at.now_ms(), venues::cancel_cause::edit), {}});
  CHECK(answer->value().reason == session::refusal_reason::cancelled);
  CHECK(answer->value().order.cause() == venues::cancel_cause::edit);
  CHECK(at.notices->count("order_alarm") == 0);
  CHECK(at.machine().placed.size() == 1);
}

SCENARIO("the label of an order that seems absent is cancelled before the order goes out under a new one") {
  timer_world at{true};
  const auto label = at.deny_one();
  WHEN("no order has it") {
    at.refuse_cancel(venues::disposition::gone);
    at.show_later_order();
    CHECK(at.notices->count("order_alarm") == 0);
  }
  WHEN("the cancel finds the order, and answers with it") {
    at.peer_says(venues::order_accepted{at.request("cancel"), timer_world::cancelled(label, at.now_ms()), {}});
    at.world.pass(100ms);
    CHECK(at.notices->latest("order_alarm", "label") == label);
  }
  WHEN("the cancel finds the order, and is only acknowledged") {
    at.peer_says(venues::order_acknowledged{at.request("cancel"), "o1"});
    at.world.pass(1s);
    CHECK(at.machine().placed.size() == 1);
    at.stream(timer_world::cancelled(label, at.now_ms()));
    CHECK(at.notices->latest("order_alarm", "label") == label);
  }
  WHEN("the cancel is refused again and again") {
    for (int tries = 1; tries < orders::label_cancels_max; ++tries) {
      const auto asked = at.request("cancel");
      at.refuse_cancel(venues::disposition::reject);
      for (int step = 0; step < 60 && at.request("cancel") == asked; ++step)
        at.world.pass(100ms);
      REQUIRE(at.request("cancel") != asked);
      REQUIRE(at.machine().placed.size() == 1);
    }
    at.refuse_cancel(venues::disposition::reject);
    at.show_later_order();
  }
  REQUIRE(at.machine().placed.size() == 2);
  CHECK(at.machine().placed.back().label != label);
}

SCENARIO("an order that shows up as cancelled after it was replaced raises one alarm") {
  timer_world at{true};
  const auto label = at.deny_one();
  at.refuse_cancel(venues::disposition::gone);
  at.show_later_order();
  const auto late = timer_world::cancelled(label, at.now_ms());
  at.stream(late);
  at.stream(late);
  CHECK(at.notices->count("order_alarm") == 1);
  CHECK(at.notices->latest("order_alarm", "label") == label);
  CHECK(at.machine().placed.size() == 2);
}

SCENARIO("when an order that was proven absent turns out to have traded, its replacement is cancelled") {
  timer_world at{true};
  const auto label = at.deny_one();
  at.refuse_cancel(venues::disposition::gone);
  at.show_later_order();
  at.peer_says(venues::order_accepted{
      at.request("place"), report(at.machine().placed.back().label, order_state::open, "o2"), {}});
  auto first = report(label, order_state::filled);
  first.filled = first.amount;
  at.stream(first);
  venues::fill_report fill;
  fill.trade_id = "t1";
  fill.order_id = "o1";
  fill.label = label;
  fill.amount = first.amount;
  at.peer_says(venues::filled{fill});
  at.peer_says(venues::filled{fill});
  at.world.pass(100ms);
  CHECK(at.request("cancel o2") != 0);
  CHECK(at.notices->count("order_alarm") == 1);
  CHECK(at.book().sums().all().at("BTC-PERPETUAL") == first.amount);
}

SCENARIO("an order that the exchange may have forgotten is not placed again") {
  timer_world at{true};
  at.deny_one();
  at.context->config.care.proof.closed_kept_ms = 1000;
  at.refuse_cancel(venues::disposition::gone);
  at.show_later_order();
  CHECK(at.machine().placed.size() == 1);
  CHECK(at.notices->count("order_alarm") == 1);
}

} // namespace cafnode::test
