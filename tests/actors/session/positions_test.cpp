// The gate compares the positions of its account with the exchange's.
#include "actors/orders/account_positions.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/gate/trade_searches.hpp"
#include "actors/session/messages.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <caf/send.hpp>
#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;
using namespace test;
using session::fact::others_traded;
using session::fact::position_differs;

namespace {

const std::string perpetual = "BTC-PERPETUAL";

numeric whole(std::int64_t value) {
  return numeric::whole(value);
}

venues::fill_report trade(const std::string& label, std::int64_t amount, std::int64_t at_ms) {
  venues::fill_report made;
  made.trade_id = "t" + std::to_string(at_ms);
  made.order_id = label.empty() ? "theirs" : "o1";
  made.label = label;
  made.instrument = perpetual;
  made.amount = whole(amount);
  made.at_ms = at_ms;
  return made;
}

session::session_config of_account() {
  auto config = session_world::standard();
  config.account = "toy/main";
  return config;
}

struct desk : session_world {
  desk() : session_world{of_account()} { go_live(); }

  /// Lets the gate ask, and answers.
  void list(std::int64_t size) {
    context->positions->hurry(world.now().steady);
    for (int i = 0; i < 3 && request("positions") == answered; ++i) {
      world.pass(5s);
      peer_says(venues::order_updated{}); // a sign of life
    }
    REQUIRE(request("positions") != answered);
    answered = request("positions");
    at_ms += 10'000;
    peer_says(venues::positions_listed{request("positions"), {{perpetual, whole(size), {}}}, at_ms, 0});
  }

  void list_trades(std::vector<venues::fill_report> fills) {
    REQUIRE(request("trades " + perpetual) != 0);
    peer_says(venues::fills_listed{request("trades " + perpetual), std::move(fills), false, at_ms + 1, 0});
  }

  std::int64_t at_ms = 1'000'000;
  venues::request_id answered = 0;
  venues::request_id searched = 0;
};

/// The connection comes back with a position under a limit, and has asked for the trades that it has missed.
std::shared_ptr<risk::risk_board> return_from_outage(desk& session) {
  session.list(0);
  session.list(0);
  session.peer_says(venues::filled{trade(rest_one(session), 4, session.at_ms)});
  auto board = session.context->outside.risk = std::make_shared<risk::risk_board>();
  risk::rule_book rules;
  risk::command::set_limits limit{risk::pool_scope(session.context->orders->connection())};
  limit.limits.position = whole(100);
  static_cast<void>(rules.apply(risk::command::any{limit}, "node"));
  board->publish(std::move(rules));
  session.list(4);
  CHECK(session.request("trades") == 0);
  for (const bool is_live : {false, true})
    caf::anon_send(session.process("order_gate"), session::orders_allowed{is_live});
  session.world.run();
  session.list(4);
  return board;
}

/// Lets time pass. The position stays as it is, and `answer` gets each question for trades.
void serve_searches(desk& session, base::duration lasts, const std::function<void(venues::request_id)>& answer) {
  for (; lasts > 0s; lasts -= 2s) {
    if (const auto asked = session.request("trades"); std::exchange(session.searched, asked) != asked)
      answer(asked);
    if (const auto asked = session.request("positions"); std::exchange(session.answered, asked) != asked)
      session.peer_says(venues::positions_listed{asked, {{perpetual, whole(4), {}}}, ++session.at_ms, 0});
    session.world.pass(2s);
    session.peer_says(venues::order_updated{}); // a sign of life
  }
}

} // namespace

SCENARIO("a position that no trade explains is told, once") {
  desk one;
  one.list(100);
  one.list(100);
  one.list(130);
  CHECK(one.request("trades") == 0);
  one.list(130);
  one.list_trades({});
  REQUIRE(one.notices->count(position_differs::kind) == 1);
  CHECK(one.notices->latest(position_differs::kind, "instrument") == perpetual);
  CHECK(one.notices->latest(position_differs::kind, "exchange") == "130");
  CHECK(one.notices->latest(position_differs::kind, "expected") == "100");
  one.list(130);
  one.list(130);
  CHECK(one.notices->count(position_differs::kind) == 1);
}

