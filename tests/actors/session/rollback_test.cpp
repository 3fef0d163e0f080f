// A connection whose state lacks orders: it is an old copy, or they left ahead of their records.
#include "actors/orders/account_positions.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/orders/rollback.hpp"
#include "actors/orders/rollback_check.hpp"
#include "actors/orders/rollback_mark.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/asked_again.hpp"
#include "actors/session/messages.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <utility>

using namespace cafnode;
using namespace std::chrono_literals;
using namespace test;

namespace {

/// Its journal has one order that a loss took, and it has asked the exchange for the closed orders.
struct restarted : session_world {
  explicit restarted(session::session_config config = standard()) : session_world{std::move(config)} {
    context->orders->apply(orders::command::place{"a", session::terms_of(wanted()), now_ms(), 0});
    context->orders->apply(orders::command::reported{lost(1, 1), 0});
    go_live();
  }

  [[nodiscard]] std::int64_t now_ms() { return base::to_unix_ms(world.now().wall); }

  [[nodiscard]] std::size_t alarms() const { return notices->count(session::fact::order_alarm::kind); }

  [[nodiscard]] order_report lost(std::uint64_t intent, std::uint32_t attempt) {
    const auto label = book().labels().write({book().birth_ms(), intent, 0, attempt});
    auto gone = report(label, order_state::cancelled, "o-" + label);
    gone.instrument = wanted().instrument;
    gone.cancel_reason = "cancel_on_disconnect";
    gone.updated_ms = now_ms();
    return gone;
  }

  [[nodiscard]] venues::fill_report fill_of(std::uint64_t intent, std::string_view key = {}) {
    venues::fill_report made;
    made.label = book().labels().write({book().birth_ms(), intent, 0, 1}, key);
    made.order_id = "o-" + made.label;
    made.trade_id = "t-" + made.label;
    made.instrument = "ETH-PERPETUAL";
    made.amount = base::numeric::whole(3);
    made.at_ms = now_ms();
    return made;
  }

  void list_closed(const std::vector<order_report>& closed) {
    peer_says(venues::orders_listed{request("closed"), closed});
  }

  void list_no_trades() {
    peer_says(venues::fills_listed{request("trades " + wanted().instrument), {}});
    peer_says(venues::fills_listed{request("trades  "), {}}); // of the account
    peer_says(venues::positions_listed{request("positions"), {}});
  }
};

/// Its state is known to be a copy. The exchange's lists lack one later trade for as long as they lag.
struct restored : session_world {
  explicit restored(bool has_traded = true, session::session_config config = standard())
      : session_world{std::move(config)} {
    std::vector<venues::instrument_rules> all(1);
    all[0].name = wanted().instrument;
    all[0].tick = all[0].amount_step = base::numeric::whole(1);
    context->outside.instruments = std::make_shared<orders::instrument_book>();
    context->outside.instruments->has_read(1, all, true, world.now().steady);
    context->outside.risk = std::make_shared<risk::risk_board>();
    halt(false);
    if (has_traded) {
      context->orders->apply(orders::command::place{"a", session::terms_of(wanted()), 1, 0});
      context->orders->apply(orders::command::reported{report(label_of(1), order_state::cancelled), 0});
    }
    context->orders->apply(orders::skip_past(book(), orders::numbers_after_rollback));
    orders::mark_rollback(context->orders->records());
  }

  [[nodiscard]] std::string label_of(std::uint64_t intent) const {
    return book().labels().write({book().birth_ms(), intent, 0, 1});
  }

  void halt(bool is_halted) const {
    risk::rule_book rules;
    if (is_halted)
      REQUIRE(rules.apply(risk::command::halt{"all"}, "n").refusal.empty());
    context->outside.risk->publish(rules);
  }

  void start() {
    go_live();
    serve(3s);
  }

  void serve(base::duration span) {
    for (const auto end = world.now().steady + span; world.now().steady < end; world.pass(250ms)) {
      peer_says(venues::heartbeat_seen{});
      while (served < link().sent.size())
        reply(std::string{link().sent[served++]});
    }
  }

