// History, mass cancels, legs of combinations, and units of positions.
#include "actors/venues/deribit/account_id.hpp"
#include "tests/actors/venues/deribit_rig.hpp"

#include <doctest/doctest.h>

#include <string>

using namespace cafnode;
using test::deribit_rig;
using test::order_json;

namespace {

constexpr std::int64_t hour_in_ms = 3'600'000;

struct live_rig : deribit_rig {
  live_rig() {
    go_live();
    exchange_ms = machine->take_exchange_ms();
  }

  std::int64_t exchange_ms = 0; // years ahead of our clock

  [[nodiscard]] bool has_sent(std::string_view part) const { return out.sent.back().find(part) != std::string::npos; }

  [[nodiscard]] std::int64_t hours_ago(std::int64_t hours) const { return exchange_ms - hours * hour_in_ms; }

  venues::positions_listed positions(const std::string& rows) {
    answer(machine->list_positions(now, out), "[" + rows + "]");
    return out.all<venues::positions_listed>().back();
  }
};

std::string trade_row(std::int64_t at_ms, const std::string& more = {}) {
  return R"({"trade_id":"7","order_id":"8","instrument_name":"BTC-PERPETUAL","direction":"buy","price":1,"amount":10,)"
         R"("trade_seq":1,"timestamp":)" +
         std::to_string(at_ms) + more + "}";
}

} // namespace

SCENARIO("the order history is never asked for unfilled orders, and always for old ones") {
  live_rig rig;
  rig.machine->list_closed_orders("BTC-PERPETUAL", true, rig.now, rig.out);
  CHECK(rig.has_sent(R"("count":1000,"include_old":true,"historical":true})"));
  rig.machine->list_closed_orders("BTC-PERPETUAL", false, rig.now, rig.out);
  CHECK(rig.has_sent(R"("count":1000,"include_old":true,"include_unfilled":true,"historical":false})"));
}

SCENARIO("a full page of closed orders has more, and the next one has an offset") {
  live_rig rig;
  std::string rows = order_json("0", "a", "cancelled");
  rig.answer(rig.machine->list_closed_orders("BTC-PERPETUAL", false, rig.now, rig.out), "[" + rows + "]");
  CHECK_FALSE(rig.out.all<venues::orders_listed>().back().has_more);
  for (int i = 1; i < 1000; ++i)
    rows += "," + order_json(std::to_string(i), "a", "cancelled");
  rig.answer(rig.machine->list_closed_orders("BTC-PERPETUAL", false, rig.now, rig.out), "[" + rows + "]");
  CHECK(rig.out.all<venues::orders_listed>().back().has_more);
  rig.machine->list_more_closed_orders("BTC-PERPETUAL", 1000, rig.now, rig.out);
  CHECK(rig.has_sent(R"("offset":1000,"include_old":true,"include_unfilled":true)"));
}

SCENARIO("trades since more than a day ago come from the history, and then from the recent ones") {
  live_rig rig;
  const auto page = [&rig](std::int64_t since_ms, std::int64_t last_ms, const std::string& has_more) {
    rig.answer(rig.machine->list_fills_since("BTC-PERPETUAL", since_ms, rig.now, rig.out),
               R"({"has_more":)" + has_more + R"(,"trades":[)" + trade_row(last_ms) + "]}");
    return rig.out.all<venues::fills_listed>().back();
  };
  const auto first = page(rig.hours_ago(50), rig.hours_ago(40), "true");
  CHECK(rig.has_sent(R"("historical":true)"));
  CHECK(first.next_ms() == rig.hours_ago(40));
  const auto second = page(first.next_ms(), rig.hours_ago(30), "false");
  CHECK(second.has_more);
  CHECK(second.next_ms() == rig.hours_ago(22));
  CHECK_FALSE(page(second.next_ms(), rig.hours_ago(0), "false").has_more);
  CHECK(rig.has_sent(R"("historical":false)"));
}

