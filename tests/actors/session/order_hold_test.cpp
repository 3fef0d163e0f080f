#include "actors/risk/risk_board.hpp"
#include "actors/session/messages.hpp"
#include "runtime/process/tell.hpp"
#include "tests/actors/session/session_world.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;
using base::numeric;
using session::outcome;
using venues::order_state;

namespace {

session::place_order wanted() {
  session::place_order order;
  order.instrument = "BTC-PERPETUAL";
  order.amount = numeric::whole(10);
  order.price = numeric::whole(50'000);
  return order;
}

venues::order_report resting(const std::string& label) {
  venues::order_report said;
  said.label = label;
  said.order_id = "o1";
  said.state = order_state::open;
  said.amount = numeric::whole(10);
  said.updated_ms = 1;
  return said;
}

/// A disk that takes nothing for now, and does not say so.
class stuck_journal final : public store::journal {
public:
  std::uint64_t append(std::string_view) override { return ++last_; }

  [[nodiscard]] std::uint64_t synced() const noexcept override { return 0; }

  void when_synced(std::uint64_t, std::function<void()>) override {}

  [[nodiscard]] std::string trouble() const override { return {}; }

private:
  std::uint64_t last_ = 0;
};

/// A disk that syncs at once, except while it is paused.
class pausing_journal final : public store::journal {
public:
  std::uint64_t append(std::string_view) override { return ++last_; }

  [[nodiscard]] std::uint64_t synced() const noexcept override { return paused_at_.value_or(last_); }

  void when_synced(std::uint64_t, std::function<void()> then) override { waiting_.push_back(std::move(then)); }

  [[nodiscard]] std::string trouble() const override { return {}; }

  void pause() { paused_at_ = last_; }

  void resume() {
    paused_at_.reset();
    for (const auto& each : std::exchange(waiting_, {}))
      each();
  }

private:
  std::uint64_t last_ = 0;
  std::optional<std::uint64_t> paused_at_;
  std::vector<std::function<void()>> waiting_;
};

} // namespace

SCENARIO("a cancel timer may be set once its deadline is durable, or after four seconds") {
  auto config = test::session_world::standard();
  config.traits.tells_cancel_cause = false;
  const auto disk = std::make_shared<pausing_journal>();
  test::session_world world{config, std::nullopt, {}, disk};
  world.go_live();
  const auto may_set = [&world] {
    bool may = false;
    world.machine().on_frame = [&may](venues::outbox& out) { may = out.may_write(); };
    world.peer_says(venues::heartbeat_seen{});
    world.machine().on_frame = nullptr;
    return may;
  };
  disk->pause();
  CHECK(may_set());
  world.peer_says(venues::cancel_timer_set{"BTC-PERPETUAL", 30'000, 41'000, false});
  world.world.pass(3500ms);
  CHECK_FALSE(may_set());
  SUBCASE("the disk takes it") {
    disk->resume();
  }
  SUBCASE("the disk stalls, and a later deadline does not put the end of the wait off") {
    world.peer_says(venues::cancel_timer_set{"ETH-PERPETUAL", 33'000, 44'000, false});
    world.world.pass(500ms);
  }
  CHECK(may_set());
}

SCENARIO("an order that has passed the checks is not sent if a halt comes while it waits") {
  const auto disk = std::make_shared<pausing_journal>();
  test::session_world world{test::session_world::standard(), std::nullopt, {}, disk};
  const auto board = world.context->outside.risk = std::make_shared<risk::risk_board>();
  world.go_live();
  disk->pause();
  const auto answer = world.ask_gate(wanted());
  REQUIRE(world.book().live().size() == 1);
  board->halt_here("all", {.keeps_orders = true});
  disk->resume();
  world.world.run();
  CHECK(world.machine().placed.empty());
  REQUIRE(answer->has_value());
  CHECK((*answer)->reason == session::refusal_reason::halted);
  CHECK(world.book().live().empty());
}

SCENARIO("an edit waits for the disk if its order would outlive a crash") {
  for (const bool is_cancelled_by_crash : {false, true}) {
    auto config = test::session_world::standard();
    config.cancel_on_disconnect = is_cancelled_by_crash;
    const auto disk = std::make_shared<pausing_journal>();
    test::session_world world{config, std::nullopt, {}, disk};
    world.go_live();
    static_cast<void>(world.ask_gate(wanted()));
    const auto label = world.machine().placed.at(0).label;
    world.peer_says(venues::order_accepted{world.request("place"), resting(label), {}});
    disk->pause();
    static_cast<void>(world.ask_gate(session::edit_order{label, std::nullopt, wanted().amount}));
    CHECK(world.machine().edited.empty() != is_cancelled_by_crash);
    disk->resume();
    world.world.run();
    CHECK(world.machine().edited.size() == 1);
  }
}

SCENARIO("an edit of an adopted order waits for the disk despite cancel-on-disconnect, for 5 s at most") {
  auto config = test::session_world::standard();
  config.cancel_on_disconnect = true;
  const auto disk = std::make_shared<pausing_journal>();
  test::session_world world{config, std::nullopt, {}, disk};
  world.go_live();
  auto adopted = resting(world.earlier_label());
  adopted.instrument = wanted().instrument;
  adopted.price = wanted().price;
  SUBCASE("the ledger has no record of it") {
    world.peer_says(venues::order_updated{adopted});
  }
  SUBCASE("an earlier socket placed it") {
    static_cast<void>(world.ask_gate(wanted()));
    adopted.label = world.machine().placed.at(0).label;
    world.peer_says(venues::order_accepted{world.request("place"), adopted, {}});
    process::kill(world.process("exchange_client"));
    world.world.pass(200ms);
    world.go_live({adopted});
  }
  REQUIRE(world.phase() == session::phase::live);
  disk->pause();
  const auto answer = world.ask_gate(session::edit_order{adopted.label, std::nullopt, wanted().amount});
  world.world.pass(4900ms);
  CHECK_FALSE(answer->has_value());
  world.world.pass(200ms);
  REQUIRE(answer->has_value());
  CHECK((*answer)->reason == session::refusal_reason::not_durable);
  CHECK(world.machine().edited.empty());
}

SCENARIO("an order that waits for the disk when its gate ends is a doubt, and the answer says why") {
  test::session_world world{test::session_world::standard(), std::nullopt, {}, std::make_shared<stuck_journal>()};
  world.go_live();
  const auto answer = world.ask_gate(wanted());
  CHECK_FALSE(answer->has_value());
  process::kill(world.process("order_gate"));
  world.world.run();
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::in_doubt);
  CHECK((*answer)->text == "the order gate ended before the disk had the order: nothing was sent; but the disk does "
                           "not have that yet: after a crash the order may be placed all the same");
  CHECK(world.machine().placed.empty());
}