  void reply(const std::string& asked) {
    const auto id = [&asked]() -> venues::request_id { return std::stoull(asked.substr(asked.rfind(' ') + 1)); };
    const auto now_ms = base::to_unix_ms(world.now().wall);
    if (asked.starts_with("closed") && !lags && markers() != 0) {
      auto marker = report("cafmark", order_state::cancelled, "m");
      marker.updated_ms = now_ms;
      peer_says(venues::orders_listed{id(), {marker}});
    } else if (asked.starts_with("closed") || asked.starts_with("open_orders")) {
      peer_says(venues::orders_listed{id(), {}});
    } else if (asked.starts_with("trades") && fails_trades) {
      peer_says(venues::request_failed{id(), 503, venues::disposition::unknown, "busy"});
    } else if (asked.starts_with("trades")) {
      ++trade_lists;
      venues::fills_listed page{id(), std::vector<venues::fill_report>(lags ? 0 : 1)};
      for (auto& each : page.fills) {
        each.order_id = each.trade_id = each.label = label_of(5);
        each.instrument = wanted().instrument;
        each.amount = base::numeric::whole(3);
        each.at_ms = book().birth_ms();
      }
      peer_says(page);
    } else if (asked.starts_with("positions")) {
      peer_says(venues::positions_listed{id(), {}, now_ms, 0});
    } else if (asked.starts_with("place")) {
      peer_says(venues::order_acknowledged{id(), "m"});
    }
  }

  [[nodiscard]] std::ptrdiff_t markers() {
    return std::ranges::count_if(machine().placed, [](const auto& each) { return each.label.starts_with("cafmark"); });
  }

  [[nodiscard]] std::size_t warnings(std::string_view why) const {
    return static_cast<std::size_t>(std::ranges::count_if(notices->notices, [why](const session::notice& each) {
      return each.kind() == "upkeep_failed" && each.cause.starts_with("no marker proves") &&
             each.cause.find(why) != std::string::npos;
    }));
  }

  [[nodiscard]] bool is_unproven() const {
    return orders::unproven_gap(context->orders->records(), context->orders->name()).has_value();
  }

  bool lags = true;
  bool fails_trades = false;
  std::size_t trade_lists = 0;
  std::size_t served = 0;
};

session::session_config without_markers() {
  auto config = session_world::standard();
  config.care.proof.sends_markers = false;
  return config;
}

/// A new owner in a pool, which has listed the open orders of the block that it inherited.
struct sweeping : session_world {
  sweeping() {
    go_live();
    auto& tenure = context->outside.tenure = std::make_shared<session::tenure>();
    const auto now_ms = base::to_unix_ms(world.now().wall);
    tenure->unswept = {now_ms - 9'000, now_ms - 5'000, {wanted().instrument}};
    tenure->records = context->orders->records().shared_from_this();
    caf::anon_send(process("order_gate"), session::orders_allowed{true});
    world.run();
    peer_says(venues::orders_listed{request("open"), {}});
    world.pass(3s);
    REQUIRE(request("closed") != 0); // beside the trades, not behind them
    peer_says(venues::fills_listed{request("trades"), {}});
    world.pass(1ms);
  }

  [[nodiscard]] bool is_swept() const { return context->outside.tenure->is_swept; }
};

} // namespace

SCENARIO("a lost order waits for the rollback check after a start, and not after a reconnect") {
  restarted one;
  CHECK(one.phase() == session::phase::reconciling);
  one.list_closed({one.lost(1, 1)});
  CHECK(one.machine().placed.size() == 1);
  CHECK(one.alarms() == 0);
  one.link().peer_closes(net::close_cause::reset);
  one.world.pass(1s);
  one.go_live();
  CHECK(one.request("closed") == 0);
}

SCENARIO("after a rollback a lost order is given up, and new orders get numbers beyond those that were seen") {
  restarted one;
  GIVEN("a later attempt") {
    one.list_closed({one.lost(1, 2)});
  }
  GIVEN("a higher number") {
    one.list_closed({one.lost(7, 1), one.lost(3 * orders::numbers_after_rollback, 1)});
    CHECK(one.book().last_number() > 3 * orders::numbers_after_rollback);
  }
  CHECK(one.alarms() > 0);
  CHECK(one.phase() == session::phase::reconciling);
  one.list_no_trades();
  REQUIRE(one.phase() == session::phase::live);
  CHECK(one.machine().placed.empty());
  CHECK(one.book().live().empty());
  CHECK(one.book().number_of(rest_one(one)) > orders::numbers_after_rollback);
}

SCENARIO("where orders leave before they are written, an unknown one gives no other up") {
  auto config = session_world::standard();
  config.gate.waits_for_disk = false;
  restarted one{config};
  one.list_closed({one.lost(2, 1)});
  one.list_no_trades();
  CHECK(one.machine().placed.size() == 1);
}

SCENARIO("a rollback check that the exchange refuses for good is an alarm, and the connection goes live") {
  restarted one;
  one.peer_says(venues::request_failed{one.request("closed"), -32602, venues::disposition::our_bug, "Invalid params"});
  CHECK(one.alarms() == 1);
  CHECK(one.phase() == session::phase::live);
}

