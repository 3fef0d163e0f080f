#include "control/orders/order_json.hpp"
#include "control/orders/order_story.hpp"
#include "tests/control/orders/ledger_rig.hpp"

#include <doctest/doctest.h>

#include <optional>
#include <string>

using namespace cafnode;
using test::ledger_rig;
using state = venues::order_state;

SCENARIO("the state of an order says what is under way with it") {
  ledger_rig rig;
  const auto alpha = rig.open("alpha", session::phase::closed);
  const auto text = [&rig] { return rig.ask("GET", "/api/v1/orders/bid")->at("/state_text"); };
  const auto label = ledger_rig::place(*alpha, "bid");
  const auto number = alpha->find("bid")->number;
  CHECK(text() == "sent");
  ledger_rig::say(*alpha, label, "77", state::open, 0);
  CHECK(text() == "open");
  SUBCASE("cancelled") {
    alpha->apply(orders::command::unwanted{number, {}});
    CHECK(text() == "open, being cancelled");
  }
  SUBCASE("lost") {
    alpha->apply(orders::command::lost{});
    CHECK(text() == "in doubt");
    ledger_rig::say(*alpha, label, "77", state::cancelled, 0, "cancel_on_disconnect");
    CHECK(text() == "lost, to be placed again");
    const auto again = alpha->apply(orders::command::place_again{number, 3, 6000}).label;
    alpha->apply(orders::command::refused{.label = again, .text = "not_enough_funds"});
    CHECK(text() == "lost, the rest refused: not_enough_funds");
  }
}

SCENARIO("one order is told with all that is known of it, by whichever name") {
  ledger_rig rig;
  const auto alpha = rig.open("alpha", session::phase::closed);
  const auto label = ledger_rig::place(*alpha, "hedge-7");
  ledger_rig::say(*alpha, label, "77", state::open, 4);
  alpha->apply(orders::command::lost{});
  ledger_rig::say(*alpha, label, "77", state::cancelled, 4, "cancel_on_disconnect");
  const auto again = alpha->apply(orders::command::place_again{alpha->find("hedge-7")->number, 3, 6000}).label;
  for (const auto& name : {std::string{"hedge-7"}, label, again, std::string{"77"}}) {
    CAPTURE(name);
    const auto told = rig.ask("GET", "/api/v1/orders/" + name);
    REQUIRE(told->response.status == 200);
    CHECK(told->at("/id") == "hedge-7");
    CHECK(told->at("/amount") == "10");
    CHECK(told->at("/filled") == "4");
    CHECK(told->at("/remainder") == "6");
    CHECK(told->at("/after_loss") == "restore");
    CHECK(told->at("/waits_for") == "answer");
    CHECK(told->at("/attempts/0/ended_by") == "told");
    CHECK(told->at("/attempts/0/cancel_reason") == "cancel_on_disconnect");
    CHECK(told->at("/attempts/1/label") == again);
    CHECK(told->at("/attempts/1/standing") == "asked");
    CHECK(told->at("/attempts/1/amount") == "6");
    CHECK(told->at("/attempts/1/valid_until_ms") == "6000");
    CHECK(told->at("/fills/0/trade_id") == "t-77");
    CHECK(told->at("/connection_now/phase") == "closed");
  }
  CHECK(rig.ask("GET", "/api/v1/orders/hedge-8")->response.status == 404);
  CHECK(rig.ask("GET", "/api/v1/orders/hedge-7?connection=nobody")->response.status == 404);
}

SCENARIO("the node's cancel of an order that seemed absent is told apart from a lost connection") {
  ledger_rig rig;
  const auto alpha = rig.open("alpha", session::phase::live);
  const auto absent = ledger_rig::place(*alpha, "absent");
  alpha->apply(orders::command::label_cancelled{absent, 1, 5});
  ledger_rig::say(*alpha, absent, "77", state::cancelled, 0, "cancel_on_disconnect");
  ledger_rig::say(*alpha, ledger_rig::place(*alpha, "lost"), "78", state::cancelled, 0, "cancel_on_disconnect");
  CHECK(rig.ask("GET", "/api/v1/orders/absent")->at("/cancelled_as_absent") == R"(["77"])");
  CHECK(rig.ask("GET", "/api/v1/orders/lost")->at("/cancelled_as_absent") == "[]");
}

namespace {

/// A buy of 10 at 99, which the exchange has cancelled with its connection after a fill of 4, and its second attempt.
orders::intent order_placed_again() {
  const auto whole = ledger_rig::whole;
  orders::intent order;
  order.placed_ms = 1000;
  order.asked.amount = order.amount = whole(10);
  order.asked.price = order.price = whole(99);
  order.filled = whole(4);
  order.attempts.resize(2);
  auto &first = order.attempts[0], &second = order.attempts[1];
  first.standing = orders::standing::over;
  first.ending = orders::ending::told;
  first.planned_ms = 1000;
  first.report.label = "a.1";
  first.report.order_id = "77";
  first.report.state = state::cancelled;
  first.report.filled = first.traded = whole(4);
  first.report.cancel_reason = "cancel_on_disconnect";
  first.report.created_ms = 1010;
  first.report.updated_ms = 3000;
  second.standing = orders::standing::in_doubt;
  second.planned_ms = 3000;
  second.valid_until_ms = 9000;
  second.report.label = "a.2";
  second.report.amount = whole(6);
  second.report.price = whole(99);
  order.fills.push_back({"t1", "77", 1, whole(99), whole(4), whole(1), "BTC", 2000});
  return order;
}

std::string story_text(const orders::intent& order, const orders::recent_edits& edits = {},
                       const std::vector<std::string>& cancelled_by_node = {}) {
  std::string text;
  for (const auto& line : control::story_of(order, edits, cancelled_by_node))
    text += (line.is_dated ? std::to_string(line.at_ms) : "-") + " " + line.text + "\n";
  return text;
}

} // namespace

