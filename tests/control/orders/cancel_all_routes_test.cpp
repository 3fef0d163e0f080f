#include "tests/control/orders/ledger_rig.hpp"

#include <doctest/doctest.h>

using namespace cafnode;

namespace {

struct cancel_rig : test::ledger_rig {
  cancel_rig() {
    connection("alpha", session::phase::live);
    actions.cancel_all = [this](control::cancel_all_request wanted, auto, const auto& finish) {
      asked = std::move(wanted);
      finish(report);
    };
    actions.cancel_order = [this](const std::string&, auto, auto, const auto& finish) { finish(outcome); };
  }

  std::optional<control::cancel_all_request> asked;
  control::cancel_all_report report;
  base::result<session::order_outcome, control::action_failure> outcome{session::order_outcome{}};
};

} // namespace

SCENARIO("a cancel of all orders takes its filters, and says what is left") {
  cancel_rig rig;
  rig.report = {3, 1, {{"alpha", "q-7"}}};
  const auto answer = rig.ask("DELETE", "/api/v1/orders?all=true&connection=alpha&instrument=ETH-PERPETUAL&side=sell");
  CHECK(rig.asked->connection == "alpha");
  CHECK(rig.asked->filter.instrument == "ETH-PERPETUAL");
  CHECK(rig.asked->filter.side == venues::side::sell);
  CHECK_FALSE(rig.asked->only_waits);
  CHECK(answer->response.status == 202);
  CHECK(answer->at("/matched") == "3");
  CHECK(answer->at("/left_orders/0/id") == "q-7");
  rig.report = {};
  CHECK(rig.ask("GET", "/api/v1/cancels")->response.status == 200);
  CHECK(rig.asked->only_waits);
}

SCENARIO("a request that may not mean all orders cancels none") {
  cancel_rig rig;
  for (const std::string query : {"", "?side=buy", "?all=false&side=buy", "?all=true&id=x", "?all=true&side=long",
                                  "?all=true&instrument=", "?all=true&sid=buy", "?id=x&side=buy"})
    CHECK(rig.ask("DELETE", "/api/v1/orders" + query)->response.status == 400);
  CHECK(rig.ask("DELETE", "/api/v1/orders?all=true&pool=nobody")->response.status == 404);
  CHECK_FALSE(rig.asked);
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
  rig.outcome = filled;
  CHECK(details() == "422 filled yes 11044");
  rig.outcome = base::failure{control::action_failure{control::action_fault::timed_out, "late"}};
  CHECK(details().starts_with("504 no_answer maybe"));
  rig.outcome = base::failure{
      control::action_failure{control::action_fault::unavailable, "cut off", {}, session::refusal_reason::not_master}};
  CHECK(details().starts_with("409 not_master no"));
}