SCENARIO("the rules hear of a difference and of a forced trade, but not of what others trade") {
  desk one;
  const auto board = one.context->outside.risk = std::make_shared<risk::risk_board>();
  for (const auto size : {0, 0, 30, 30})
    one.list(size);
  auto theirs = trade({}, 30, one.at_ms - 9'000);
  std::vector<risk::position_cause> causes;
  WHEN("no trade explains it") {
    one.list_trades({});
    causes = {risk::position_cause::difference};
  }
  WHEN("the exchange has forced the trade") {
    theirs.forced = venues::forced_by::deleveraging;
    one.list_trades({theirs});
    causes = {risk::position_cause::deleveraging};
  }
  WHEN("the list also has a liquidation from before the ledger began") {
    const auto now = one.world.now();
    one.context->exchange.heard(base::to_unix_ms(now.wall) + 5'000, now.steady); // its clock is ahead
    auto old = trade({}, 7, one.book().birth_ms() + 4'000);
    old.forced = venues::forced_by::liquidation;
    one.list_trades({old, theirs});
  }
  WHEN("the list also has a liquidation of another margin mode") {
    auto other = trade({}, 7, one.at_ms - 8'000);
    other.forced = venues::forced_by::liquidation;
    other.is_of_other_position = true;
    one.list_trades({theirs, other});
  }
  WHEN("others have traded") {
    one.list_trades({theirs});
  }
  WHEN("others have traded on an exclusive account") {
    one.context->config.gate.exclusive_account = true;
    one.list_trades({theirs});
    causes = {risk::position_cause::difference};
  }
  const auto reports = board->position_reports();
  REQUIRE(reports.size() == causes.size());
  for (const auto& each : reports)
    CHECK((each.cause == causes.front() && each.change == whole(30) && each.instrument == perpetual));
}

SCENARIO("a liquidation during an outage is found although a trade of others has offset it") {
  desk one;
  const auto board = return_from_outage(one);
  auto forced = trade({}, 30, one.at_ms - 8'000);
  forced.side = venues::side::sell;
  forced.forced = venues::forced_by::liquidation;
  one.list_trades({trade({}, 30, one.at_ms - 9'000), forced});
  REQUIRE(board->position_reports().size() == 1);
  CHECK(board->position_reports().front().cause == risk::position_cause::liquidation);
  const auto searched = one.request("trades");
  one.list(4);
  CHECK(one.request("trades") == searched); // once for each outage
}

SCENARIO("a liquidation is found behind many pages of other trades, and the search ends with the outage") {
  desk session;
  const auto board = return_from_outage(session);
  const auto outage_ended_ms = session.at_ms;
  constexpr int pages = 100;
  int page = 0;
  serve_searches(session, 1'000s, [&](venues::request_id request) {
    auto last = trade({}, 30, outage_ended_ms - pages + ++page);
    if (page == pages)
      last.forced = venues::forced_by::liquidation;
    session.peer_says(venues::fills_listed{request, {last}, true, session.at_ms, 0});
  });
  CHECK(page == pages + 1);
  REQUIRE(board->position_reports().size() == 1);
  CHECK(board->position_reports().front().cause == risk::position_cause::liquidation);
  CHECK(session.notices->count("order_alarm") == 0);
}

SCENARIO("a search for liquidations that keeps failing raises an alarm, and holds no comparison up") {
  desk session;
  const auto board = return_from_outage(session);
  auto liquidation = trade({}, 30, session.at_ms - 1);
  liquidation.forced = venues::forced_by::liquidation;
  const auto fail = [&](venues::request_id request, venues::disposition disposition) {
    session.peer_says(venues::request_failed{request, 0, disposition, "no"});
  };
  WHEN("the failure passes") {
    const auto compared = session.answered;
    serve_searches(session, 120s, [&](venues::request_id request) { fail(request, venues::disposition::retry); });
    CHECK(session.answered != compared);
    CHECK(session.notices->count("order_alarm") == 0);
    serve_searches(session, 300s, [&](venues::request_id request) {
      if (session.notices->count("order_alarm") == 0)
        return fail(request, venues::disposition::retry);
      session.peer_says(venues::fills_listed{request, {liquidation}, false, session.at_ms, 0});
    });
    CHECK(session.notices->count("order_alarm") == 1);
    CHECK(board->position_reports().size() == 1);
  }
  WHEN("it lasts for hours") {
    serve_searches(session, 3h, [&](venues::request_id request) { fail(request, venues::disposition::retry); });
    CHECK(session.notices->count("order_alarm") < 12);
  }
  WHEN("a page leads to no next one") {
    const auto stuck = trade({}, 30, session.at_ms - 2);
    serve_searches(session, 400s, [&](venues::request_id request) {
      const bool is_stuck = session.notices->count("order_alarm") == 0;
      session.peer_says(venues::fills_listed{request, {is_stuck ? stuck : liquidation}, is_stuck, session.at_ms, 0});
    });
    CHECK(session.notices->count("order_alarm") == 1);
    CHECK(board->position_reports().size() == 1);
  }
  WHEN("the exchange refuses the query for good") {
    int questions = 0;
    serve_searches(session, 1h, [&](venues::request_id request) {
      ++questions;
      fail(request, venues::disposition::our_bug);
    });
    CHECK(questions == session::gate::trade_searches::failures_max);
    CHECK(session.notices->count("order_alarm") != 0);
  }
}

SCENARIO("what others trade on the account is told as that") {
  desk one;
  one.list(100);
  one.list(100);
  one.list(130);
  one.list(130);
  one.list_trades({trade({}, 30, one.at_ms - 9'000)});
  CHECK(one.notices->count(position_differs::kind) == 0);
  CHECK(one.notices->latest(others_traded::kind, "trades") == "t1031000");
}

SCENARIO("a fill of ours that nobody has told is found by the position, and is no alarm") {
  desk one;
  one.list(0);
  one.list(0);
  const auto label = rest_one(one);
  one.list(4);
  one.list(4);
  one.list_trades({trade(label, 4, one.at_ms - 9'000)});
  CHECK(one.book().find(1)->filled == whole(4));
  one.list(4);
  CHECK(one.notices->count(position_differs::kind) == 0);
  CHECK(one.context->positions->rows().front().agree_since_ms != 0);
}

SCENARIO("the first order of an account waits until its positions are known") {
  desk one;
  one.ask_gate(wanted());
  one.world.pass(1s);
  CHECK(one.machine().placed.empty());
  one.answer_positions();
  CHECK(one.machine().placed.size() == 1);
}

SCENARIO("a reduce-only order does not wait for the positions, and the next other order still does") {
  desk one;
  auto exit = wanted();
  exit.id = "exit";
  exit.reduce_only = true;
  one.ask_gate(exit);
  one.world.pass(100ms);
  REQUIRE(one.machine().placed.size() == 1);
  one.ask_gate(wanted());
  one.world.pass(1s);
  CHECK(one.machine().placed.size() == 1);
  one.answer_positions();
  CHECK(one.machine().placed.size() == 2);
}

SCENARIO("a connection that waits for the account's positions says that it can send no order") {
  desk one;
  one.world.pass(8s);
  CHECK(one.record->view().obstacle.empty());
  one.world.pass(5s);
  CHECK(one.record->view().obstacle == "the exchange has not told the account's positions yet");
  one.answer_positions();
  one.world.pass(3s);
  CHECK(one.record->view().obstacle.empty());
}

SCENARIO("an idle connection stops waiting for the positions when another connection has read them") {
  desk one;
  one.world.pass(13s);
  REQUIRE_FALSE(one.record->view().obstacle.empty());
  auto& shared = *one.context->positions;
  const int other = 0;
  const auto later = one.world.now().steady + 1min;
  REQUIRE(shared.next(&other, later, true));
  shared.listed(&other, {{}, 1'000, [](std::string_view) { return true; }}, later);
  one.world.pass(3s);
  CHECK(one.record->view().obstacle.empty());
}

SCENARIO("a node that is started again goes on from what the account held before") {
  desk one;
  one.list(100);
  one.list(100);
  auto& records = one.context->orders->records();
  const orders::account_positions again{"toy/main", records};
  REQUIRE(again.rows().size() == 1);
  CHECK(again.rows().front().beside == whole(100));
}

SCENARIO("where queries lag, what the account holds is asked at once, and a first difference is shown") {
  orders::order_records records{std::make_unique<orders::ledger_archive>()};
  orders::account_positions shared{"toy/main", records};
  const int alpha = 0;
  const base::time_point start{1h};
  const auto holds = [](std::int64_t size, std::int64_t at_ms) {
    return orders::listed_positions{{{perpetual, whole(size)}}, at_ms, [](std::string_view) { return true; }};
  };
  CHECK(shared.use_lag(10s) == 11s);
  REQUIRE(shared.next(&alpha, start));
  shared.listed(&alpha, holds(200, 1000), start);
  CHECK(shared.rows().at(0).agree_since_ms == 1000);
  CHECK_FALSE(shared.next(&alpha, start + 60s));
  REQUIRE(shared.next(&alpha, start + 71s));
  shared.listed(&alpha, holds(0, 72'000), start + 71s);
  CHECK(shared.rows().at(0).agree_since_ms == 0);
}

SCENARIO("where queries lag, the first fill in an instrument is compared without waiting for its turn") {
  auto config = of_account();
  config.care.proof.lag_max_ms = 10'000;
  session_world one{config};
  one.go_live();
  const auto first = one.request("positions");
  one.peer_says(venues::positions_listed{first, {}, 1000, 0});
  one.peer_says(venues::filled{trade(rest_one(one), 4, 2000)});
  for (int second = 0; second < 17; ++second) {
    one.world.pass(1s);
    one.peer_says(venues::order_updated{});
  }
  REQUIRE(one.request("positions") != first);
  one.peer_says(venues::positions_listed{one.request("positions"), {{perpetual, whole(4), {}}}, 19'000, 0});
  CHECK(one.context->positions->rows().at(0).compared_ms == 19'000);
}

SCENARIO("a long pause ends on time, although the gate looks in between") {
  auto config = of_account();
  config.care.proof.lag_max_ms = 10'000;
  session_world one{config};
  one.go_live();
  const auto first = one.request("positions");
  REQUIRE(first != 0);
  one.peer_says(venues::positions_listed{first, {}, 1000, 0});
  one.context->positions->hurry(one.world.now().steady);
  for (int second = 0; second < 17; ++second) { // the next look after 5 s, and the pause of 11 s
    one.world.pass(1s);
    one.peer_says(venues::order_updated{}); // a sign of life
  }
  CHECK(one.request("positions") != first);
}

SCENARIO("of the connections of an account one compares, and another when that one is gone") {
  orders::order_records records{std::make_unique<orders::ledger_archive>()};
  orders::account_positions shared{"toy/main", records};
  const int alpha = 0;
  const int bravo = 0;
  const base::time_point start{1h};
  CHECK_FALSE(shared.next(&alpha, start));
  CHECK_FALSE(shared.next(&bravo, start + 5s));
  CHECK(shared.next(&alpha, start + 5s)->kind == orders::question_kind::positions);
  CHECK_FALSE(shared.next(&bravo, start + 10s));
  CHECK_FALSE(shared.next(&bravo, start + 30s));
  CHECK(shared.next(&bravo, start + 35s)->kind == orders::question_kind::positions);
}
