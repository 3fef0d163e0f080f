#include "tests/control/orders/gate_rig.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using session::order_outcome;
using session::outcome;
using test::api_rig;

namespace {

constexpr auto order =
    R"({"connection":"alpha","instrument":"BTC-PERPETUAL","side":"buy","amount":"10","price":"50000.5"})";

venues::order_report open_order() {
  venues::order_report report;
  report.label = "n1";
  report.order_id = "USD-7";
  report.instrument = "BTC-PERPETUAL";
  report.state = venues::order_state::open;
  report.amount = base::numeric::whole(10);
  report.price = base::numeric::scaled(500'005, 1);
  return report;
}

/// A rig with a connection whose gate answers every order with `answer`.
struct order_rig : test::gate_rig {
  explicit order_rig(order_outcome given) {
    answer = std::move(given);
    open_with_gate("alpha");
  }
};

} // namespace

SCENARIO("an order that the exchange took is answered as it stands") {
  order_rig rig{{outcome::done, open_order(), 0, "", "hedge-7"}};
  const auto answer = rig.ask("POST", "/api/v1/orders?timeout_ms=300", order);
  CHECK(rig.heard == "alpha BTC-PERPETUAL 50000.5");
  CHECK(rig.heard_order.waits_at_most == std::chrono::milliseconds{150});
  CHECK(answer->response.status == 200);
  CHECK(answer->at("/outcome") == "done");
  CHECK(answer->at("/id") == "hedge-7");
  CHECK(answer->at("/connection") == "alpha");
  CHECK(answer->at("/order/order_id") == "USD-7");
  CHECK(answer->at("/order/state") == "open");
  CHECK(answer->at("/order/amount") == "10");
  CHECK(answer->at("/order/price") == "50000.5");
}

SCENARIO("an order carries its user's own id, and what a loss means to it") {
  order_rig rig{{outcome::done, open_order(), 0, ""}};
  const std::string plain{order};
  const auto with = [&](const std::string& more) {
    return rig.ask("POST", "/api/v1/orders", plain.substr(0, plain.size() - 1) + "," + more + "}")->response.status;
  };
  CHECK(with(R"("id":"hedge-7_a.b:c","after_loss":"leave")") == 200);
  CHECK(rig.heard_order.id == "hedge-7_a.b:c");
  CHECK(rig.heard_order.after_loss == orders::after_loss::leave);
  rig.ask("POST", "/api/v1/orders", order);
  CHECK(rig.heard_order.id.empty());
  CHECK_FALSE(rig.heard_order.after_loss.has_value());
  rig.heard.clear();
  CHECK(with(R"("id":"")") == 400);
  CHECK(with(R"("id":"a b")") == 400);
  CHECK(with(R"("id":")" + std::string(65, 'a') + "\"") == 400);
  CHECK(with(R"("after_loss":"forget")") == 400);
  CHECK(rig.heard.empty());
}

SCENARIO("an order that was refused is an error in the words of who refused it") {
  order_rig rig{{outcome::refused, {}, 10009, "not_enough_funds"}};
  const auto answer = rig.ask("POST", "/api/v1/orders", order);
  CHECK(answer->response.status == 422);
  CHECK(answer->at("/error/code") == "order_refused");
  CHECK(answer->at("/error/message") == "not_enough_funds");
  CHECK(answer->at("/error/hint") == "exchange code 10009");
}

SCENARIO("an order without an answer is accepted as in doubt, never as failed") {
  order_rig rig{{outcome::in_doubt, open_order(), 0, "no answer"}};
  const auto answer = rig.ask("POST", "/api/v1/orders", order);
  CHECK(answer->response.status == 202);
  CHECK(answer->at("/outcome") == "in_doubt");
  CHECK(answer->at("/order/label") == "n1");
}

SCENARIO("orders are edited and cancelled by what they are called") {
  order_rig rig{{outcome::done, open_order(), 0, ""}};
  CHECK(rig.ask("PATCH", "/api/v1/orders", R"({"connection":"alpha","label":"n1","amount":"2","price":"3.5"})")
            ->response.status == 200);
  CHECK(rig.heard == "alpha n1 2 3.5");
  CHECK(rig.ask("DELETE", "/api/v1/orders?connection=alpha&id=n1")->response.status == 200);
  CHECK(rig.heard == "alpha n1");
  CHECK(rig.ask("DELETE", "/api/v1/orders?connection=alpha")->response.status == 400);
}

SCENARIO("whoever names an order need not say which connection has it, nor repeat what does not change") {
  order_rig rig{{outcome::done, open_order(), 0, ""}};
  rig.place(*rig.open_with_gate("bravo"), "hedge-7");
  CHECK(rig.ask("PATCH", "/api/v1/orders", R"({"id":"hedge-7","price":"3.5"})")->response.status == 200);
  CHECK(rig.heard == "bravo hedge-7 - 3.5");
  CHECK(rig.ask("PATCH", "/api/v1/orders", R"({"id":"hedge-7","amount":"4"})")->response.status == 200);
  CHECK(rig.heard == "bravo hedge-7 4 -");
  CHECK(rig.ask("PATCH", "/api/v1/orders", R"({"id":"hedge-7"})")->response.status == 400);
  CHECK(rig.ask("DELETE", "/api/v1/orders?id=hedge-7")->response.status == 200);
  CHECK(rig.heard == "bravo hedge-7");
  CHECK(rig.ask("DELETE", "/api/v1/orders?id=hedge-8")->response.status == 404);
  CHECK(rig.ask("PATCH", "/api/v1/orders", R"({"id":"hedge-8","price":"3.5"})")->response.status == 404);
}

SCENARIO("an order for a connection that is not there reaches nobody") {
  order_rig rig{{outcome::done, open_order(), 0, ""}};
  std::string elsewhere{order};
  elsewhere.replace(elsewhere.find("alpha"), 5, "nobody");
  CHECK(rig.ask("POST", "/api/v1/orders", elsewhere)->response.status == 404);
  CHECK(rig.ask("DELETE", "/api/v1/orders?connection=nobody&id=n1")->response.status == 404);
  CHECK(rig.ask("GET", "/api/v1/orders?connection=nobody")->response.status == 404);
  CHECK(rig.heard.empty());
}

SCENARIO("a bad order reaches nobody") {
  order_rig rig{{outcome::done, open_order(), 0, ""}};
  CHECK(rig.ask("POST", "/api/v1/orders", "{}")->response.status == 400);
  CHECK(rig.ask("POST", "/api/v1/orders?timeout_ms=x", order)->response.status == 400);
  CHECK(rig.heard.empty());
}

SCENARIO("a connection has the exchange asked about its open orders when somebody wants it") {
  api_rig rig;
  rig.connection("alpha", session::phase::live);
  std::string heard;
  rig.actions.reconcile = [&heard](const std::string& name, auto, const control::completion<control::done>& finish) {
    heard = name;
    finish(control::done{});
  };
  CHECK(rig.ask("POST", "/api/v1/connections/nobody/reconcile")->response.status == 404);
  CHECK(heard.empty());
  const auto answer = rig.ask("POST", "/api/v1/connections/alpha/reconcile");
  CHECK(answer->at("/asked") == "true");
  CHECK(heard == "alpha");
}
