#include "actors/venues/rest/known_stops.hpp"
#include "tests/actors/venues/binance_rig.hpp"
#include "tests/actors/venues/stop_terms.hpp"

namespace cafnode::test::binance_rig {

namespace {

std::string stop_json(fields changes = {}) {
  return object({{"algoId", "=9"},
                 {"clientAlgoId", "s"},
                 {"symbol", "BTCUSDT"},
                 {"side", "SELL"},
                 {"orderType", "STOP_MARKET"},
                 {"algoStatus", "NEW"},
                 {"quantity", "2"},
                 {"triggerPrice", "90"},
                 {"workingType", "MARK_PRICE"},
                 {"updateTime", "=7"}},
                std::move(changes));
}

} // namespace

TEST_CASE("binance: a stop starts no countdown, and its cancel is answered with its report") {
  auto config = trading();
  config.cancel_on_disconnect = true;
  config.timer_tag = "mm1";
  rig one{config};
  one.go_live();
  one.accept(one.venue->place(sell_stop("BTCUSDT"), one.now, one), stop_json());
  CHECK(has(one.sent[0].back(), R"("triggerPrice":"90","type":"STOP_MARKET","workingType":"MARK_PRICE")"));
  CHECK(is_stop(one.take<order_accepted>().order, order_state::untriggered));
  one.pass(20s);
  CHECK(one.asked.empty());
  one.refuse(one.venue->cancel_order(stop_ref("BTCUSDT"), one.now, one), -4117);
  CHECK(one.take<request_failed>().disposition == disposition::gone);
  one.accept(one.venue->cancel_order(stop_ref("BTCUSDT"), one.now, one), R"({"algoId":9,"code":"200"})");
  CHECK(is_stop(one.take<order_accepted>().order, order_state::cancelled));
}

TEST_CASE("binance: a stop is cancelled by REST when the socket's weight is spent") {
  rig one;
  one.go_live();
  one.pass(1s);
  one.accept(one.venue->place(sell_stop("BTCUSDT"), one.now, one), stop_json(),
             R"(,"rateLimits":[{"rateLimitType":"REQUEST_WEIGHT","limit":2400,"count":2400}])");
  one.events.clear();
  one.venue->cancel_order(stop_ref("BTCUSDT"), one.now, one);
  CHECK(has(one.answer(R"({"algoId":9,"code":"200"})"), "/fapi/v1/algoOrder?clientAlgoId=s"));
  CHECK(is_stop(one.take<order_accepted>().order, order_state::cancelled));
}

TEST_CASE("binance: the stream tells a stop, and its order gets its label") {
  rig one;
  one.go_live();
  const auto report_of = [&one](fields more) {
    one.feed(1, R"({"e":"ALGO_UPDATE","T":7,"o":)" +
                    object({{"aid", "=9"},
                            {"caid", "s"},
                            {"s", "BTCUSDT"},
                            {"S", "SELL"},
                            {"o", "STOP_MARKET"},
                            {"q", "2"},
                            {"tp", "90"},
                            {"wt", "MARK_PRICE"}},
                           std::move(more)) +
                    '}');
    return one.take<order_updated>().order;
  };
  CHECK(is_stop(report_of({{"X", "NEW"}}), order_state::untriggered));
  CHECK(report_of({{"X", "REJECTED"}, {"rm", "Reduce Only reject"}}).cause() == cancel_cause::reduce_only);
  CHECK(report_of({{"X", "EXPIRED"}, {"R", "true"}}).cause() == cancel_cause::other);
  CHECK(is_stop(report_of({{"X", "FINISHED"}, {"ai", "11"}}), order_state::triggered));
  one.feed(1, update({{"c", "other"}, {"x", "TRADE"}, {"l", "1"}}));
  CHECK(one.all<filled>().at(0).fill.label == "s");
  CHECK(one.take<order_updated>().order.label == "s");
}

TEST_CASE("binance: stops are listed only where they are expected, and a look-up follows one to its order") {
  rig one;
  one.go_live();
  one.venue->expect_stops_in("BTCUSDT");
  one.venue->list_open_orders(one.now, one);
  CHECK(has(one.answer('[' + stop_json() + ']'), "openAlgoOrders?symbol=BTCUSDT"));
  one.answer("[]");
  CHECK(is_stop(one.take<orders_listed>().orders.at(0), order_state::untriggered));
  one.venue->list_open_orders(one.now, one);
  CHECK(has(one.answer("[]"), "openOrders"));
  CHECK(one.take<orders_listed>().orders.empty());
  for (const bool is_found : {false, true}) {
    one.venue->look_up_order(stop_ref("BTCUSDT"), one.now, one);
    one.answer(stop_json({{"algoStatus", "FINISHED"}, {"actualOrderId", "11"}}));
    one.answer(is_found ? order_row() : error_body(-2013), is_found ? 200 : 400);
    const auto found = one.take<orders_listed>().orders.at(0);
    CHECK((found.label == "s" && found.trigger.has_value() != is_found));
  }
}

TEST_CASE("what a connection knows of stops is bounded") {
  rest::known_stops known;
  rest::stop_row row;
  row.order.state = order_state::untriggered;
  for (std::size_t count = 0; count <= rest::known_stops::stops_max; ++count) {
    row.order.label = row.made_id = std::to_string(count);
    known.note(row);
  }
  row.order.order_id = "0";
  CHECK((known.find("0") == nullptr && !known.relabel(row.order) && known.find(row.made_id) != nullptr));
}

} // namespace cafnode::test::binance_rig
