#include "tests/actors/venues/okx_rig.hpp"
#include "tests/actors/venues/stop_terms.hpp"

namespace cafnode::test::okx_rig {

namespace {

std::string stop_json(fields changes = {}) {
  return object({{"algoId", "9"},
                 {"algoClOrdId", "s"},
                 {"instId", "BTC-USDT-SWAP"},
                 {"side", "sell"},
                 {"state", "live"},
                 {"sz", "2"},
                 {"slTriggerPx", "90"},
                 {"slOrdPx", "-1"},
                 {"slTriggerPxType", "mark"},
                 {"cTime", "7"}},
                std::move(changes));
}

} // namespace

constexpr const char* stop_taken = R"({"algoId":"9","sCode":"0"})";

TEST_CASE("okx: a stop neither waits for the timer nor has its tag, and each answer is a report") {
  rig one{timed()};
  one.go_live();
  one.asked.clear();
  const auto id = one.venue->place(sell_stop(swap_name), one.now, one);
  CHECK((one.asked.at(0).order_request == id && !has(one.asked.at(0).body, "tag")));
  CHECK(has(one.asked.at(0).body, R"("slTriggerPx":"90","slOrdPx":"-1","slTriggerPxType":"mark")"));
  one.answer(stop_taken);
  const auto placed = one.take<order_accepted>().order;
  CHECK(is_stop(placed, order_state::untriggered));
  one.venue->edit(moved_stop(swap_name), one.now, one);
  CHECK(one.answer(stop_taken) == "/api/v5/trade/amend-algos");
  const auto moved = one.take<order_accepted>().order;
  CHECK((is_stop(moved, order_state::untriggered, "91") && moved.updated_ms > placed.updated_ms));
  one.venue->cancel_order(stop_ref(swap_name), one.now, one);
  one.answer(stop_taken);
  CHECK(is_stop(one.take<order_accepted>().order, order_state::cancelled, "91"));
}

TEST_CASE("okx: the cancel of a stop that the connection does not know asks for its terms") {
  rig one;
  one.go_live();
  one.venue->cancel_order(stop_ref(swap_name, {}), one.now, one);
  CHECK(has(one.asked.at(0).body, R"("algoClOrdId":"s")"));
  one.answer(stop_taken);
  one.answer(stop_json());
  CHECK(is_stop(one.take<order_updated>().order, order_state::cancelled));
  one.venue->cancel_order(stop_ref(swap_name), one.now, one);
  one.answer(R"({"sCode":"51416"})");
  CHECK(one.take<request_failed>().disposition == disposition::gone);
}

TEST_CASE("okx: stops are listed only where they are expected") {
  rig one;
  one.go_live();
  one.venue->expect_stops_in(swap_name);
  one.venue->list_open_orders(one.now, one);
  CHECK(has(one.answer(stop_json() + ",{}"), "orders-algo-pending"));
  one.answer();
  one.answer();
  const auto listed = one.take<orders_listed>();
  CHECK((is_stop(listed.orders.at(0), order_state::untriggered) && listed.unreadable == 1));
  one.venue->list_open_orders(one.now, one);
  CHECK(has(one.answer(), "orders-pending"));
  CHECK(one.asked.empty());
}

TEST_CASE("okx: the look-up of a stop follows it to its order") {
  rig one;
  one.go_live();
  const auto fired = stop_json({{"state", "effective"}, {"ordIdList", R"(=["1"])"}});
  one.venue->look_up_order(stop_ref(swap_name), one.now, one);
  one.answer(fired);
  one.refuse(51603);
  CHECK(is_stop(one.take<orders_listed>().orders.at(0), order_state::triggered));
  one.venue->look_up_order(stop_ref(swap_name), one.now, one);
  one.answer(fired);
  one.answer(order_row({{"clOrdId", "O77"}, {"algoClOrdId", "s"}}));
  const auto made = one.take<orders_listed>().orders.at(0);
  CHECK((made.label == "s" && !made.trigger));
  one.venue->look_up_order(stop_ref(swap_name), one.now, one);
  one.answer(stop_json({{"state", "order_failed"}, {"failCode", "51169"}}));
  CHECK(one.take<orders_listed>().orders.at(0).cause() == cancel_cause::reduce_only);
  one.venue->look_up_order(stop_ref(swap_name), one.now, one);
  one.answer(stop_json({{"algoId", "8"}}));
  CHECK(one.take<orders_listed>().unreadable == 1);
}

TEST_CASE("okx: a new connection finds the label of a stop's fill") {
  rig one;
  one.go_live();
  one.venue->list_fills_since(swap_name, start_ms - 10, one.now, one);
  one.answer(fill_row(start_ms, {{"clOrdId", "O77"}}));
  one.answer();
  CHECK(has(one.answer(stop_json({{"state", "effective"}, {"ordId", "1"}})), "orders-algo-history"));
  one.answer();
  CHECK(one.take<fills_listed>().fills.at(0).label == "s");
}

} // namespace cafnode::test::okx_rig