SCENARIO("the story of an order is told by time, and an attempt ends before the next is sent") {
  auto order = order_placed_again();
  CHECK(story_text(order) == "1000 sent: 10 at 99, as a.1\n"
                             "1010 the exchange took it as 77\n"
                             "2000 filled 4 at 99, fee 1 BTC, trade t1\n"
                             "3000 the exchange: cancelled, 4 filled: its connection was lost (cancel_on_disconnect)\n"
                             "3000 placed again: 6 at 99, as a.2\n");
  CHECK(control::waiting_text(order).ends_with("it cannot arrive any more after 1970-01-01T00:00:09.000000Z"));
  CHECK(story_text(order, {}, {"77"}).contains("4 filled: the node cancelled its label"));
  order.price = ledger_rig::whole(100);
  CHECK(story_text(order).contains("as 77\n- changed since then to 10 at 100\n"));
  CHECK(story_text(order).ends_with("placed again, as a.2\n"));
  const orders::recent_edits edits{8, {{1500, order.amount, order.price, {}, 1}}};
  CHECK(story_text(order, edits).contains("- 7 earlier edits are not shown\n1500 edited to 10 at 100\n"));
}

SCENARIO("a split order whose parts are not all placed is not told as changed") {
  auto order = order_placed_again();
  order.amount = ledger_rig::whole(5);
  order.note = "distributed, and one part is told here: big::1 open";
  CHECK(story_text(order).contains("split: 10 at 99, and one part sent as a.1"));
  CHECK_FALSE(story_text(order).contains("changed since then"));
}

SCENARIO("an exchange's id that two connections have is not guessed at") {
  ledger_rig rig;
  for (const auto* name : {"alpha", "bravo"}) {
    const auto ledger = rig.open(name, session::phase::live);
    ledger_rig::say(*ledger, ledger_rig::place(*ledger, {}), "77", state::open);
  }
  const auto both = rig.ask("GET", "/api/v1/orders/77");
  CHECK(both->response.status == 409);
  CHECK(both->at("/error/message") == "alpha and bravo both have an order that is called 77");
  CHECK(rig.ask("GET", "/api/v1/orders/77?connection=bravo")->at("/connection") == "bravo");
}

SCENARIO("what an order waits for is said in a word") {
  ledger_rig rig;
  const auto alpha = rig.open("alpha", session::phase::live);
  const auto waits = [&] { return std::string{control::waits_for(*alpha->find("one")).value_or("nothing")}; };
  const auto label = ledger_rig::place(*alpha, "one");
  CHECK(waits() == "answer");
  ledger_rig::say(*alpha, label, "1", state::open);
  CHECK(waits() == "nothing");
  alpha->apply(orders::command::edit{label, {ledger_rig::whole(5), ledger_rig::whole(100), 9}});
  CHECK(waits() == "edit");
  alpha->apply(orders::command::edit_settled{label});
  alpha->apply(orders::command::lost{});
  CHECK(waits() == "evidence");
  ledger_rig::say(*alpha, label, "1", state::cancelled, 0, "cancel_on_disconnect");
  CHECK(waits() == "place_again");
  ledger_rig::say(*alpha, alpha->apply(orders::command::place_again{alpha->find("one")->number, 3, 9}).label, "2",
                  state::open);
  alpha->apply(orders::command::unwanted{alpha->find("one")->number, {}});
  CHECK(waits() == "cancel");
}

SCENARIO("fills are read by their numbers, and a reader that was away for too long learns of it") {
  ledger_rig rig;
  const auto alpha = rig.open("alpha", session::phase::live);
  for (const auto* id : {"1", "2", "3"})
    ledger_rig::say(*alpha, ledger_rig::place(*alpha, std::string{"order-"} + id), id, state::filled, 10);
  const auto latest = rig.ask("GET", "/api/v1/fills?limit=2");
  CHECK(latest->at("/fills/0/id") == "order-2");
  CHECK(latest->at("/fills/1/connection") == "alpha");
  CHECK(latest->at("/fills/1/amount") == "10");
  CHECK(latest->at("/next") == "null");
  const auto first = latest->at("/first");
  const auto behind = rig.ask("GET", "/api/v1/fills?limit=1&after=" + first);
  CHECK(behind->at("/fills/0/id") == "order-2");
  CHECK(behind->at("/next") == behind->at("/fills/0/number"));
  CHECK(behind->at("/missed") == "false");
  CHECK(rig.ask("GET", "/api/v1/fills?after=0")->at("/fills/0/number") == first);
  CHECK(rig.ask("GET", "/api/v1/fills?after=1")->at("/missed") == "true");
  CHECK(rig.ask("GET", "/api/v1/fills?after=999999999")->at("/missed") == "true");
  CHECK(rig.ask("GET", "/api/v1/fills?after=x")->response.status == 400);
}

SCENARIO("a node that keeps no record of fills says so") {
  test::api_rig rig;
  const auto answer = rig.ask("GET", "/api/v1/fills");
  CHECK(answer->response.status == 503);
  CHECK(answer->at("/error/message") == "this node keeps no record of fills");
}
