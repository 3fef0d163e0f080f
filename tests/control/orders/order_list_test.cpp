#include "control/orders/page_place.hpp"
#include "tests/control/orders/ledger_rig.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <vector>

using namespace cafnode;
using test::heard_reply;
using test::ledger_rig;
using state = venues::order_state;

namespace {

using words = std::vector<std::string>;

/// A connection with an order in each of these states, called by its name and their place.
std::shared_ptr<orders::kept_ledger> open_with(ledger_rig& rig, const std::string& name, session::phase phase,
                                               const std::vector<state>& states) {
  auto ledger = rig.open(name, phase);
  for (std::size_t place = 0; place < states.size(); ++place) {
    const auto id = name + "-" + std::to_string(place);
    ledger_rig::say(*ledger, ledger_rig::place(*ledger, id), "x-" + id, states[place],
                    states[place] == state::filled ? 10 : 0);
  }
  return ledger;
}

words ids_in(const heard_reply& answer) {
  words ids;
  const auto body = answer.json();
  for (const auto& each : body.at("orders").as_array())
    ids.emplace_back(each.at("id").as_string());
  return ids;
}

} // namespace

SCENARIO("orders are listed while no connection is up to be asked, those in doubt first and those that are over last") {
  ledger_rig rig;
  open_with(rig, "alpha", session::phase::live, {state::filled, state::open});
  open_with(rig, "bravo", session::phase::closed, {state::open})->apply(orders::command::lost{});
  rig.open("charlie", session::phase::closed);
  const auto answer = rig.ask("GET", "/api/v1/orders");
  CHECK(answer->response.status == 200);
  CHECK(ids_in(*answer) == words{"bravo-0", "alpha-1", "alpha-0"});
  CHECK(answer->at("/orders/0/connection") == "bravo");
  CHECK(answer->at("/orders/0/in_doubt") == "true");
  CHECK(answer->at("/orders/2/state") == "filled");
  CHECK(answer->at("/orders/2/attempts") == "none");
  CHECK(answer->at("/connections/0/phase") == "live");
  CHECK(answer->at("/connections/1/phase") == "closed");
  CHECK(answer->at("/connections/2/name") == "none");
  CHECK(ids_in(*rig.ask("GET", "/api/v1/orders?connection=bravo")) == words{"bravo-0"});
  const auto none = rig.ask("GET", "/api/v1/orders?connection=charlie");
  CHECK(ids_in(*none).empty());
  CHECK(none->at("/connections/0/phase") == "closed");
}

SCENARIO("orders are filtered by state, side and instrument, and a word that is none is refused by name") {
  ledger_rig rig;
  const auto alpha =
      open_with(rig, "alpha", session::phase::live, {state::open, state::filled, state::cancelled, state::open});
  alpha->apply(orders::command::doubted{alpha->find("alpha-3")->latest().report.label});
  const auto with = [&rig](const std::string& query) { return ids_in(*rig.ask("GET", "/api/v1/orders?" + query)); };
  CHECK(with("state=open") == words{"alpha-0"});
  CHECK(with("state=in_doubt") == words{"alpha-3"});
  CHECK(with("state=live") == words{"alpha-3", "alpha-0"});
  CHECK(with("state=filled,cancelled") == words{"alpha-1", "alpha-2"});
  CHECK(with("side=sell").empty());
  CHECK(with("side=buy&instrument=BTC-PERPETUAL&state=filled") == words{"alpha-1"});
  CHECK(with("instrument=ETH-PERPETUAL").empty());
  const auto wrong = rig.ask("GET", "/api/v1/orders?state=opened");
  CHECK(wrong->response.status == 400);
  CHECK(wrong->at("/error/hint").find("untriggered") != std::string::npos);
  CHECK(rig.ask("GET", "/api/v1/orders?side=up")->response.status == 400);
  CHECK(rig.ask("GET", "/api/v1/orders?limit=0")->response.status == 400);
}

SCENARIO("pages of orders meet without a gap and without an order twice") {
  for (const std::string more : {"", "&all=1&attempts=1"}) {
    ledger_rig rig;
    for (const auto* name : {"alpha", "bravo", "charlie"})
      open_with(rig, name, session::phase::live, {state::open, state::cancelled, state::open, state::filled});
    words all;
    std::string after;
    for (int page = 0; page < 20 && after != "null"; ++page) {
      const auto answer = rig.ask("GET", "/api/v1/orders?limit=2" + more + (after.empty() ? "" : "&after=" + after));
      REQUIRE(answer->response.status == 200);
      for (const auto& id : ids_in(*answer))
        all.push_back(id);
      after = answer->at("/next");
    }
    CHECK(after == "null");
    CHECK(all == ids_in(*rig.ask("GET", "/api/v1/orders")));
    CHECK(all.size() == 12);
  }
}

