#include "tests/actors/venues/deribit_rig.hpp"
#include "tests/actors/venues/stop_terms.hpp"

namespace cafnode::test::deribit_stops {

using namespace rest_rig;

namespace {

std::string stop_json(fields changes = {}) {
  return object({{"order_id", "9"},
                 {"label", "s"},
                 {"instrument_name", "X"},
                 {"direction", "sell"},
                 {"order_state", "untriggered"},
                 {"order_type", "stop_market"},
                 {"amount", "=2"},
                 {"price", "market_price"},
                 {"trigger_price", "=90.00000000000001"},
                 {"trigger", "mark_price"},
                 {"last_update_timestamp", "=7"}},
                std::move(changes));
}

} // namespace

TEST_CASE("deribit: a stop is placed and edited by HTTP, under the permit of an order") {
  deribit_rig one;
  one.go_live();
  one.out.forget();
  auto stop = sell_stop("X");
  stop.valid_until_ms = 77;
  const auto id = one.machine->place(stop, one.now, one.out);
  one.machine->edit(moved_stop("X"), one.now, one.out);
  CHECK(one.out.sent.empty());
  const auto& post = one.out.posted.at(0);
  CHECK((post.order_request == id && post.target == "/api/v2/private/sell" && has(post.body, R"("valid_until":77)")));
  CHECK(has(post.body, R"("type":"stop_market","trigger_price":90,"trigger":"mark_price")"));
  CHECK(has(one.out.posted.at(1).body, R"("amount":2,"trigger_price":91)"));
  one.machine->answered({id, 200, R"({"id":1,"result":{"order":)" + stop_json() + "}}"}, one.now, one.out);
  CHECK(is_stop(one.out.all<order_accepted>().at(0).order, order_state::untriggered));
  one.out.takes_requests = false;
  CHECK(one.machine->place(stop, one.now, one.out) == 0);
  CHECK(one.machine->pending() == 1);
}

TEST_CASE("deribit: a stop does not get round a scope that forbids trading") {
  auto config = deribit_rig::default_config();
  config.own.deribit.scope = "trade:read";
  deribit_rig one{config};
  one.go_live();
  one.machine->place(sell_stop("X"), one.now, one.out);
  CHECK((one.out.posted.empty() && one.count("private/sell") == 1));
}

TEST_CASE("deribit: a failure by HTTP ends only its request") {
  deribit_rig one;
  one.go_live();
  const auto failure_by = [&one](http_answer answer) {
    one.out.forget();
    answer.request = one.machine->place(sell_stop("X"), one.now, one.out);
    one.machine->answered(answer, one.now, one.out);
    return one.out.all<request_failed>().at(0);
  };
  CHECK(failure_by({0, 400, R"({"error":{"code":10034,"message":"m"}})"}).reason == refusal_reason::trigger_passed);
  CHECK(failure_by({0, 429, R"({"error":{"code":10028,"message":"m"}})"}).disposition == disposition::back_off);
  CHECK(failure_by({0, 502, "<html>"}).disposition == disposition::unknown);
  CHECK(failure_by({}).disposition == disposition::unknown);
  CHECK(failure_by({.sent = false}).disposition == disposition::retry);
  CHECK(one.out.closed.empty());
}

TEST_CASE("deribit: a cancelled stop is cancelled whatever the answer calls it, and a fired one is gone") {
  deribit_rig one;
  one.go_live();
  one.answer(one.machine->cancel_order(stop_ref("X"), one.now, one.out), stop_json());
  CHECK(is_stop(one.out.all<order_accepted>().at(0).order, order_state::cancelled));
  one.answer(one.machine->cancel_order(stop_ref("X"), one.now, one.out), stop_json({{"order_state", "triggered"}}));
  CHECK(one.out.all<request_failed>().at(0).disposition == disposition::gone);
}

TEST_CASE("deribit: the look-up of a stop gives the order that it has made") {
  deribit_rig one;
  one.go_live();
  const auto found_in = [&one](const std::string& rows) {
    one.answer(one.machine->look_up_order(stop_ref("X"), one.now, one.out), '[' + rows + ']');
    return one.out.all<orders_listed>().back().orders.at(0);
  };
  const auto fired = stop_json({{"order_state", "triggered"}, {"filled_amount", "=2"}});
  CHECK(is_stop(found_in(fired), order_state::triggered));
  const auto made = found_in(fired + ',' +
                             stop_json({{"order_id", "1"},
                                        {"order_state", "cancelled"},
                                        {"order_type", "stop_limit"},
                                        {"price", "=89"},
                                        {"filled_amount", "=0"},
                                        {"trigger_order_id", "9"}}));
  CHECK((made.order_id == "1" && !made.trigger && made.kind == order_kind::limit));
  const auto failed = found_in(stop_json({{"order_state", "rejected:reduce_direction"}}));
  CHECK((is_stop(failed, order_state::cancelled) && failed.cause() == cancel_cause::reduce_only));
}

} // namespace cafnode::test::deribit_stops