SCENARIO("a mass cancel is answered with a count") {
  live_rig rig;
  const auto all = rig.machine->cancel_all({}, rig.now, rig.out);
  CHECK(rig.has_sent(R"("method":"private/cancel_all","params":{})"));
  rig.machine->cancel_all("BTC-PERPETUAL", rig.now, rig.out);
  CHECK(rig.has_sent(R"("private/cancel_all_by_instrument","params":{"instrument_name":"BTC-PERPETUAL"})"));
  CHECK(rig.machine->traffic().sent.matching == 2);
  rig.answer(all, "37");
  CHECK(rig.out.all<venues::all_cancelled>().at(0).request == all);
  CHECK(rig.out.all<venues::all_cancelled>().at(0).count == 37);
}

SCENARIO("trades and orders that are legs of a combination are marked") {
  live_rig rig;
  rig.notify("user.trades.any.any.raw", "[" + trade_row(1, R"(,"combo_id":"BTC-FS-X_PERP","combo_trade_id":"6")") +
                                            "," + trade_row(1, R"(,"combo_id":null)") + "]");
  const auto fills = rig.out.all<venues::filled>();
  REQUIRE(fills.size() == 2);
  CHECK(fills[0].fill.is_leg);
  CHECK(fills[0].fill.combination_trade_id == "6");
  CHECK_FALSE(fills[1].fill.is_leg);
  rig.notify("user.orders.any.any.raw", R"({"combo_order_id":"5",)" + order_json("8", "a").substr(1));
  rig.notify("user.orders.any.any.raw", order_json("9", "a"));
  CHECK(rig.out.all<venues::order_updated>().at(0).order.is_leg);
  CHECK_FALSE(rig.out.all<venues::order_updated>().at(1).order.is_leg);
}

SCENARIO("positions are in the unit of their orders") {
  live_rig rig;
  const auto listed = rig.positions(
      R"({"size":-771.256812345,"size_currency":-0.01,"direction":"sell","kind":"future",)"
      R"("instrument_name":"BTC_USDC-26MAR27"},)"
      R"({"instrument_name":"BTC-PERPETUAL","kind":"future","size":10,"size_currency":0.000130139,"direction":"buy"},)"
      R"({"instrument_name":"SOL_USDC-26MAR27-90-C","kind":"option","size":20,"direction":"buy"})");
  REQUIRE(listed.positions.size() == 3);
  CHECK(listed.positions[0].size.to_string() == "-0.01");
  CHECK(listed.positions[1].size.to_string() == "10");
  CHECK(listed.positions[2].size.to_string() == "20");
  CHECK(rig.out.all<venues::protocol_fault>().empty());
  CHECK(rig.positions(R"({"instrument_name":"BTC_USDC-PERPETUAL","size":771,"direction":"buy"})").unreadable == 1);
}

SCENARIO("an order behind a speed bump is open, and one rejected with a reason is rejected") {
  live_rig rig;
  rig.answer(rig.machine->list_open_orders(rig.now, rig.out), "[" + order_json("1", "a", "speed_bumped") + "," +
                                                                  order_json("2", "b", "rejected:not_enough_funds") +
                                                                  "]");
  const auto orders = rig.out.all<venues::orders_listed>().at(0).orders;
  CHECK(orders.at(0).state == venues::order_state::open);
  CHECK(orders.at(1).state == venues::order_state::rejected);
  CHECK(rig.out.all<venues::protocol_fault>().empty());
}

TEST_CASE("an account is named by the id at the top of its summaries, and by nothing else") {
  CHECK(deribit::account_id_in(R"({"summaries":[{"id":5}],"id":1001})") == "1001");
  for (const auto* result : {R"({"summaries":[{"id":5}]})", R"({"id":null})", R"({"id":0})", R"({"id":1)", "[]", ""})
    CHECK(deribit::account_id_in(result).empty());
}
