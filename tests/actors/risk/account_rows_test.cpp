// Positions that outlive their pool, and the comparison of the profit with the wallet.
#include "actors/risk/retired_pools.hpp"
#include "actors/risk/wallet_check.hpp"
#include "tests/actors/risk/holdings_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::risk {

namespace {

struct wallet_rig : holdings_rig {
  const std::vector<wallet_comparison>& read_equity(std::string_view equity) {
    check.take({.balances = {{"USDT", {}, dec(equity), {}}, {"BTC", {}, dec("1"), {}}}, .at_ms = ++now_ms},
               view().pools);
    return check.comparisons();
  }

  wallet_check check;
};

} // namespace

TEST_CASE_FIXTURE(wallet_rig, "the wallet agrees with the profit until something is booked that no fill tells") {
  CHECK(read_equity("1000").empty());
  const auto first_ms = now_ms;
  prices["LINEAR"] = "110";
  trade("LINEAR", "2", "100", "a", "1");
  auto compared = read_equity("1019").at(0);
  CHECK((compared.since_ms == first_ms && compared.counted == dec("19") && !compared.differs));
  CHECK_FALSE(read_equity("1019.02").at(0).differs);
  compared = read_equity("1012").at(0);
  CHECK((compared.differs && compared.equity_change == dec("12") && compared.counted == dec("19")));
  now_ms += day_ms;
  compared = read_equity("1012").at(0);
  CHECK((!compared.differs && compared.since_ms == now_ms));
}

TEST_CASE_FIXTURE(wallet_rig, "a reading is not compared if it may have other trades than the pools") {
  trade("LINEAR", "2", "100");
  account_report report{.positions = {{"LINEAR", dec("2"), dec("100")}}, .at_ms = now_ms};
  CHECK(is_comparable(report, held, "x/main", now_ms - 1'001));
  CHECK_FALSE(is_comparable(report, held, "x/main", now_ms - 1'000));
  report.positions.front().size = dec("3");
  CHECK_FALSE(is_comparable(report, held, "x/main", 0));
  pool().outside["LINEAR"] = dec("1");
  CHECK(is_comparable(report, held, "x/main", 0));
}

TEST_CASE_FIXTURE(wallet_rig, "a currency is not compared while its profit is unknown, or is that of a spot pair") {
  trade("LINEAR", "2", "100");
  CHECK(read_equity("1000").empty());
  prices["LINEAR"] = prices["SPOT"] = "100";
  CHECK(read_equity("1000").size() == 1);
  trade("SPOT", "1", "100");
  CHECK(read_equity("900").empty());
}

TEST_CASE_FIXTURE(holdings_rig, "two profit books become one with the same net profit, also if they close each other") {
  prices["LINEAR"] = "120";
  trade("LINEAR", "5", "100", "a", "1");
  auto retired = std::exchange(pool().profits, {});
  pool().sizes.clear();
  trade("LINEAR", "-2", "110", "a", "2");
  move_profits(retired, pool().profits);
  pool().sizes = {{{"LINEAR", ""}, dec("3")}, {{"LINEAR", "a"}, dec("3")}};
  CHECK(retired.rows.empty());
  const auto merged = position();
  CHECK(merged.entry_price == dec("100"));
  CHECK(merged.profit.realised == dec("20"));
  CHECK(merged.profit.net == dec("77"));
  CHECK(view({"a"}).profit.day == dec("77"));
}

TEST_CASE_FIXTURE(holdings_rig,
                  "a retired pool's positions go to a pool of its account in which their keys may trade") {
  trade("LINEAR", "5", "100");
  pool().is_retired = true;
  held.pools.push_back({"elsewhere", "x", "x/other"});
  CHECK(find_replaced_pools(held, now_ms).empty());
  held.pools.push_back({"q", "x", "x/main"});
  held.pools.push_back({"r", "x", "x/main"});
  CHECK(find_replaced_pools(held, now_ms).at(0).to == "q");
  rule_book rules;
  accept(rules, command::create_key{{.name = "a", .pools = {"p", "r"}}});
  held.rules = std::make_shared<rule_book>(rules);
  CHECK(find_replaced_pools(held, now_ms).at(0).to == "r");
  held.pools.back().is_read = false;
  CHECK(find_replaced_pools(held, now_ms).empty());
  held.pools.back().is_read = true;
  accept(rules, command::set_limits{.scope = pool_scope("r"), .loss = loss_limit{dec("10"), "USDT"}});
  held.rules = std::make_shared<rule_book>(rules);
  CHECK(find_replaced_pools(held, now_ms).at(0).to == "r");
  pool().orders.push_back({"a", "LINEAR"});
  CHECK(find_replaced_pools(held, now_ms).at(0).to == "r");
  held.pools.back().profits.rows[{"LINEAR", ""}].since_ms = now_ms;
  CHECK(find_replaced_pools(held, now_ms).empty());
  accept(rules, command::pool_replaced{"x/main", "p", "r", now_ms});
  held.rules = std::make_shared<rule_book>(rules);
  CHECK(find_replaced_pools(held, now_ms).at(0).to == "r"); // a later fill follows the earlier positions
}

TEST_CASE_FIXTURE(holdings_rig, "a new name gets the limits and the halt once, also without any position") {
  rule_book rules;
  accept(rules, command::set_limits{.scope = pool_scope("p"), .loss = loss_limit{dec("10"), "USDT"}});
  accept(rules, command::halt{pool_scope("p"), {}});
  held.rules = std::make_shared<rule_book>(rules);
  pool().is_retired = true;
  held.pools.push_back({"q", "x", "x/main"});
  const auto replaced = find_replaced_pools(held, now_ms).at(0);
  accept(rules, replaced);
  for (const auto* name : {"p", "q"})
    CHECK((rules.limits().at(pool_scope(name)).loss && rules.halts().contains(pool_scope(name))));
  accept(rules, command::resume{pool_scope("q")});
  held.rules = std::make_shared<rule_book>(rules);
  CHECK(find_replaced_pools(held, now_ms).empty());
  accept(rules, replaced);
  CHECK_FALSE(rules.halts().contains(pool_scope("q")));
}

} // namespace cafnode::risk