SCENARIO("a rollback check whose connection breaks is asked again on the next one") {
  restarted one;
  one.link().peer_closes(net::close_cause::reset);
  one.world.pass(1s);
  one.go_live();
  CHECK(one.phase() == session::phase::reconciling);
  CHECK(one.request("closed") != 0);
}

SCENARIO("after a rollback a fill is found in an instrument that the copy never traded and nobody holds") {
  restarted one;
  one.list_closed({one.lost(1, 2)});
  one.peer_says(venues::fills_listed{one.request("trades  "), {one.fill_of(5)}});
  CHECK(one.book().sums().all().at("ETH-PERPETUAL") == base::numeric::whole(3));
  CHECK(one.request("closed ETH-PERPETUAL") != 0);
}

SCENARIO("a fill after a rollback that counts for no key is told to the rules, unless no key can have made it") {
  restarted one;
  risk::rule_book rules;
  const risk::command::set_limits limit{risk::key_scope("maker"), {}, {.position = base::numeric::whole(5)}};
  REQUIRE(
      rules.apply(risk::command::create_key{{"maker", base::secret{"0123456789abcdef"}}, limit}, "n").refusal.empty());
  const auto board = one.context->outside.risk = std::make_shared<risk::risk_board>();
  board->publish(rules);
  std::string key;
  std::size_t expected = 0;
  GIVEN("the mark of a known key") {
    key = "maker";
  }
  GIVEN("the mark of a key that is newer than the copy") {
    key = "newer";
    expected = 1;
  }
  GIVEN("no mark, as of an older release") {
    expected = 1;
  }
  GIVEN("no mark, although an earlier order has one") {
    orders::command::place marked{"b@maker", session::terms_of(wanted()), one.now_ms(), 0};
    marked.origin = {.key = "maker", .is_in_label = true};
    one.context->orders->apply(marked);
  }
  one.list_closed({one.lost(1, 2)});
  one.peer_says(venues::fills_listed{one.request("trades  "), {one.fill_of(5, key)}});
  const auto reports = board->position_reports();
  REQUIRE(reports.size() == expected);
  for (const auto& each : reports) {
    CHECK((each.instrument == "ETH-PERPETUAL" && each.change == base::numeric::whole(3)));
    CHECK((std::ranges::count(each.holders, "key:maker", &risk::position_holder::scope) == 1) == key.empty());
  }
}

