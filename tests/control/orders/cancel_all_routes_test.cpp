#include "tests/control/orders/gate_rig.hpp"

#include <doctest/doctest.h>

using namespace cafnode;

namespace {

struct cancel_rig : test::gate_rig {
  std::shared_ptr<orders::kept_ledger> alpha = open_with_gate("alpha");
};

} // namespace

SCENARIO("a cancel of all orders takes its filters, and says what is left") {
  cancel_rig rig;
  const auto label = rig.place(*rig.alpha, "q-7");
  rig.say(*rig.alpha, label, "USD-7", venues::order_state::open);
  rig.alpha->apply(orders::command::unwanted{1, {}});
  rig.marked = 3;
  const auto answer = rig.ask("DELETE", "/api/v1/orders?all=true&connection=alpha&instrument=BTC-PERPETUAL&side=buy");
  CHECK(rig.heard_filter.value().instrument == "BTC-PERPETUAL");
  CHECK(rig.heard_filter.value().side == venues::side::buy);
  CHECK(answer->response.status == 202);
  CHECK(answer->at("/matched") == "3");
  CHECK(answer->at("/left_orders/0/id") == "q-7");
  rig.heard_filter.reset();
  CHECK(rig.ask("DELETE", "/api/v1/orders?all=true&connection=nobody")->response.status == 404);
  CHECK(rig.ask("GET", "/api/v1/cancels")->response.status == 202);
  rig.say(*rig.alpha, label, "USD-7", venues::order_state::cancelled);
  CHECK(rig.ask("GET", "/api/v1/cancels")->response.status == 200);
  CHECK_FALSE(rig.heard_filter);
}

SCENARIO("a request that may not mean all orders cancels none") {
  cancel_rig rig;
  for (const std::string query : {"", "?side=buy", "?all=false&side=buy", "?all=true&id=x", "?all=true&side=long",
                                  "?all=true&instrument=", "?all=true&sid=buy", "?id=x&side=buy"})
    CHECK(rig.ask("DELETE", "/api/v1/orders" + query)->response.status == 400);
  CHECK(rig.ask("DELETE", "/api/v1/orders?all=true&pool=nobody")->response.status == 404);
  CHECK_FALSE(rig.heard_filter);
}

SCENARIO("a refusal says why, whether anything was sent, and the exchange's code") {
  cancel_rig rig;
  const auto details = [&rig] {
    const auto answer = rig.ask("DELETE", "/api/v1/orders?connection=alpha&id=x");
    return std::to_string(answer->response.status) + " " + answer->at("/error/details/reason") + " " +
           answer->at("/error/details/sent") + " " + answer->at("/error/details/exchange_code");
  };
  auto filled = session::refusal_of(session::refusal_reason::filled, "it is filled");
  filled.code = 11044;
  filled.sent = session::was_sent::yes;
  rig.answer = filled;
  CHECK(details() == "422 filled yes 11044");
  rig.answer.reset();
  CHECK(details().starts_with("504 no_answer maybe"));
  rig.answer = session::failure_of(session::request_end::unavailable, session::refusal_reason::not_master, "cut off");
  CHECK(details().starts_with("409 not_master no"));
}