SCENARIO("an order that comes to rest between two pages is not left out") {
  ledger_rig rig;
  const auto alpha = open_with(rig, "alpha", session::phase::live, {state::open, state::open, state::cancelled});
  const auto first = rig.ask("GET", "/api/v1/orders?limit=1");
  ledger_rig::say(*alpha, alpha->find("alpha-1")->latest().report.label, "x-alpha-1", state::cancelled);
  const auto second = rig.ask("GET", "/api/v1/orders?after=" + first->at("/next"));
  CHECK(ids_in(*second) == words{"alpha-2", "alpha-1"});
}

SCENARIO("what is given back as the next page and is none, or of an earlier life of the node, is refused") {
  ledger_rig rig;
  open_with(rig, "alpha", session::phase::live, {state::open});
  for (const auto* after :
       {"x", "1", "1/live/alpha", "1/live/alpha/x", "1/gone/alpha/1", "1/live//1", "x/live/alpha/1"}) {
    CAPTURE(after);
    CHECK(rig.ask("GET", std::string{"/api/v1/orders?after="} + after)->response.status == 400);
  }
  const auto old = rig.ask("GET", "/api/v1/orders?after=1/live/alpha/1");
  CHECK(old->response.status == 409);
  CHECK(old->at("/error/code") == "stale");
  const control::page_place here{5, true, "alpha", 7};
  CHECK(control::page_place::read(here.text())->text() == here.text());
}

SCENARIO("orders of a connection that was taken out of the configuration stay in sight") {
  ledger_rig rig;
  open_with(rig, "alpha", session::phase::live, {state::open});
  open_with(rig, "bravo", session::phase::live, {state::open, state::filled})->apply(orders::command::lost{});
  rig.board->close("bravo");
  const auto answer = rig.ask("GET", "/api/v1/orders");
  CHECK(ids_in(*answer) == words{"bravo-0", "alpha-0", "bravo-1"});
  CHECK(answer->at("/orders/0/connection") == "bravo");
  CHECK(answer->at("/orders/0/deserted") == "true");
  CHECK(answer->at("/orders/0/state_text") == "unknown, deserted");
  CHECK(answer->at("/orders/1/deserted") == "false");
  CHECK(answer->at("/connections/1/name") == "bravo");
  CHECK(answer->at("/connections/1/phase") == "removed");
  CHECK(ids_in(*rig.ask("GET", "/api/v1/orders?connection=bravo&state=live")) == words{"bravo-0"});
  CHECK(rig.ask("GET", "/api/v1/orders/bravo-0")->at("/connection_now/phase") == "removed");
  CHECK(rig.ask("GET", "/api/v1/status")->at("/orders/deserted") == "1");
  const auto next = rig.ask("GET", "/api/v1/orders?limit=2")->at("/next");
  CHECK(ids_in(*rig.ask("GET", "/api/v1/orders?after=" + next)) == words{"bravo-1"});
  const auto refused = rig.ask("DELETE", "/api/v1/orders?id=bravo-0");
  CHECK(refused->response.status == 409);
  CHECK(refused->at("/error/hint") == "cancel it at the exchange, or add the connection to the configuration again");
}

SCENARIO("an order of which a part was filled is not rejected because the rest was, after a loss") {
  ledger_rig rig;
  const auto alpha = rig.open("alpha", session::phase::live);
  const auto label = ledger_rig::place(*alpha, "hedge-7");
  ledger_rig::say(*alpha, label, "77", state::open, 4);
  ledger_rig::say(*alpha, label, "77", state::cancelled, 4, "cancel_on_disconnect");
  const auto again = alpha->apply(orders::command::place_again{alpha->find("hedge-7")->number, 3, 6000}).label;
  alpha->apply(orders::command::refused{again, "not_enough_funds", false});
  const auto told = rig.ask("GET", "/api/v1/orders?state=cancelled");
  REQUIRE(ids_in(*told) == words{"hedge-7"});
  CHECK(told->at("/orders/0/filled") == "4");
  CHECK(told->at("/orders/0/state") == "cancelled");
  CHECK(told->at("/orders/0/refusal") == "not_enough_funds");
  CHECK(ids_in(*rig.ask("GET", "/api/v1/orders?state=rejected")).empty());
}
