// Large takeovers, refused queries, unknown errors, and orders or instruments that end.
#include "actors/orders/account_positions.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/session/asked_again.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;
using namespace test;
using venues::disposition;

namespace {

session::session_config with_account() {
  auto config = session_world::standard();
  config.account = "toy/main";
  return config;
}

struct reconciling_world : session_world {
  explicit reconciling_world(session::session_config config = standard()) : session_world{std::move(config)} {}

  [[nodiscard]] std::int64_t now_ms() { return base::to_unix_ms(world.now().wall); }

  [[nodiscard]] std::size_t alarms() const { return notices->count(session::fact::order_alarm::kind); }

  void list_instrument(std::int64_t expires_ms, base::duration age = {}) {
    venues::instrument_rules rules;
    rules.name = wanted().instrument;
    rules.expires_ms = expires_ms;
    context->outside.instruments = std::make_shared<orders::instrument_book>();
    context->outside.instruments->has_read(1, {rules}, true, world.now().steady - age);
  }

  void reconnect(base::duration after = 1s) {
    link().peer_closes(net::close_cause::reset);
    world.pass(after);
    go_live();
  }

  [[nodiscard]] order_report lost(const std::string& label, const std::string& id = "o1") {
    auto gone = report(label, order_state::cancelled, id);
    gone.cancel_reason = "cancel_on_disconnect";
    gone.updated_ms = now_ms();
    return gone;
  }

  /// Lets time pass on a living connection, and calls `answer` for each new request that begins with `word`.
  template<class Answer>
  void serve(std::chrono::seconds span, std::string_view word, Answer answer) {
    for (auto passed = 0s; passed < span; ++passed) {
      if (const auto id = request(word); id > std::exchange(served, std::max(served, id)))
        answer(id);
      peer_says(venues::heartbeat_seen{});
      world.pass(1s);
    }
  }

  venues::request_id served = 0;
};

} // namespace

SCENARIO("orders of the first page are placed again while the second is asked for, and the stream is not blamed") {
  reconciling_world one;
  std::vector<order_report> open;
  for (std::uint64_t number = 1; number <= 14; ++number) {
    const auto label =
        one.context->orders->apply(orders::command::place{{}, session::terms_of(wanted()), one.now_ms(), 0}).label;
    open.push_back(one.lost(label, "o" + std::to_string(number)));
  }
  one.context->was_live = true; // else it checks for a rollback too
  one.go_live();
  REQUIRE(one.phase() == session::phase::reconciling);
  one.peer_says(venues::orders_listed{one.request("closed"), {open[0], open[1]}, 0, 0, true});
  CHECK(one.phase() == session::phase::live);
  CHECK(one.machine().placed.size() == 2);
  CHECK(one.request("label") == 0);
  one.peer_says(venues::orders_listed{one.request("more_closed 2"), {open.begin() + 2, open.end()}});
  CHECK(one.book().doubt_count() == 0);
  one.serve(12s, "nothing", [](auto) {});
  CHECK(one.notices->count(session::fact::private_stream_silent::kind) == 0);
}

SCENARIO("a query that is refused as malformed is one alarm and four requests") {
  std::size_t refused = 0;
  reconciling_world one{with_account()};
  const auto refuse = [&](venues::request_id id) {
    ++refused;
    one.peer_says(venues::request_failed{id, -32602, disposition::our_bug, "Invalid params"});
  };
  one.go_live();
  GIVEN("one about an order") {
    one.answer_positions();
    rest_one(one);
    one.reconnect();
    one.serve(900s, "order o1", refuse);
    CHECK(one.book().doubt_count() == 1);
  }
  GIVEN("the one for positions") {
    one.serve(900s, "positions", refuse);
  }
  CHECK(refused == 4);
  CHECK(one.alarms() == 1);
}

SCENARIO("an order that got an unknown error and is not found is refused with that error, and never sent again") {
  reconciling_world one;
  one.go_live();
  auto order = wanted();
  order.id = "a";
  const auto first = one.ask_gate(order);
  one.peer_says(venues::request_failed{one.request("place"), 19999, disposition::unknown, "19999 new_lock"});
  CHECK((*first)->outcome == outcome::in_doubt);
  one.world.pass(8s);
  for (int round = 0; round < 3 && one.request("trades") == 0; ++round) {
    one.peer_says(venues::orders_listed{one.request("label"), {}});
    one.world.pass(1s);
    one.peer_says(venues::orders_listed{one.request("open_orders"), {}});
  }
  one.peer_says(venues::fills_listed{one.request("trades"), {}});
  one.show_later_order();
  const auto again = one.ask_gate(order);
  CHECK((*again)->outcome == outcome::refused);
  CHECK((*again)->text.starts_with("19999 new_lock; that was the answer to the first request"));
  CHECK(one.machine().placed.size() == 1);
}

SCENARIO("a day order is placed again within its day, and not after it") {
  for (const bool is_over : {false, true}) {
    reconciling_world one;
    const auto in_a_while = std::chrono::floor<std::chrono::minutes>(one.world.now().wall.time_since_epoch()) + 3min;
    one.context->config.care.day_ends_at = in_a_while % 24h;
    one.go_live();
    auto order = wanted();
    order.tif = venues::time_in_force::good_til_day;
    const auto label = rest_one(one, order);
    one.reconnect(is_over ? 4min : 1min);
    one.peer_says(venues::orders_listed{one.request("order o1"), {one.lost(label)}});
    CHECK(one.machine().placed.size() == (is_over ? 0 : 1));
    CHECK(one.notices->count("order_dropped") == (is_over ? 1 : 0));
    CHECK(one.alarms() == 0);
  }
}

