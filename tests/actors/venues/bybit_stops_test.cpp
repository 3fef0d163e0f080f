#include "tests/actors/venues/bybit_rig.hpp"
#include "tests/actors/venues/stop_terms.hpp"

namespace cafnode::test::bybit_rig {

namespace {

std::string stop_json(fields changes = {}) {
  return object({{"orderId", "9"},
                 {"orderLinkId", "s"},
                 {"symbol", "BTCUSDT"},
                 {"side", "Sell"},
                 {"orderStatus", "Untriggered"},
                 {"orderType", "Market"},
                 {"price", "0"},
                 {"qty", "2"},
                 {"cumExecQty", "0"},
                 {"createdTime", "7"},
                 {"updatedTime", "7"},
                 {"triggerPrice", "90"},
                 {"triggerDirection", "=2"},
                 {"triggerBy", "MarkPrice"}},
                std::move(changes));
}

} // namespace

TEST_CASE("bybit: a stop says which way the price has to move, and a market stop is edited without a price") {
  rig one;
  one.go_live();
  auto stop = sell_stop("BTCUSDT");
  one.answer_order(one.venue->place(stop, one.now, one), 110093);
  CHECK(has(one.sent[1].back(), R"("triggerPrice":"90","triggerBy":"MarkPrice","triggerDirection":2)"));
  CHECK(has(one.sent[1].back(), R"("closeOnTrigger":true)"));
  CHECK(one.take<request_failed>().reason == refusal_reason::trigger_passed);
  stop.trigger = {number("110"), stop_kind::take_profit, price_source::last};
  one.venue->place(stop, one.now, one);
  CHECK(has(one.sent[1].back(), R"("triggerBy":"LastPrice","triggerDirection":1)"));
  one.venue->edit(moved_stop("BTCUSDT"), one.now, one);
  CHECK(one.sent[1].back().ends_with(R"("orderId":"9","triggerPrice":"91","triggerBy":"MarkPrice"}]})"));
}

TEST_CASE("bybit: the status tells a stop from the order that it has become") {
  rig one;
  one.go_live();
  const auto report_of = [&one](const std::string& status, fields more = {}) {
    more["orderStatus"] = status;
    one.push("order", stop_json(more));
    return one.take<order_updated>().order;
  };
  CHECK(is_stop(report_of("Untriggered"), order_state::untriggered));
  CHECK(is_stop(report_of("Triggered"), order_state::triggered));
  CHECK(is_stop(report_of("Deactivated"), order_state::cancelled));
  CHECK(is_stop(report_of("Cancelled", {{"cancelType", "CancelByDCP"}}), order_state::cancelled));
  CHECK(is_stop(report_of("Rejected"), order_state::rejected));
  CHECK(is_stop(report_of("Rejected", {{"updatedTime", "9000"}}), order_state::cancelled));
  for (const auto* status : {"New", "Filled", "Cancelled"})
    CHECK(!report_of(status).trigger);
  one.push("order", stop_json({{"triggerPrice", "x"}}));
  CHECK(one.all<order_updated>().empty());
}

} // namespace cafnode::test::bybit_rig