SCENARIO("what is open is in doubt from the moment on in which its connection is lost") {
  test::session_world world;
  world.go_live();
  static_cast<void>(world.ask_gate(wanted()));
  const auto label = world.machine().placed.back().label;
  world.peer_says(venues::order_accepted{world.request("place"), resting(label), {}});
  CHECK(world.record->counters.orders_open == 1);
  process::kill(world.process("exchange_client"));
  world.world.run();
  CHECK(world.record->counters.orders_open == 0);
  CHECK(world.record->counters.orders_in_doubt == 1);
  CHECK(world.known(label)->standing == orders::standing::in_doubt);
}

SCENARIO("no order begins where orders are held; what was there can be changed and cancelled, and the gate shows it") {
  test::session_world world;
  world.go_live();
  static_cast<void>(world.ask_gate(wanted()));
  const auto label = world.machine().placed.back().label;
  world.peer_says(venues::order_accepted{world.request("place"), resting(label), {}});
  world.record->hold_orders(true);
  process::tell_anonymous(world.process("order_gate"), session::orders_held{7});
  world.world.run();
  CHECK(world.record->counters.holds_seen == 7);
  CHECK(world.record->counters.orders_open == 1);
  const auto refused = world.ask_gate(wanted());
  REQUIRE(refused->has_value());
  CHECK((*refused)->outcome == outcome::refused);
  CHECK((*refused)->text.find("is being changed") != std::string::npos);
  CHECK(world.machine().placed.size() == 1);
  const auto cancelled = world.ask_gate(session::cancel_order{label});
  CHECK_FALSE(cancelled->has_value()); // it is under way
  WHEN("the gate is restarted meanwhile") {
    process::kill(world.process("order_gate"));
    world.world.pass(2s);
    world.answer_reconciliation({resting(label)});
    const auto again = world.ask_gate(wanted());
    REQUIRE(again->has_value());
    CHECK((*again)->outcome == outcome::refused);
  }
  WHEN("they may begin again") {
    world.record->hold_orders(false);
    static_cast<void>(world.ask_gate(wanted()));
    CHECK(world.machine().placed.size() == 2);
  }
}