SCENARIO("a fill that a connection has yet to find after a rollback is no difference for another connection") {
  restarted one;
  one.context->orders->apply(orders::skip_past(one.book(), orders::numbers_after_rollback));
  orders::order_records records{std::make_unique<orders::ledger_archive>()};
  orders::account_positions shared{"toy/main", records};
  shared.join(*one.context->orders);
  const int other = 0;
  base::time_point now{1h};
  auto at_ms = one.now_ms() - 10'000;
  for (const std::int64_t size : {0, 3, 3}) {
    for (int tries = 0; !shared.next(&other, now += 1min); ++tries)
      REQUIRE(tries < 3);
    shared.listed(&other,
                  {{{"ETH-PERPETUAL", base::numeric::whole(size)}}, at_ms, [](std::string_view) { return true; }}, now);
    at_ms += 20'000;
  }
  for (int round = 0; round < 3; ++round) {
    REQUIRE(shared.next(&other, now).value().kind == orders::question_kind::fills_since);
    const auto found = shared.traded(&other, {0, {one.fill_of(5)}}, now);
    CHECK(found.value().what == orders::position_finding::verdict::open);
    for (int tries = 0; !shared.next(&other, now += 1min); ++tries)
      REQUIRE(tries < 3);
    shared.listed(
        &other, {{{"ETH-PERPETUAL", base::numeric::whole(3)}}, at_ms += 20'000, [](std::string_view) { return true; }},
        now);
  }
  std::uint64_t place = 0;
  CHECK_FALSE(shared.to_learn(place).empty());
}

SCENARIO("a search under a halt warns that it is unproven, and a marker proves it once the halt has ended") {
  restored one;
  one.halt(true);
  one.start();
  CHECK(one.phase() == session::phase::live);
  one.serve(70min);
  CHECK(one.warnings("none may be sent") == 1);
  CHECK(one.markers() == 0);
  one.halt(false);
  one.serve(3s);
  CHECK(one.markers() == 1);
  CHECK(one.is_unproven());
  one.lags = false;
  one.serve(5s);
  CHECK(one.notices->count("fill_seen") == 1);
  CHECK_FALSE(one.is_unproven());
}

SCENARIO("a connection says that it waits for its marker, and searches on when the exchange lists none") {
  restored one;
  one.start();
  CHECK(one.record->view().cause == orders::marker_wait_cause);
  one.serve(2min);
  CHECK(one.phase() == session::phase::live);
  CHECK(one.warnings("the exchange lists none") == 1);
  one.lags = false;
  one.serve(10s);
  CHECK(one.notices->count("fill_seen") == 1);
}

SCENARIO("a search whose lists of trades fail for longer than its tries is repeated until they come") {
  restored one;
  one.lags = false;
  one.fails_trades = true;
  one.start();
  one.serve(2min);
  REQUIRE(one.phase() == session::phase::live);
  CHECK(one.is_unproven());
  one.fails_trades = false;
  one.serve(1min);
  CHECK(one.notices->count("fill_seen") == 1);
  CHECK_FALSE(one.is_unproven());
}

SCENARIO("a search that knows no instrument is repeated until it finds one, also by the next gate") {
  restored one{false};
  one.start();
  CHECK(one.warnings("no instrument is known") == 1);
  process::kill(one.process("order_gate"));
  one.serve(20s);
  REQUIRE(one.phase() == session::phase::live);
  one.lags = false;
  one.serve(10s);
  CHECK(one.notices->count("fill_seen") == 1);
  CHECK(one.markers() == 1);
  CHECK_FALSE(one.is_unproven());
}

SCENARIO("a new owner in a restored pool goes live at once, and searches until the connection has placed an order") {
  restored one;
  const auto tenure = one.context->outside.tenure = std::make_shared<session::tenure>();
  tenure->records = one.context->orders->records().shared_from_this();
  tenure->is_swept = tenure->is_state_checked = true;
  tenure->given_up = orders::numbers_after_rollback;
  std::size_t found = 0;
  GIVEN("no order since the restore") {
    tenure->planned = 1;
    found = 1;
  }
  GIVEN("a later order") {
    tenure->planned = tenure->given_up + 1;
  }
  one.go_live();
  CHECK(one.phase() == session::phase::live);
  one.serve(3s);
  one.lags = false;
  one.serve(10s);
  CHECK(one.book().sums().all().size() == found);
  CHECK(std::cmp_equal(one.markers(), found));
}

SCENARIO("without markers the search is repeated less and less often, and ends after an hour") {
  restored one{true, without_markers()};
  one.start();
  one.serve(59min);
  CHECK(one.is_unproven());
  one.serve(2min);
  CHECK_FALSE(one.is_unproven());
  CHECK(one.trade_lists < 70); // two in a pass
  CHECK(one.markers() == 0);
}

SCENARIO("a sweep finds an order that a loss took before it had a record, and a repeat of its request restores it") {
  sweeping one;
  auto again = wanted();
  again.id = "a";
  const auto& labels = one.book().labels();
  auto gone = report(labels.write({one.book().birth_ms(), 1, labels.mark_of("a"), 1}), order_state::cancelled);
  gone.instrument = again.instrument;
  gone.amount = again.amount;
  gone.price = again.price;
  gone.post_only = again.post_only;
  gone.cancel_reason = "cancel_on_disconnect";
  gone.updated_ms = base::to_unix_ms(one.world.now().wall);
  CHECK_FALSE(one.is_swept());
  one.peer_says(venues::orders_listed{one.request("closed"), {gone}});
  one.world.pass(1ms);
  CHECK(one.is_swept());
  CHECK(one.notices->latest("order_dropped", "label") == gone.label);
  CHECK(one.notices->count("order_alarm") == 0);
  CHECK(one.machine().placed.empty());
  one.ask_gate(again);
  one.world.pass(100ms);
  REQUIRE(one.machine().placed.size() == 1);
  CHECK(one.book().find(1).value().attempts.size() == 2);
}

SCENARIO("closed orders that are refused, or never end, do not hold a sweep up") {
  sweeping one;
  GIVEN("a refusal for good") {
    one.peer_says(venues::request_failed{one.request("closed"), 1, venues::disposition::our_bug, "no"});
    one.world.pass(1ms);
  }
  GIVEN("pages without end") {
    for (int page = 0; page < 20; ++page) {
      REQUIRE_FALSE(one.is_swept());
      venues::orders_listed listed{one.request(page == 0 ? "closed" : "more_closed"),
                                   {report("of others", order_state::cancelled)}};
      listed.orders.front().updated_ms = base::to_unix_ms(one.world.now().wall);
      listed.has_more = true;
      one.peer_says(listed);
      one.world.pass(200ms);
    }
  }
  CHECK(one.is_swept());
}
