// The drivers of a machine beside the client, and the client with a machine that asks by REST and has no logout.
#include "actors/orders/instrument_book.hpp"
#include "actors/session/machine_runner.hpp"
#include "actors/session/standby_connection.hpp"
#include "actors/session/write_permit.hpp"
#include "tests/actors/session/toy_world.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::test;
using namespace std::chrono_literals;
using session::phase;

namespace {

/// The toy, which also does what its frames "ask", "ending" and "banned" say, and lists instruments in two pages.
class rest_machine final : public toy::machine {
public:
  using toy::machine::machine;

  void receive(venues::lane from, std::string_view frame, base::moment now, venues::outbox& out) override {
    if (frame == "ask")
      get("/query", out);
    else if (frame == "ending")
      out.emit(venues::connection_ending{"an upgrade"});
    else if (frame == "banned")
      out.close(venues::give_up::banned, "too many visits", 90s);
    else
      toy::machine::receive(from, frame, now, out);
  }

  venues::request_id list_instruments(std::string_view part, base::moment, venues::outbox& out) override {
    return get("/instruments?" + std::string{part}, out);
  }

  void answered(const venues::http_answer& answer, base::moment, venues::outbox& out) override {
    --open_;
    if (!answer.headers.empty())
      exchange_ms_ = std::stoll(answer.headers.front().second);
    if (answer.status == 0)
      return out.emit(venues::raw_notification{answer.sent ? "sent" : "unsent", answer.fault});
    venues::instruments_listed listed{answer.request, {{}}, {}, 0};
    auto& rules = listed.instruments.front();
    rules.name = answer.body;
    rules.tick = rules.amount_min = rules.amount_step = base::numeric::whole(1);
    if (answer.body == "A")
      listed.more = {"next"};
    out.emit(listed);
  }

  [[nodiscard]] bool has_logout() const noexcept override { return false; }

  [[nodiscard]] std::int64_t take_exchange_ms() noexcept override { return std::exchange(exchange_ms_, 0); }

  [[nodiscard]] std::size_t pending() const noexcept override { return toy::machine::pending() + open_; }

private:
  venues::request_id get(std::string target, venues::outbox& out) {
    if (!out.ask({.request = ++last_, .target = std::move(target)}))
      return 0;
    ++open_;
    return last_;
  }

  venues::request_id last_ = 1000;
  std::size_t open_ = 0;
  std::int64_t exchange_ms_ = 0;
};

std::unique_ptr<venues::machine> make_rest_machine(venues::machine_config config) {
  return std::make_unique<rest_machine>(std::move(config));
}

struct rest_world : toy_world {
  rest_world() : toy_world{nullptr, {"toy", &make_rest_machine, 1000, 1, venues::keep_alive::asks, {36, "-_"}}} {}

  void tell(std::string frame) {
    lane(toy::trade).deliver(std::move(frame));
    world.run();
  }

  void answer_latest(net::http_reply_read reply) {
    calls.back().done(std::move(reply));
    world.run();
  }
};

/// Lanes and requests to a toy exchange of their own.
struct side_line {
  session::link_maker link_maker() {
    return [this](const venues::lane_spec& lane, net::ws_link_handler& handler) {
      const auto number = lane.name == "news" ? toy::news : toy::trade;
      auto link = std::make_unique<toy_link>(handler, [this, number](std::string_view text) {
        for (const auto& one : exchange.hear(number, text, 1))
          links.at(one.on)->deliver(one.text);
      });
      links.at(number) = link.get();
      return link;
    };
  }

  session::call_maker call_maker() {
    return [this](const venues::http_request& request, auto may_write, auto done) {
      struct held_call final : net::http_ask {
        std::shared_ptr<int> held = std::make_shared<int>();
      };

      auto call = std::make_unique<held_call>();
      calls.push_back({request, std::move(may_write), std::move(done), call->held});
      return call;
    };
  }

  toy::exchange exchange;
  std::array<toy_link*, 2> links{};
  std::deque<toy_call> calls;
};

struct runner_rig final : side_line, session::runner_listener {
  explicit runner_rig(std::unique_ptr<venues::machine> machine = toy::keyed_description().make(toy_machine_config()))
      : runner{std::move(machine),
               {link_maker(), call_maker(), [this] { return now; }, [this] { runner.step(); },
                [this](base::duration wait) { wakes_in = wait; }},
               *this} {
    runner.start();
  }

