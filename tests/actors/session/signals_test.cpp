// What a connection says of itself: its obstacles, and which losses need a person.
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

namespace cafnode::test {

namespace {

using namespace std::chrono_literals;

/// A journal that makes records durable only when the test says so, as the log of a pool does.
class slow_log final : public store::journal {
public:
  std::uint64_t append(std::string_view) override { return ++appended_; }

  [[nodiscard]] std::uint64_t synced() const noexcept override { return is_held ? held_at_ : appended_; }

  void when_synced(std::uint64_t number, std::function<void()> reached) override {
    if (number <= synced())
      return reached();
    waiting_.push_back(std::move(reached));
  }

  [[nodiscard]] std::string trouble() const override { return {}; }

  void hold() {
    held_at_ = appended_;
    is_held = true;
  }

  void commit() {
    is_held = false;
    for (const auto& each : std::exchange(waiting_, {}))
      each();
  }

  bool is_held = false;

private:
  std::uint64_t appended_ = 0;
  std::uint64_t held_at_ = 0;
  std::vector<std::function<void()>> waiting_;
};

/// Has the exchange cancel a resting order as lost.
void lose_resting_order(session_world& at) {
  auto gone = report(rest_one(at), order_state::cancelled);
  gone.cancel_reason = venues::to_string(venues::cancel_cause::connection_lost);
  gone.updated_ms = base::to_unix_ms(at.world.now().wall);
  at.peer_says(venues::order_updated{gone});
  at.world.pass(500ms);
}

} // namespace

SCENARIO("an obstacle is shown once it has lasted, and stays until it has been gone for as long") {
  session_world at;
  at.go_live();
  const auto shown_after = [&at](const char* obstacle, base::duration span) {
    at.machine().obstacle = obstacle;
    at.world.pass(span);
    return at.record->view().obstacle;
  };
  CHECK(at.record->view().has_own_orders);
  CHECK(shown_after("no timer", 1s).empty());
  CHECK(shown_after("", 1s).empty());
  CHECK(shown_after("no timer", 1s).empty());
  CHECK(shown_after("no timer", 2s) == "no timer");
  CHECK(shown_after("", 1s) == "no timer");
  CHECK(shown_after("still no timer", 1s) == "still no timer");
  CHECK(shown_after("", 3s).empty());
  CHECK(at.phase() == session::phase::live);
  CHECK(at.dials() == 1);
}

SCENARIO("a reconnect does not hide an obstacle") {
  session_world at;
  at.go_live();
  at.machine().obstacle = "no timer";
  at.world.pass(3s);
  at.link().peer_closes(net::close_cause::reset);
  at.world.pass(2s);
  at.go_live();
  CHECK(at.record->view().obstacle == "no timer");
  at.world.pass(3s);
  CHECK(at.record->view().obstacle.empty());
}

SCENARIO("an owner in a pool raises an alarm about an unknown order only when the log has taken its record") {
  const auto log = std::make_shared<slow_log>();
  session_world at{session_world::standard(), std::nullopt, {}, log};
  at.go_live();
  at.context->outside.tenure = std::make_shared<session::tenure>();
  at.context->outside.tenure->is_swept = true;
  log->hold();
  at.peer_says(venues::order_updated{report(at.earlier_label(), order_state::open)});
  at.world.pass(1s);
  CHECK(at.notices->count("order_alarm") == 0);
  log->commit();
  CHECK(at.notices->latest("order_alarm", "label") == at.earlier_label());
}

SCENARIO("a replacement that the exchange refuses needs a person, unless the order's own flags are the reason") {
  using venues::refusal_reason;
  for (const auto why : {refusal_reason::would_cross, refusal_reason::not_reducing, refusal_reason::no_funds}) {
    session_world at;
    at.go_live();
    lose_resting_order(at);
    REQUIRE(at.machine().placed.size() == 2);
    at.peer_says(venues::request_failed{at.request("place"), 9, venues::disposition::reject, "no", false, why});
    CHECK(at.notices->count("order_alarm") == (why == refusal_reason::no_funds ? 1 : 0));
    CHECK(at.notices->count("order_dropped") == (why == refusal_reason::no_funds ? 0 : 1));
  }
}

SCENARIO("a connection that is set to restore nothing raises no alarm for a loss") {
  auto config = session_world::standard();
  config.gate.restore_within = 0s;
  session_world at{config};
  at.go_live();
  auto gone = report(rest_one(at), order_state::cancelled);
  gone.cancel_reason = venues::to_string(venues::cancel_cause::connection_lost);
  gone.updated_ms = base::to_unix_ms(at.world.now().wall);
  at.world.pass(10ms);
  at.peer_says(venues::order_updated{gone});
  at.world.pass(500ms);
  CHECK(at.machine().placed.size() == 1);
  CHECK(at.notices->count("order_alarm") == 0);
  CHECK(at.notices->count("order_dropped") == 1);
}

} // namespace cafnode::test
