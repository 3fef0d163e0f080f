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

  flatten_step step(base::duration later = 200ms) { return run.next(rule, held, marks(), busy, now += later); }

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
  pool().beside["LINEAR"] = dec("5");
  const auto only = step();
  CHECK((only.cancels.empty() && only.is_over));
  CHECK(only.left.at(0).size == dec("5"));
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

TEST_CASE("a flatten goes to the successor of its node, and its halt stays if a person wants it or something is left") {
  auto rules = book_with_flattening_key();
  accept(rules, command::release_lease{1});
  rules.lose_node("a", "b");
  CHECK(rules.flattens().at("key:maker").node == "b");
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
  SUBCASE("by an order without a key") {
    trade("LINEAR", "-2", "100", "");
  }
  SUBCASE("by a liquidation") {
    liquidate("-6", "60");
  }
  CHECK(step().orders.at(0).amount == dec("3"));
  trade("LINEAR", "-3", "129");
  const auto last = step();
  CHECK((last.orders.empty() && last.cancels.empty()));
  CHECK(last.left.at(0).why.find("cafctl position set") != std::string::npos);
}

TEST_CASE_FIXTURE(flatten_rig, "a pool's flatten asks for no more than a liquidation has left") {
  run = {"pool:p", now};
  liquidate("-2", "60");
  CHECK(step().orders.at(0).amount == dec("3"));
}

} // namespace cafnode::risk
