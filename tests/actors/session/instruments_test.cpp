#include "actors/orders/instrument_book.hpp"
#include "actors/risk/risk_board.hpp"
#include "tests/actors/session/session_world.hpp"

#include <doctest/doctest.h>

#include <algorithm>

using namespace cafnode;
using namespace std::chrono_literals;
using base::numeric;

namespace {

numeric whole(std::int64_t value) {
  return numeric::whole(value);
}

std::vector<venues::instrument_rules> perpetual() {
  venues::instrument_rules rules;
  rules.name = "BTC-PERPETUAL";
  rules.tick = numeric::scaled(5, 1);
  rules.amount_min = rules.amount_step = whole(10);
  return {rules};
}

session::place_order order_at(numeric price) {
  session::place_order order;
  order.instrument = "BTC-PERPETUAL";
  order.amount = whole(10);
  order.price = price;
  return order;
}

/// A connection whose instruments are read over a second fake socket.
struct listing_world : test::session_world {
  explicit listing_world(session::session_config config = standard()) : session_world{std::move(config)} {
    auto& outside = context->outside;
    outside.instruments = std::make_shared<orders::instrument_book>();
    outside.make_reader_link = [this](const venues::lane_spec&, net::ws_link_handler& handler) {
      auto made = std::make_unique<test::fake_link>(handler, verdicts);
      reader_link = made.get();
      ++readings;
      return made;
    };
    outside.make_reader_machine = [this] {
      auto made = std::make_unique<test::fake_machine>();
      reader_machine = made.get();
      return made;
    };
  }

  [[nodiscard]] orders::instrument_book& book() { return *context->outside.instruments; }

  void accept_reader() {
    reader_link->peer_accepts();
    reader_link->peer_sends("subscribed");
    world.run();
  }

  /// The id of what the reader has asked for last.
  [[nodiscard]] venues::request_id asked() const {
    const auto& last = reader_link->sent.back();
    return std::stoull(last.substr(last.rfind(' ') + 1));
  }

  void answer(const venues::event& what) {
    reader_machine->script.push_back(what);
    reader_link->peer_sends("event");
    world.run();
  }

  void close_reader(net::close_cause cause = net::close_cause::by_us) {
    REQUIRE((reader_link->close_code == 1000) == (cause == net::close_cause::by_us));
    reader_link->peer_closes(cause);
    world.run();
  }

  void list(std::vector<venues::instrument_rules> rules = perpetual()) {
    accept_reader();
    answer(venues::instruments_listed{asked(), std::move(rules), {"more"}, 0});
    answer(venues::instruments_listed{asked(), {}, {}, 0});
    close_reader();
  }

  test::fake_link* reader_link = nullptr; // of the latest reading, while that lasts
  test::fake_machine* reader_machine = nullptr;
  int readings = 0;
};

} // namespace

SCENARIO("instruments are read once a connection is live, not before, and orders do not wait for them") {
  listing_world world;
  world.link().peer_accepts();
  world.world.run();
  world.link().peer_sends("welcome");
  world.world.run();
  world.link().peer_sends("subscribed");
  world.world.run();
  CHECK(world.readings == 0);
  world.answer_reconciliation({});
  CHECK(world.phase() == session::phase::live);
  CHECK(world.readings == 1);
  const auto early = world.ask_gate(order_at(numeric::scaled(1, 8)));
  CHECK(world.machine().placed.size() == 1);
  world.list();
  REQUIRE(world.book().table() != nullptr);
  CHECK(world.book().table()->complete());
  CHECK(std::ranges::none_of(world.link().sent, [](const auto& one) { return one.starts_with("instruments"); }));
}

SCENARIO("what the instrument cannot take is refused by the gate, with what it could, and costs nothing") {
  listing_world world;
  world.go_live();
  world.list();
  const auto left = world.context->spending.matching_left(world.world.now().steady);
  const auto told = world.ask_gate(order_at(numeric::scaled(25, 2)));
  REQUIRE(told->has_value());
  CHECK((*told)->outcome == session::outcome::refused);
  CHECK((*told)->text == "price 0.25 is no multiple of 0.5: 0.5");
  CHECK(world.machine().placed.empty());
  CHECK(world.context->spending.matching_left(world.world.now().steady) == left);

  WHEN("an order is changed to such a price") {
    const auto placed = world.ask_gate(order_at(whole(1)));
    REQUIRE(world.machine().placed.size() == 1);
    venues::order_report report;
    report.order_id = "7";
    report.label = world.machine().placed[0].label;
    report.instrument = "BTC-PERPETUAL";
    report.state = venues::order_state::open;
    report.amount = whole(10);
    report.price = whole(1);
    world.peer_says(venues::order_accepted{world.request("place"), report, {}});
    const auto changed = world.ask_gate(session::edit_order{report.label, whole(15), whole(1)});
    REQUIRE(changed->has_value());
    CHECK((*changed)->text == "amount 15 is no multiple of 10: 20 or 10");
    CHECK(world.machine().edited.empty());
  }
}

SCENARIO("a connection without orders reads them too") {
  auto config = test::session_world::standard();
  config.has_orders = false;
  listing_world world{std::move(config)};
  world.link().peer_accepts();
  world.world.run();
  world.link().peer_sends("welcome");
  world.world.run();
  world.link().peer_sends("subscribed");
  world.world.run();
  REQUIRE(world.phase() == session::phase::live);
  world.list();
  CHECK(world.book().table() != nullptr);
}

