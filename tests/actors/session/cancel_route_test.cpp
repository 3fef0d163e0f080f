// Cancels on a connection that is logged in but not live, and cancels of other connections' orders.
#include "actors/orders/instrument_book.hpp"
#include "actors/session/cancel_while_down.hpp"
#include "actors/session/exits_only.hpp"
#include "actors/session/relayed_cancel.hpp"
#include "runtime/process/tell.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

#include <algorithm>

using namespace cafnode;
using namespace std::chrono_literals;
using namespace test;
using session::cancel_result;
using venues::disposition;

namespace {

session::session_config with_resting_orders() {
  auto config = session_world::standard();
  config.cancel_on_disconnect = false;
  return config;
}

struct cancelling_world : session_world {
  cancelling_world() : session_world{with_resting_orders()} { go_live(); }

  void lose_link() {
    link().peer_closes(net::close_cause::reset);
    world.pass(1s);
  }

  /// The list of open orders gets no answer.
  void log_in() {
    link().peer_accepts();
    world.run();
    says("welcome");
    says("subscribed");
    REQUIRE(phase() == session::phase::reconciling);
  }

  void says(const std::string& frame) {
    link().peer_sends(frame);
    world.run();
  }

  [[nodiscard]] auto sent(std::string_view word) {
    return std::ranges::count_if(link().sent, [word](const std::string& each) { return each.starts_with(word); });
  }

  void fail(std::string_view word, disposition how) { peer_says(venues::request_failed{request(word), 1, how, "no"}); }

  std::shared_ptr<session::relayed_cancel> relay(const std::string& order_id) {
    auto made = std::make_shared<session::relayed_cancel>();
    made->instrument = wanted().instrument;
    made->order_id = order_id;
    made->label = "of-another";
    process::tell_anonymous(process("order_gate"), session::relay_cancel{made});
    return made;
  }

  /// Gives whether the session stays.
  bool meet_hedge_mode() {
    bool stays = false;
    machine().on_frame = [&stays](venues::outbox& out) { stays = out.stays_to_cancel("hedge mode"); };
    says("anything");
    machine().on_frame = nullptr;
    return stays;
  }
};

} // namespace

TEST_CASE("a cancel is sent before the open orders are listed, and an order is not") {
  cancelling_world one;
  const auto label = rest_one(one);
  one.lose_link();
  one.log_in();
  CHECK(one.ask_gate(wanted())->value().reason == session::refusal_reason::not_live);
  const auto answer = one.ask_gate(session::cancel_order{label});
  REQUIRE(one.sent("cancel o1") == 1);
  one.peer_says(venues::order_accepted{one.request("cancel"), report(label, order_state::cancelled), {}});
  CHECK(answer->value().outcome == outcome::done);
  CHECK(one.book().live().empty());
}

TEST_CASE("what became unwanted while the connection was down is cancelled at its login, until the exchange lacks it") {
  cancelling_world one;
  const auto label = rest_one(one);
  one.lose_link();
  static_cast<void>(session::cancel_while_down(*one.record, label, [] {}));
  one.log_in();
  REQUIRE(one.sent("cancel o1") == 1);
  one.fail("cancel", disposition::unknown);
  one.world.pass(600ms);
  REQUIRE(one.sent("cancel o1") == 2);
  one.fail("cancel", disposition::gone);
  one.world.pass(5s);
  CHECK(one.sent("cancel o1") == 2);
  CHECK(one.book().doubt_count() == 1); // it may have been filled
}

TEST_CASE("a cancel without an answer is repeated although no query is answered") {
  cancelling_world one;
  static_cast<void>(one.ask_gate(session::cancel_order{rest_one(one)}));
  one.fail("cancel", disposition::unknown);
  one.world.pass(600ms);
  CHECK(one.sent("cancel o1") == 2);
}