SCENARIO("a closed book does not cost a lost order, unless its instrument has expired") {
  for (const bool has_expired : {false, true}) {
    reconciling_world one;
    one.go_live();
    const auto label = rest_one(one);
    one.reconnect();
    one.list_instrument(one.now_ms() + (has_expired ? -1 : 3'600'000));
    one.peer_says(venues::orders_listed{one.request("order o1"), {one.lost(label)}});
    if (!has_expired)
      one.peer_says(venues::request_failed{one.request("place"), 10012, disposition::pause, "book_closed", true});
    one.world.pass(1s);
    CHECK(one.machine().placed.size() == (has_expired ? 0 : 2));
    CHECK(one.book().live().empty() == has_expired);
    CHECK(one.alarms() == 0);
  }
}

SCENARIO("an instrument that has expired leaves the positions") {
  reconciling_world one{with_account()};
  one.go_live();
  one.answer_positions();
  auto filled = report(rest_one(one), order_state::filled);
  filled.filled = filled.amount;
  venues::fill_report fill;
  fill.trade_id = "t1";
  fill.order_id = "o1";
  fill.amount = filled.amount;
  one.peer_says(venues::filled{fill});
  one.peer_says(venues::order_updated{filled});
  const auto expiry_ms = one.now_ms() + 100'000;
  one.list_instrument(expiry_ms);
  const auto list = [&](venues::request_id id) {
    const auto size = one.now_ms() < expiry_ms ? filled.amount : numeric{};
    one.peer_says(venues::positions_listed{id, {{wanted().instrument, size, {}}}, one.now_ms(), 0});
  };
  one.serve(90s, "positions", list);
  CHECK(one.context->positions->rows().size() == 1);
  one.serve(90s, "positions", list);
  CHECK(one.context->positions->rows().empty());
  CHECK(one.book().sums().all().empty());
}

SCENARIO("an instrument that the list lacks leaves the positions only if it cannot have been listed since") {
  reconciling_world one{with_account()};
  auto terms = session::terms_of(wanted());
  terms.instrument = "BTC-26MAR27";
  auto& ledger = *one.context->orders;
  auto filled = report(ledger.apply(orders::command::place{{}, terms, one.now_ms(), 0}).label, order_state::filled);
  filled.filled = filled.amount;
  venues::fill_report fill;
  fill.trade_id = "t1";
  fill.order_id = "o1";
  fill.amount = filled.amount;
  ledger.apply(orders::command::reported{filled, 0});
  ledger.apply(orders::command::traded{fill});
  one.context->was_live = true;
  one.go_live();
  const auto list = [&](venues::request_id id) { one.peer_says(venues::positions_listed{id, {}, one.now_ms(), 0}); };
  one.list_instrument(0, 2min);
  one.serve(30s, "positions", list);
  CHECK(one.book().sums().all().size() == 1);
  one.list_instrument(0);
  one.serve(60s, "positions", list);
  CHECK(one.book().sums().all().empty());
}

SCENARIO("a new time alone in the open orders does not blame the stream") {
  reconciling_world one;
  one.go_live();
  auto bumped = report(rest_one(one), order_state::open);
  one.served = one.request("open_orders");
  one.serve(20s, "open_orders", [&](venues::request_id id) {
    ++bumped.updated_ms;
    one.peer_says(venues::orders_listed{id, {bumped}});
  });
  CHECK(bumped.updated_ms > 2);
  CHECK(one.notices->count(session::fact::private_stream_silent::kind) == 0);
}

SCENARIO("a long list is learned in slices, and a cancel is sent between two of them") {
  constexpr std::size_t count = 300;
  reconciling_world rig;
  std::vector<order_report> open;
  while (open.size() < count) {
    const orders::command::place placement{{}, session::terms_of(wanted()), rig.now_ms(), 0};
    open.push_back(
        report(rig.context->orders->apply(placement).label, order_state::open, "o" + std::to_string(open.size())));
  }
  rig.context->was_live = true; // else it checks for a rollback too
  rig.go_live(open);
  const auto take_step = [&rig] {
    const bool was_due = rig.world.home().fire_due();
    rig.world.run();
    return was_due;
  };
  while (rig.book().open_count() == 0 && take_step())
    continue;
  CHECK(rig.book().open_count() > 0);
  CHECK(rig.book().doubt_count() > 0);
  CHECK(rig.phase() == session::phase::reconciling);
  WHEN("a cancel comes") {
    static_cast<void>(rig.ask_gate(session::cancel_order{open.front().label}));
    CHECK(rig.request("cancel o0") != 0);
    CHECK(rig.book().doubt_count() > 0);
    while (take_step())
      continue;
    CHECK(rig.book().open_count() == count);
    CHECK(rig.phase() == session::phase::live);
  }
  WHEN("the socket closes") {
    rig.link().peer_closes(net::close_cause::reset);
    rig.world.run();
    CHECK(rig.book().number_of(open.back().order_id) == count);
    while (take_step())
      continue;
    CHECK(rig.phase() != session::phase::live);
  }
}