  void on_event(const venues::event& happened) override {
    acknowledged += std::holds_alternative<venues::order_acknowledged>(happened) ? 1 : 0;
  }

  void on_give_up(venues::give_up, std::string_view text, std::chrono::milliseconds) override { gave_up = text; }

  void on_closed(const net::close_info& info) override { ends.push_back(info.detail); }

  void get_ready() {
    links[toy::trade]->accept();
    REQUIRE(calls.size() == 1);
    calls[0].done(net::http_reply_read{200, "KEY1"});
    REQUIRE_FALSE(runner.is_ready());
    links[toy::news]->accept();
    REQUIRE(runner.is_ready());
  }

  void pass(base::duration span) {
    for (const auto until = now.steady + span; now.steady < until && ends.empty(); runner.step())
      now = now + wakes_in;
  }

  base::moment now{};
  base::duration wakes_in = 1h;
  int acknowledged = 0;
  std::string gave_up;
  std::vector<std::string> ends;
  session::machine_runner runner;
};

} // namespace

SCENARIO("a runner serves a request, a lane for later and an order, and ends once each lane is closed") {
  runner_rig rig;
  rig.get_ready();
  venues::order_request order;
  order.label = "one";
  order.instrument = "TOY";
  CHECK(rig.runner.call(&venues::machine::place, order) != 0);
  CHECK(rig.acknowledged == 1);
  rig.links[toy::news]->closes_at_once = false;
  rig.runner.close();
  CHECK(rig.ends.empty());
  rig.links[toy::news]->closed();
  CHECK(rig.ends.size() == 1);
}

SCENARIO("a runner ticks its machine, and closes when that gives up") {
  runner_rig rig;
  rig.get_ready();
  rig.pass(35s);
  CHECK(rig.exchange.pings[toy::news] >= 3);
  rig.exchange.answers_pings[toy::news] = false;
  rig.pass(35s);
  CHECK(rig.gave_up == "the lane news does not answer");
  CHECK(rig.ends.size() == 1);
}

SCENARIO("a runner that is stepped at once asks for its link's backlog after each frame") {
  runner_rig rig;
  rig.get_ready();
  auto& news = *rig.links[toy::news];
  news.backlog_reads = 0;
  rig.pass(35s);
  CHECK(news.backlog_reads >= 3); // the answers to its pings
}

SCENARIO("a runner names the lane that is lost, and drops its requests") {
  runner_rig rig;
  rig.links[toy::trade]->accept();
  rig.links[toy::trade]->end();
  CHECK(rig.ends == std::vector<std::string>{"lane trade: test"});
  CHECK(rig.calls.at(0).held.expired());
}

SCENARIO("a runner opens its machine once all lanes are open, and bounds its requests") {
  runner_rig rig{make_rest_machine(toy_machine_config())};
  rig.links[toy::trade]->accept();
  CHECK_FALSE(rig.runner.is_ready());
  rig.links[toy::news]->accept();
  REQUIRE(rig.runner.is_ready());
  for (std::size_t asked = 0; asked < venues::http_requests_max; ++asked)
    CHECK(rig.runner.call(&venues::machine::list_instruments, "") != 0);
  CHECK(rig.runner.call(&venues::machine::list_instruments, "") == 0);
  rig.calls[0].done(net::http_reply_read{200, "B"});
  CHECK(rig.runner.call(&venues::machine::list_instruments, "") != 0);
}

SCENARIO("instruments are read in pages by REST, beside two lanes") {
  side_line side;
  rest_world world;
  auto& outside = world.context->outside;
  outside.instruments = std::make_shared<orders::instrument_book>();
  outside.make_reader_link = side.link_maker();
  outside.make_reader_machine = [] { return make_rest_machine(toy_machine_config()); };
  world.go_live();
  for (auto* link : side.links)
    link->accept();
  world.world.run();
  REQUIRE(world.calls.size() == 1);
  world.answer_latest({200, "A"});
  CHECK(world.calls.back().request.target == "/instruments?next");
  world.answer_latest({200, "B"});
  REQUIRE(outside.instruments->table() != nullptr);
  CHECK(outside.instruments->table()->complete());
  CHECK(outside.instruments->table()->find("A") != nullptr);
  CHECK(outside.instruments->table()->find("B") != nullptr);
}

