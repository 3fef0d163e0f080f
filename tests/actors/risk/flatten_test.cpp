#include "actors/risk/flatten_run.hpp"
#include "actors/risk/rule_codec.hpp"
#include "tests/actors/risk/holdings_rig.hpp"

namespace cafnode::risk {

namespace {

/// The key "a" is long 5, with a protective stop.
struct flatten_rig : holdings_rig {
  flatten_rig() {
    prices["LINEAR"] = "130";
    trade("LINEAR", "5", "100");
    pool().orders = {{"a", "LINEAR", venues::side::sell, dec("5"), "stop@a", true, true}};
  }

  flatten_step step(base::duration later = 200ms) { return run.next(rule, as_read(), marks(), busy, now += later); }

  void change_rules(const command::any& what) {
    auto rules = *held.rules;
    accept(rules, what);
    held.rules = std::make_shared<rule_book>(rules);
  }

  base::time_point now{};
  flatten_run run{"key:a", now};
  flatten_rule rule{1, dec("1"), "node", true};
  std::set<position_place> busy;
};

rule_book book_with_flattening_key() {
  rule_book rules;
  accept(rules, command::create_key{{.name = "maker", .flatten_slippage = dec("2")}});
  accept(rules, command::hold_lease{"maker", "s", 1'000});
  return rules;
}

} // namespace

TEST_CASE_FIXTURE(flatten_rig, "a flatten keeps to its first price, and cancels the stop only once it is flat") {
  CHECK(step().orders.at(0).price == dec("129"));
  trade("LINEAR", "-2", "129");
  prices["LINEAR"] = "100";
  const auto second = step();
  CHECK(second.orders.at(0).price == dec("129"));
  CHECK(second.orders.at(0).amount == dec("3"));
  CHECK(second.cancels.empty());
  trade("LINEAR", "-3", "129");
  CHECK(step().cancels.at(0).second == "stop@a");
  CHECK(!step().is_over);
  pool().orders.clear();
  CHECK(step().is_over);
  CHECK(step().left.empty());
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten keeps the stop of a holding that it leaves open") {
  trade("LINEAR", "-5", "129");
  run.stated("x/main", {}, now); // too early to tell
  const auto first = step();
  CHECK((first.cancels.empty() && first.readings.contains("x/main")));
  run.stated("x/main", {{"LINEAR", dec("5")}}, now);
  const auto last = step(flatten_run::attended_patience);
  CHECK((last.cancels.empty() && last.is_over));
  CHECK(last.left.at(0).size == dec("5"));
}

TEST_CASE_FIXTURE(flatten_rig, "a new reading decides on a stop, and not the last comparison") {
  trade("LINEAR", "-5", "129");
  trade("LINEAR", "2", "129", "b");
  pool().outside["LINEAR"] = dec("5");
  CHECK(step().cancels.empty());
  run.stated("x/main", {{"LINEAR", dec("2")}}, now);
  CHECK(step().cancels.size() == 1);
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten leaves to other orders what they may close") {
  pool().orders.push_back({"a", "LINEAR", venues::side::sell, dec("4"), "in doubt"});
  CHECK(step().orders.at(0).amount == dec("1"));
  busy.emplace("p", "LINEAR");
  CHECK(step().orders.empty());
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten sends nothing without a mark price, and gives up sooner if a person waits") {
  prices.clear();
  CHECK(step().orders.empty());
  CHECK(!step().is_over);
  CHECK(step(flatten_run::attended_patience).is_over);
  rule.is_attended = false;
  CHECK(!step().is_over);
  CHECK(step(flatten_run::patience).is_over);
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten that has waited for an order in doubt still tries the market") {
  pool().orders.push_back({"a", "LINEAR", venues::side::sell, dec("5"), "in doubt"});
  CHECK(step().orders.empty());
  CHECK(!step(flatten_run::patience - 100ms).is_over);
  pool().orders.pop_back();
  CHECK(step().orders.size() == 1);
  CHECK(step(flatten_run::attended_patience - 100ms).orders.size() == 1);
  CHECK(step().is_over);
}

TEST_CASE_FIXTURE(flatten_rig, "an outage does not use up the time that a flatten gives the market") {
  run.answered(step().orders.at(0).place, "no connection", true, now);
  CHECK(!step().is_over);
  const auto after_outage = step(20s);
  run.answered(after_outage.orders.at(0).place, "", false, now);
  CHECK(step(1s).orders.size() == 1);
  CHECK(step(flatten_run::attended_patience).is_over);
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten rests while its node is out of touch with the log") {
  held.is_current = false;
  CHECK(step().orders.empty());
  CHECK(!step(flatten_run::patience).is_over);
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten waits until a home that sends ahead of the log has read the halt") {
  held.entry = 8;
  pool().entry_read = 7;
  CHECK(step().orders.empty());
  pool().entry_read = held.entry++;
  CHECK(step().orders.size() == 1);
}

TEST_CASE_FIXTURE(flatten_rig, "a price outside the exchange's band moves to the mark, and never beyond the slippage") {
  rule.slippage = dec("10");
  CHECK(step().orders.at(0).price == dec("117"));
  run.narrow({"p", "LINEAR"});
  CHECK(step().orders.at(0).price == dec("123.5"));
  prices["LINEAR"] = "100";
  CHECK(step().orders.at(0).price == dec("117"));
}

TEST_CASE_FIXTURE(flatten_rig, "a pool is flattened key by key, and only by what its keys do not offset") {
  run = {"pool:p", now};
  trade("LINEAR", "-2", "100", "b");
  const auto order = step().orders.at(0);
  CHECK(order.key == "a");
  CHECK(order.amount == dec("3"));
  trade("LINEAR", "-3", "129");
  CHECK(step().orders.empty());
  CHECK(flatten_warnings("pool:p", held).size() == 2);
}

TEST_CASE("a key that asks for it is flattened when its last lease ends, however it ends") {
  auto rules = book_with_flattening_key();
  accept(rules, command::hold_lease{"maker", "second", 1'000});
  accept(rules, command::release_lease{2});
  CHECK(rules.halts().empty());
  SUBCASE("released") {
    accept(rules, command::release_lease{1});
  }
  SUBCASE("revoked") {
    accept(rules, command::revoke_key{"maker"});
  }
  SUBCASE("its node is lost") {
    rules.lose_node("a", "b");
  }
  SUBCASE("its node restarts") {
    rules.restart();
  }
  rules = read_rules(written(rules)).value();
  CHECK(is_being_flattened(rules, "key:maker"));
  CHECK(rules.halts().contains("key:maker"));
  accept(rules, command::flatten_progress{1, 7, true});
  CHECK(rules.halts().empty());
}

TEST_CASE("an operator's flatten does not become automatic when its node is lost") {
  auto rules = book_with_flattening_key();
  accept(rules, command::flatten{"key:maker", rules.keys().at("maker").flatten_slippage.value(), "by hand"});
  rules.lose_node("a", "b");
  const auto& rule = rules.flattens().at("key:maker");
  CHECK((rule.node == "b" && !rule.is_attended && !rule.is_automatic));
}

TEST_CASE("a flatten goes to the successor of its node, and its halt stays if a person wants it or something is left") {
  auto rules = book_with_flattening_key();
  accept(rules, command::release_lease{1});
  rules.lose_node("a", "b");
  CHECK(rules.flattens().at("key:maker").node == "b");
  CHECK(rules.flattens().at("key:maker").is_automatic);
  CHECK(read_rules(written(rules)).value().flattens().at("key:maker").is_automatic);
  command::flatten_progress end{1, 7, true};
  SUBCASE("halted") {
    accept(rules, command::halt{"key:maker", {halt_mode::reduce_only}});
  }
  SUBCASE("left") {
    end.left.push_back({"p", "BTC", dec("1"), "why"});
  }
  accept(rules, end, "b");
  CHECK(rules.halts().at("key:maker").mode == halt_mode::halted);
  CHECK(is_refused(rules, end));
}

TEST_CASE("a loss limit is reached once until a resume, and never weakens a halt") {
  auto rules = book_with_lease();
  const loss_limit limit{dec("100"), "USD"};
  const command::set_limits set{.scope = "key:maker", .loss = limit};
  CHECK(missing_feature(set, 7));
  accept(rules, set);
  CHECK(rules.is_widened_by(command::set_limits{.scope = "key:maker", .loss = loss_limit{}}));
  CHECK(is_refused(rules, command::loss_reached{"key:maker", {dec("50"), "USD"}, dec("60")}));
  const command::loss_reached reached{"key:maker", limit, dec("101")};
  accept(rules, reached);
  CHECK(rules.halts().at("key:maker").mode == halt_mode::reduce_only);
  CHECK(is_refused(rules, reached));
  accept(rules, command::resume{"key:maker"});
  accept(rules, command::halt{"key:maker"});
  accept(rules, reached);
  CHECK(rules.halts().at("key:maker").mode == halt_mode::halted);
}

TEST_CASE_FIXTURE(flatten_rig, "a key's flatten does not take from another key what may be closed already") {
  trade("LINEAR", "10", "100", "b");
  trade("LINEAR", "-2", "100", "");
  CHECK(step().orders.at(0).amount == dec("3"));
  trade("LINEAR", "-3", "129");
  const auto last = step();
  CHECK((last.orders.empty() && last.cancels.empty()));
  CHECK(last.left.at(0).why.find("cafctl position set") != std::string::npos);
}

TEST_CASE_FIXTURE(flatten_rig, "a key's flatten closes what a liquidation has left it, and no more") {
  trade("LINEAR", "10", "100", "b");
  liquidate("-6", "60");
  CHECK(step().orders.at(0).amount == dec("3"));
  trade("LINEAR", "-3", "129");
  CHECK(step().orders.empty());
}

TEST_CASE_FIXTURE(flatten_rig, "a pool's flatten asks for no more than a liquidation has left") {
  run = {"pool:p", now};
  liquidate("-2", "60");
  CHECK(step().orders.at(0).amount == dec("3"));
}

TEST_CASE_FIXTURE(flatten_rig, "an automatic flatten follows the market once a second, and not for ever") {
  rule.is_attended = false;
  rule.is_automatic = true;
  CHECK(step().orders.at(0).price == dec("129"));
  prices["LINEAR"] = "100";
  CHECK(step().orders.at(0).price == dec("129"));
  CHECK(step(1s).orders.at(0).price == dec("99"));
  prices["LINEAR"] = "200";
  CHECK(step(1s).orders.at(0).price == dec("129"));
  for (int left = flatten_run::follows_max - 2; left > 0; --left) {
    trade("LINEAR", "1", "100");
    prices["LINEAR"] = std::to_string(49 + left);
    step(1s);
  }
  prices["LINEAR"] = "10";
  CHECK(step(1s).orders.at(0).price == dec("49.5"));
}

TEST_CASE_FIXTURE(flatten_rig, "an operator's flatten does not follow the market") {
  change_rules(command::create_key{{.name = "a", .flatten_slippage = rule.slippage}});
  rule.is_attended = false; // as at the successor of its node
  step();
  prices["LINEAR"] = "100";
  CHECK(step(2s).orders.at(0).price == dec("129"));
}

TEST_CASE_FIXTURE(flatten_rig, "a pool's flatten closes nothing for a key or a pool that was liquidated") {
  run = {"pool:p", now};
  liquidate("-5", "60");
  trade("LINEAR", "2", "100", "b");
  const auto order = step().orders.at(0);
  CHECK((order.key == "b" && order.amount == dec("2")));
  trade("LINEAR", "-2", "129", "b");
  held.pools.push_back({"q", "x", "x/main", {{{"LINEAR", ""}, dec("3")}}});
  CHECK(step().orders.empty());
}

TEST_CASE_FIXTURE(flatten_rig, "nothing is flat before the exchange has listed the account's positions") {
  run = {"pool:p", now};
  trade("LINEAR", "-5", "129");
  pool().orders.clear();
  pool().is_read = false;
  CHECK(step().left.at(0).why == "the exchange has not said what the account holds");
  CHECK(view().missing.at(0) == "the positions of x/main, which the exchange has not listed yet");
  pool().is_read = true;
  const auto last = step();
  CHECK((last.is_over && last.left.empty()));
}

TEST_CASE_FIXTURE(flatten_rig, "a pool's flatten closes all that is left when shares are no whole steps") {
  run = {"pool:p", now};
  trade("LINEAR", "5", "100", "b");
  liquidate("-5", "60");
  trade("LINEAR", "1", "100", "c");
  for (const std::string wanted : {"c1", "a2", "b3"}) {
    const auto order = step().orders.at(0);
    CHECK(order.key + order.amount.to_string() == wanted);
    trade("LINEAR", (-order.amount).to_string(), "129", order.key);
  }
  CHECK(step().orders.empty());
}

TEST_CASE_FIXTURE(flatten_rig, "a key that has sold what was liquidated is not flat") {
  liquidate("-5", "60");
  trade("LINEAR", "-5", "100");
  const auto only = step();
  CHECK((only.cancels.empty() && only.left.at(0).size == dec("-5")));
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten keeps the stops of a position that was set to nothing by mistake") {
  change_rules(command::create_key{{.name = "a"}});
  std::array<std::string, 2> scopes{"pool:p", "key:a"};
  SUBCASE("the pool first") {}
  SUBCASE("the key first") {
    std::swap(scopes[0], scopes[1]);
  }
  const auto step_after_setting = [&](const std::string& scope, const char* at_exchange) {
    command::set_position what{scope, "p", "LINEAR"};
    what.was = what.held = dec("5");
    change_rules(what);
    set(std::string{key_in(scope)}, "0");
    run = {scopes[0], now};
    CHECK(step().cancels.empty());
    run.stated("x/main", {{"LINEAR", dec(at_exchange)}}, now);
    return step();
  };
  const auto first = step_after_setting(scopes[0], "5");
  CHECK((first.cancels.empty() && first.left.at(0).size == dec("5")));
  CHECK(step_after_setting(scopes[1], "0").cancels.size() == 1);
}

} // namespace cafnode::risk
