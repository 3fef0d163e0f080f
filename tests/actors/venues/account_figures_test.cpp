#include "tests/actors/venues/binance_rig.hpp"
#include "tests/actors/venues/bybit_rig.hpp"
#include "tests/actors/venues/deribit_rig.hpp"
#include "tests/actors/venues/okx_rig.hpp"

namespace cafnode::test::account_figures {

using namespace rest_rig;

namespace {

bool has_figures(const positions_listed& listed) {
  const auto& one = listed.positions.at(0);
  return one.mark_price == number("100") && one.liquidation_price == number("60") && one.leverage == number("5") &&
         one.open_profit == number("-3");
}

bool has_margins(const std::optional<balance_report>& one) {
  return one && one->equity == number("50") && one->initial_margin == number("40") &&
         one->maintenance_margin == number("1");
}

} // namespace

TEST_CASE("deribit: the figures of a position, of an account and of an option") {
  deribit_rig one;
  one.go_live();
  one.answer(one.machine->list_positions(one.now, one.out),
             R"([{"instrument_name":"X","size":2,"direction":"buy","mark_price":100,"leverage":5,)"
             R"("estimated_liquidation_price":60,"total_profit_loss":-3,"floating_profit_loss":1}])");
  CHECK(has_figures(one.out.all<positions_listed>().at(0)));
  one.answer(one.machine->list_balances(one.now, one.out),
             R"({"summaries":[{"currency":"BTC","balance":1,"equity":50,"available_funds":1,)"
             R"("initial_margin":40,"maintenance_margin":1}]})");
  CHECK(has_margins(one.out.all<balances_listed>().at(0).balances.at(0)));
  CHECK(!one.out.all<balances_listed>().at(0).total);
  one.answer(one.machine->list_balances(one.now, one.out),
             R"({"summaries":[{"currency":"ETH","balance":0,"equity":0,"available_funds":5,"initial_margin":20,)"
             R"("maintenance_margin":0.5,"total_equity_usd":55,"total_margin_balance_usd":50,)"
             R"("total_initial_margin_usd":40,"total_maintenance_margin_usd":1}]})");
  const auto cross_collateral = one.out.all<balances_listed>().back().total;
  REQUIRE(has_margins(cross_collateral));
  CHECK(cross_collateral->available == number("10"));
  one.answer(one.machine->list_instruments({}, one.now, one.out),
             R"([{"instrument_name":"X","tick_size":1,"strike":9e4,"option_type":"put"}])");
  const auto rules = one.out.all<instruments_listed>().at(0).instruments.at(0);
  CHECK((rules.strike == number("90000") && rules.option == option_kind::put));
}

TEST_CASE("bybit: the figures of a position and of the account; a leverage that is so already is set") {
  bybit_rig::rig one;
  one.go_live();
  one.venue->list_positions(one.now, one);
  one.answer(bybit_rig::page(R"({"symbol":"X","side":"Buy","size":"2","markPrice":"100","liqPrice":"60",)"
                             R"("leverage":"5","unrealisedPnl":"-3"})"));
  one.answer(bybit_rig::page(R"({"symbol":"Y","side":"Buy","size":"2","liqPrice":"1e30","unrealisedPnl":""})"));
  const auto listed = one.take<positions_listed>();
  CHECK((has_figures(listed) && !listed.positions.at(1).open_profit));
  one.venue->list_balances(one.now, one);
  one.answer(bybit_rig::page(R"({"coin":[],"totalMarginBalance":"50","totalInitialMargin":"40",)"
                             R"("totalMaintenanceMargin":"1"})"));
  CHECK(has_margins(one.take<balances_listed>().total));
  const auto id = one.venue->set_leverage("X", number("5"), one.now, one);
  one.answer("{}", 110043);
  CHECK(one.take<read_answered>().request == id);
}

TEST_CASE("okx: the figures of a position, and margins by coin or for the whole account") {
  okx_rig::rig one;
  one.go_live();
  one.venue->list_positions(one.now, one);
  one.answer(R"({"instId":"X","pos":"0","posSide":"net"},)"
             R"({"instId":"X","pos":"2","posSide":"net","markPx":"100","liqPx":"60","lever":"5","upl":"-3"})");
  CHECK(has_figures(one.take<positions_listed>()));
  one.venue->list_balances(one.now, one);
  one.answer(R"({"mmr":"","details":[{"ccy":"USDT","cashBal":"1","eq":"50","imr":"40","mmr":"1"}]})");
  const auto listed = one.take<balances_listed>();
  CHECK((has_margins(listed.balances.at(0)) && !listed.total));
  one.venue->list_balances(one.now, one);
  one.answer(R"({"adjEq":"50","imr":"40","mmr":"1","details":[]})");
  CHECK(has_margins(one.take<balances_listed>().total));
}

TEST_CASE("binance: the leverage of a position follows from its margin") {
  binance_rig::rig one;
  one.go_live();
  one.venue->list_positions(one.now, one);
  one.answer(R"([{"symbol":"X","positionAmt":"-2","markPrice":"100","liquidationPrice":"60",)"
             R"("unRealizedProfit":"-3","positionInitialMargin":"40.00000001"}])");
  CHECK(has_figures(one.take<positions_listed>()));
}

} // namespace cafnode::test::account_figures