SCENARIO("a standby connection makes requests, and ticks") {
  toy_world world; // for its thread and time
  side_line side;
  const auto handle =
      world.world.spawn_function("owner", [](process::process_base&) { return caf::behavior{[](int) {}}; });
  auto& owner = dynamic_cast<process::process_base&>(*caf::actor_cast<caf::abstract_actor*>(handle));
  const session::write_permit permit{owner};
  auto now = world.world.now();
  const session::runner_tools tools{side.link_maker(), side.call_maker(), [&now] { return now; }, [] {}, [](auto) {}};
  session::standby_connection standby{permit, toy::keyed_description().make(toy_machine_config()), tools};
  side.links[toy::trade]->accept();
  standby.runner().step();
  REQUIRE(side.calls.size() == 1);
  WHEN("the answer comes") {
    side.calls[0].done(net::http_reply_read{200, "KEY1"});
    standby.runner().step();
    CHECK(side.links[toy::news] != nullptr);
  }
  WHEN("it does not") {
    now = now + 6s;
    standby.runner().step();
    CHECK(standby.is_over());
  }
}

SCENARIO("a machine has a few HTTP requests under way and no more") {
  rest_world world;
  world.go_live();
  for (std::size_t asked = 0; asked <= venues::http_requests_max; ++asked)
    world.tell("ask");
  CHECK(world.calls.size() == venues::http_requests_max);
  world.answer_latest({200, "B"});
  world.tell("ask");
  world.tell("ask");
  CHECK(world.calls.size() == venues::http_requests_max + 1);
}

SCENARIO("the exchange's time is learned from an HTTP answer") {
  rest_world world;
  world.go_live();
  world.tell("ask");
  const auto later_ms = base::to_unix_ms(world.world.now().wall) + 3'600'000;
  world.answer_latest({200, "B", {}, {{"time", std::to_string(later_ms)}}});
  CHECK(world.context->exchange.ms(world.world.now()) == later_ms);
}

SCENARIO("an HTTP answer is a sign of life, and a failure is none") {
  rest_world world;
  world.go_live();
  world.tell("ask");
  world.world.pass(20ms);
  const auto quiet = [&] { return world.context->pulse.quiet(world.world.now().steady); };
  WHEN("answered") {
    world.answer_latest({200, "B"});
    CHECK(quiet() == 0ms);
  }
  WHEN("failed") {
    world.calls.back().done(base::failure{net::http_failure{}});
    world.world.run();
    CHECK(quiet() >= 20ms);
  }
}

SCENARIO("a request that the path cannot take comes back as not sent") {
  rest_world world;
  world.go_live();
  world.context->outside.make_call = nullptr;
  world.tell("ask");
  world.world.pass(200ms);
  REQUIRE(world.market->said.size() == 1);
  CHECK(world.market->said[0].starts_with("unsent="));
}

SCENARIO("a connection that is to end waits for its answers, closes without a logout, and is dialed anew") {
  rest_world world;
  world.go_live();
  world.tell("ask");
  world.tell("ending");
  world.world.pass(1ms);
  CHECK(world.phase() == phase::draining);
  CHECK_FALSE(world.lane(toy::trade).closing);
  world.answer_latest({200, "B"});
  world.world.pass(150ms); // far less than a drain may take
  REQUIRE(world.dialed.size() == 4);
  world.go_live();
}

SCENARIO("the close of a connection names the lane that was lost") {
  rest_world world;
  world.go_live();
  world.lane(toy::news).end();
  world.world.run();
  CHECK(world.record->view().cause == "reset: lane news: test");
}

SCENARIO("nothing is dialed for as long as a machine says that its address is banned") {
  rest_world world;
  world.go_live();
  world.tell("banned");
  CHECK(world.record->view().cause.starts_with("banned: too many visits"));
  world.world.pass(89s);
  CHECK(world.dialed.size() == 2);
  world.world.pass(2s);
  CHECK(world.dialed.size() == 4);
}