TEST_CASE("a relayed cancel gets the exchange's word, and leaves the ledger alone") {
  cancelling_world one;
  const auto cancel = one.relay("x1");
  one.world.run();
  REQUIRE(one.sent("cancel x1") == 1);
  CHECK(cancel->result == cancel_result::pending);
  auto expected = cancel_result::gone;
  SUBCASE("cancelled") {
    one.peer_says(venues::order_accepted{one.request("cancel"), report("of-another", order_state::cancelled), {}});
  }
  SUBCASE("not open") {
    one.fail("cancel", disposition::gone);
  }
  SUBCASE("only acknowledged") {
    one.peer_says(venues::order_acknowledged{one.request("cancel"), "x1"});
    expected = cancel_result::taken;
  }
  SUBCASE("no answer") {
    one.fail("cancel", disposition::unknown);
    expected = cancel_result::failed;
  }
  CHECK(cancel->result == expected);
  CHECK(one.book().last_number() == 0);
  CHECK(one.notices->count(session::fact::order_alarm::kind) == 0);
}

TEST_CASE("a relayed cancel is not sent once its sender has let go of it, nor without a login") {
  cancelling_world one;
  static_cast<void>(one.relay("x1"));
  one.world.run();
  CHECK(one.sent("cancel") == 0);
  one.lose_link();
  const auto cancel = one.relay("x2");
  one.world.run();
  CHECK(cancel->result == cancel_result::failed);
}

TEST_CASE("a connection whose account allows no orders stays to cancel, and then looks at the settings again") {
  cancelling_world one;
  const auto label = rest_one(one);
  REQUIRE(one.meet_hedge_mode());
  one.answer_reconciliation({report(label, order_state::open)});
  CHECK(one.phase() == session::phase::reconciling);
  CHECK(one.ask_gate(wanted())->value().reason == session::refusal_reason::not_live);
  static_cast<void>(one.ask_gate(session::cancel_order{label}));
  CHECK(one.sent("cancel o1") == 1);
  const auto wait = one.notices->last<session::fact::refused>().retry_in;
  for (auto passed = 0s; passed < wait - 1s; ++passed) {
    one.peer_says(venues::heartbeat_seen{});
    one.world.pass(1s);
  }
  CHECK(one.dials() == 1);
  one.world.pass(5s);
  CHECK(one.dials() == 2);
}

TEST_CASE("an exit waits a second for the connection to be live, and is then sent without that") {
  cancelling_world one;
  one.context->outside.instruments = std::make_shared<orders::instrument_book>();
  one.lose_link();
  one.link().peer_accepts();
  one.world.run();
  one.says("welcome");
  SUBCASE("the subscription has no answer") {}
  SUBCASE("the list of open orders has no answer") {
    one.says("subscribed");
  }
  auto exit = wanted();
  exit.reduce_only = true;
  static_cast<void>(one.ask_gate(exit));
  CHECK(one.sent("place") == 0);
  one.world.pass(session::exits_wait_max + 10ms);
  CHECK(one.sent("place") == 1);
  CHECK(session::sends_only_exits(one.record->view().cause));
  CHECK(one.ask_gate(wanted())->value().reason == session::refusal_reason::not_live);
}

TEST_CASE("a connection that gets its stream late is live only when it has reconciled with that stream") {
  cancelling_world one;
  one.lose_link();
  one.link().peer_accepts();
  one.world.run();
  one.says("welcome");
  one.world.pass(session::exits_wait_max + 10ms);
  one.answer_reconciliation({});
  CHECK(one.phase() == session::phase::reconciling);
  one.says("subscribed");
  CHECK(one.phase() == session::phase::reconciling);
  one.answer_reconciliation({});
  CHECK(one.phase() == session::phase::live);
}

TEST_CASE("a connection without orders has no reason to stay") {
  cancelling_world one;
  CHECK(!one.meet_hedge_mode());
}

TEST_CASE("the pauses between the tries of a cancel are bounded, and a label that is missed is tried again") {
  session::cancel_retry retry;
  const base::time_point now{};
  for (int round = 0; round < 100; ++round)
    retry.note(cancel_result::failed, true, now);
  CHECK(retry.due == now + session::cancel_retry::pause_max);
  CHECK(!retry.is_final);
  retry = {};
  while (!retry.is_final && retry.tries < 100)
    retry.note(cancel_result::gone, false, now);
  CHECK(retry.tries == session::cancel_retry::label_tries + 1);
}

TEST_CASE("a cancel that found no room on its way is tried again soon, however often") {
  session::cancel_retry retry;
  const base::time_point now{};
  for (int round = 0; round < 100; ++round)
    retry.note(cancel_result::no_room, true, now);
  CHECK(retry.due == now + session::cancel_retry::pause_after_no_room);
  CHECK(retry.tries == 0);
}