SCENARIO("they are read anew every hour, and soon after a refusal by the exchange or by the rules") {
  listing_world world;
  world.go_live();
  world.list();
  WHEN("nothing happens") {
    world.world.pass(59min);
    CHECK(world.readings == 1);
    world.world.pass(90s);
    CHECK(world.readings == 2);
  }
  WHEN("the exchange refuses a price") {
    const auto told = world.ask_gate(order_at(whole(1)));
    world.peer_says(
        venues::request_failed{world.request("place"), 10043, venues::disposition::reprice, "price_wrong_tick", true});
    world.world.pass(6s);
    CHECK(world.readings == 2);
  }
  WHEN("the exchange has made the tick finer") {
    const auto fine = order_at(numeric::scaled(25, 2));
    CHECK(world.ask_gate(fine)->value().outcome == session::outcome::refused);
    world.world.pass(6s);
    REQUIRE(world.readings == 2);
    auto rules = perpetual();
    rules[0].tick = fine.price;
    world.list(rules);
    const auto told = world.ask_gate(fine);
    CHECK(world.machine().placed.size() == 1);
  }
}

SCENARIO("a connection that ends while it reads leaves the reading to another") {
  listing_world world;
  world.go_live();
  REQUIRE(world.readings == 1);
  CHECK_FALSE(world.book().ask_turn(1, world.world.now().steady).granted);
  world.link().peer_closes(net::close_cause::by_peer, 1006);
  world.world.run();
  CHECK(world.book().ask_turn(1, world.world.now().steady + 10s).granted);
}

SCENARIO("a pool's connection soon reads for a doubt, although the one that read last has moved away") {
  listing_world world;
  world.context->outside.tenure = std::make_shared<session::tenure>();
  const auto elsewhere = std::numeric_limits<orders::instrument_book::reader>::max();
  REQUIRE(world.book().ask_turn(elsewhere, world.world.now().steady).granted);
  world.book().has_read(elsewhere, {}, true, world.world.now().steady);
  world.go_live();
  world.book().gave_up(elsewhere, world.world.now().steady);
  world.book().doubt();
  REQUIRE(world.readings == 0);
  world.world.pass(6s);
  CHECK(world.readings == 1);
}

SCENARIO("a flatten hurries the first list after a reading that came to nothing") {
  listing_world world;
  const auto board = world.context->outside.risk = std::make_shared<risk::risk_board>();
  const auto elsewhere = std::numeric_limits<orders::instrument_book::reader>::max();
  REQUIRE(world.book().ask_turn(elsewhere, world.world.now().steady).granted);
  world.book().gave_up(elsewhere, world.world.now().steady);
  world.go_live();
  world.world.pass(3s);
  REQUIRE(world.readings == 0);
  risk::rule_book rules;
  REQUIRE(rules.apply(risk::command::flatten{"all", whole(1)}, "node").refusal.empty());
  board->publish(rules);
  world.world.pass(3s);
  CHECK(world.readings == 1);
}

SCENARIO("a part that the exchange refuses is left out; without an answer all is read again") {
  listing_world world;
  world.go_live();
  world.accept_reader();
  WHEN("the second part is refused") {
    world.answer(venues::instruments_listed{world.asked(), perpetual(), {"more"}, 0});
    world.answer(venues::request_failed{world.asked(), -32602, venues::disposition::our_bug, "no"});
    world.close_reader();
    REQUIRE(world.book().table() != nullptr);
    CHECK_FALSE(world.book().table()->complete());
  }
  WHEN("the first comes slowly, and then nothing more comes") {
    world.reader_link->bytes += 100'000;
    world.world.pass(11s);
    CHECK(world.reader_link->close_code == 0);
    world.world.pass(10s);
    world.close_reader();
    CHECK(world.notices->notices.back().cause.find("nothing came") != std::string::npos);
  }
  WHEN("the first has no answer") {
    world.world.pass(65s);
    CHECK(world.book().table() == nullptr);
    CHECK(world.notices->count(session::fact::upkeep_failed::kind) == 1);
    CHECK(world.readings == 1);
    world.world.pass(6s);
    CHECK(world.readings == 2);
  }
  CHECK(world.dials() == 1);
}

SCENARIO("a part that is too large costs no connection, and is not asked for again until the limit is raised") {
  listing_world world;
  world.go_live();
  const auto read_first_part = [&world] {
    world.accept_reader();
    world.answer(venues::instruments_listed{world.asked(), perpetual(), {"USDC"}, 0});
    return world.reader_link->sent.back().starts_with("instruments USDC");
  };
  REQUIRE(read_first_part());
  world.close_reader(net::close_cause::frame_too_big);
  CHECK(world.notices->notices.back().cause.find("limits.instruments_max") != std::string::npos);
  world.world.pass(11s);
  REQUIRE(world.readings == 2);
  CHECK_FALSE(read_first_part());
  world.close_reader();
  REQUIRE(world.book().table() != nullptr);
  CHECK_FALSE(world.book().table()->complete());
  CHECK(world.dials() == 1);
  CHECK(world.phase() == session::phase::live);

  world.context->config.instruments_bytes_max *= 2;
  world.book().doubt();
  world.world.pass(11s);
  REQUIRE(world.readings == 3);
  CHECK(read_first_part());
}
