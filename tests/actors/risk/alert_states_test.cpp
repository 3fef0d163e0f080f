#include "actors/risk/alert_states.hpp"

#include <doctest/doctest.h>

namespace cafnode::risk {
namespace {

using namespace std::chrono_literals;

TEST_CASE("an alert is raised once its condition has lasted, and cleared once it has stayed away") {
  alert_states alerts{3s};
  const std::vector<alert_condition> down{{"node_lost", "tokyo-1", "it is down", 60s}};
  const base::time_point start{};
  for (auto passed = 0s; passed < 60s; ++passed)
    CHECK(alerts.next(down, start + passed).raised.empty());
  CHECK(alerts.next(down, start + 60s).raised.size() == 1);
  CHECK(alerts.next({}, start + 61s).cleared.empty());
  CHECK(alerts.next(down, start + 62s).raised.empty());
  CHECK(alerts.texts_of("node_lost").size() == 1);
  CHECK(alerts.next({}, start + 65s).cleared.size() == 1);
  CHECK(alerts.next({}, start + 66s).cleared.empty());
  CHECK(alerts.texts_of("node_lost").empty());
}

TEST_CASE("margin is low near the liquidation price, or above half of the equity") {
  account_report report;
  auto& position = report.positions.emplace_back();
  position.size = base::numeric::whole(1);
  position.mark_price = base::numeric::whole(100);
  position.liquidation_price = base::numeric::whole(95);
  auto& balance = report.balances.emplace_back();
  balance.equity = base::numeric::whole(10);
  balance.maintenance_margin = base::numeric::whole(5);
  CHECK(why_margin_is_low(report).empty());
  SUBCASE("the price") {
    position.liquidation_price = base::numeric::whole(96);
    CHECK(why_margin_is_low(report).find("liquidated at 96") != std::string::npos);
  }
  SUBCASE("the equity, unless the account has a total") {
    balance.equity = base::numeric::whole(9);
    CHECK(why_margin_is_low(report).find("maintenance margin is 5") != std::string::npos);
    report.total.emplace();
    CHECK(why_margin_is_low(report).empty());
  }
}

} // namespace
} // namespace cafnode::risk
