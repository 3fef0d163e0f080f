#include "actors/risk/rule_codec.hpp"
#include "actors/risk/target_run.hpp"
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

  target_step step(base::duration later = 200ms) {
    return run.next(rule, as_read(), marks(), busy, now += later, budget);
  }

  void fail_stop(const char* amount, std::int64_t opened_ms = 0) {
    rule.stop = stop_rest{"stop@a", "p", "a", "LINEAR", venues::side::sell, dec(amount), {}, opened_ms};
    held.rests[rule.number] = dec(amount);
  }

  void fill_rest(const std::string& amount) {
    trade("LINEAR", "-" + amount, "129");
    held.rests[rule.number] += -dec(amount);
  }

  void state(rule_book::by_name<base::numeric> sizes) { held.readings["x/main"] = {std::move(sizes), now}; }

  void change_rules(const command::any& what) {
    auto rules = *held.rules;
    accept(rules, what);
    held.rules = std::make_shared<rule_book>(rules);
  }

  base::time_point now{};
  target_run run{"key:a", now};
  flatten_rule rule{1, dec("1"), "node", true};
  std::set<position_place> busy;
  try_budget budget;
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

TEST_CASE_FIXTURE(flatten_rig,
                  "a flatten does without the instrument list, unless its positions may offset each other") {
  held.tables.clear();
  pool().listed.clear();
  prices["LINEAR"] = "60123.5";
  CHECK(step().orders.empty());
  SUBCASE("it is only long") {
    const auto order = step(1s).orders.at(0);
    CHECK((order.is_reduce_only && order.amount == dec("5") && order.price == dec("59600")));
  }
  SUBCASE("it is short too") {
    trade("SWAP", "-500", "100");
    static_cast<void>(step());
    CHECK(step(1s).orders.empty());
  }
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten keeps the stop of a holding that it leaves open") {
  trade("LINEAR", "-5", "129");
  state({}); // too early to tell
  run = {"key:a", now += 1ms};
  const auto first = step();
  CHECK((first.cancels.empty() && first.readings.contains("x/main")));
  state({{"LINEAR", dec("5")}});
  const auto last = step(target_run::attended_patience);
  CHECK((last.cancels.empty() && last.is_overdue && !last.is_over));
  CHECK(last.left.at(0).size == dec("5"));
}

TEST_CASE_FIXTURE(flatten_rig, "a new reading decides on a stop, and not the last comparison") {
  trade("LINEAR", "-5", "129");
  trade("LINEAR", "2", "129", "b");
  pool().outside["LINEAR"] = dec("5");
  CHECK(step().cancels.empty());
  state({{"LINEAR", dec("2")}});
  CHECK(step().cancels.size() == 1);
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten leaves to other orders what they may close, unless it is alone on its side") {
  pool().orders.push_back({"a", "LINEAR", venues::side::sell, dec("4"), "in doubt"});
  CHECK(step().orders.at(0).amount == dec("5"));
  trade("LINEAR", "1", "100", "b");
  CHECK(step().orders.at(0).amount == dec("1"));
  busy.emplace("p", "LINEAR");
  CHECK(step().orders.empty());
}

TEST_CASE_FIXTURE(flatten_rig,
                  "a flatten sends nothing without a mark price, and is overdue sooner if a person waits") {
  prices.clear();
  CHECK(step().orders.empty());
  CHECK(!step().is_overdue);
  CHECK(step(target_run::attended_patience).is_overdue);
  rule.is_attended = false;
  CHECK(!step().is_overdue);
  CHECK(step(target_run::patience).is_overdue);
}

TEST_CASE_FIXTURE(flatten_rig, "an overdue flatten goes on, with a pause that has a bound") {
  std::size_t sent = 0;
  for (const auto end = now + 1h; now < end;)
    for (const auto& order : step(100ms).orders) {
      ++sent;
      run.answered(order.place, "overloaded", false, now);
    }
  CHECK(sent > 1h / target_run::pause_max - 10);
  CHECK(sent < 1h / target_run::pause_max + 10);
  CHECK((step().is_overdue && !step().is_over));
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten that has waited for an order in doubt still tries the market") {
  trade("LINEAR", "1", "100", "b");
  pool().orders.push_back({"a", "LINEAR", venues::side::sell, dec("5"), "in doubt"});
  CHECK(step().orders.empty());
  CHECK(!step(target_run::patience - 100ms).is_overdue);
  pool().orders.pop_back();
  CHECK(step().orders.size() == 1);
  CHECK(step(target_run::attended_patience - 100ms).orders.size() == 1);
  CHECK(step().is_overdue);
}

TEST_CASE_FIXTURE(flatten_rig, "an outage does not use up the time that a flatten gives the market") {
  run.answered(step().orders.at(0).place, "no connection", true, now);
  CHECK(!step().is_overdue);
  const auto after_outage = step(20s);
  run.answered(after_outage.orders.at(0).place, "", false, now);
  CHECK(step(1s).orders.size() == 1);
  CHECK(step(target_run::attended_patience).is_overdue);
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten rests while its node is out of touch with the log") {
  held.is_current = false;
  CHECK(step().orders.empty());
  CHECK(!step(target_run::patience).is_overdue);
}

TEST_CASE_FIXTURE(flatten_rig, "a flatten waits until a home that sends ahead of the log has read the halt") {
  trade("LINEAR", "1", "100", "b");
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

TEST_CASE("a flatten at the end of a lease keeps the reason of an operator's halt") {
  auto rules = book_with_flattening_key();
  accept(rules, command::halt{"key:maker", {halt_mode::reduce_only, false, "audit"}});
  accept(rules, command::release_lease{1});
  CHECK(rules.halts().at("key:maker").reason == "audit; then its lease has ended");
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

TEST_CASE_FIXTURE(flatten_rig, "an automatic flatten follows the market once a second, however far it goes") {
  rule.is_attended = false;
  rule.is_automatic = true;
  CHECK(step().orders.at(0).price == dec("129"));
  prices["LINEAR"] = "100";
  CHECK(step().orders.at(0).price == dec("129"));
  CHECK(step(1s).orders.at(0).price == dec("99"));
  prices["LINEAR"] = "200";
  CHECK(step(1s).orders.at(0).price == dec("129"));
  for (int left = 100; left > 0; --left) {
    trade("LINEAR", "1", "100");
    prices["LINEAR"] = std::to_string(49 + left);
    step(1s);
  }
  prices["LINEAR"] = "10";
  CHECK(step(1s).orders.at(0).price == dec("9.5"));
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
  CHECK_FALSE(step().is_over);
  state({});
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
    run = {scopes[0], now += 1ms};
    CHECK(step().cancels.empty());
    state({{"LINEAR", dec(at_exchange)}});
    return step();
  };
  const auto first = step_after_setting(scopes[0], "5");
  CHECK((first.cancels.empty() && first.left.at(0).size == dec("5")));
  CHECK(step_after_setting(scopes[1], "0").cancels.size() == 1);
}

TEST_CASE_FIXTURE(flatten_rig, "only the exchange's word makes all flat, and what it holds outside is named") {
  run = {"all", now};
  trade("LINEAR", "-5", "129");
  pool().orders.clear();
  CHECK(step().readings.contains("x/main"));
  state({{"LINEAR", dec("5")}}); // it lags behind the fill
  const auto lagging = step();
  CHECK((lagging.orders.empty() && !lagging.is_over));
  pool().outside["LINEAR"] = dec("5");
  const auto last = step();
  CHECK((last.orders.empty() && last.is_over && last.left.at(0).size == dec("5")));
  rule.closes_account = true;
  CHECK_FALSE(step().is_over);
}

TEST_CASE_FIXTURE(flatten_rig,
                  "the smaller of two opposite keys is closed by a plain order, once the exchange agrees") {
  trade("LINEAR", "-8", "100", "b");
  CHECK(step().orders.empty());
  state({{"LINEAR", dec("-8")}}); // somebody has closed it by hand
  CHECK(step().orders.empty());
  state({{"LINEAR", dec("-3")}});
  const auto order = step().orders.at(0);
  CHECK((order.amount == dec("5") && !order.is_reduce_only));
}

TEST_CASE_FIXTURE(flatten_rig, "no order trades against what the account holds outside its pools") {
  pool().outside["LINEAR"] = dec("-8");
  state({{"LINEAR", dec("-3")}});
  const auto only = step();
  CHECK((only.orders.empty() && only.is_overdue));
}

TEST_CASE_FIXTURE(flatten_rig, "spot and its hedge are closed in slices, and neither alone") {
  trade("LINEAR", "45", "100");
  trade("SPOT", "-50", "100");
  CHECK(step().orders.empty()); // the spot pair has no price
  prices["SPOT"] = "130";
  const auto first = step().orders;
  REQUIRE(first.size() == 2);
  CHECK((first[0].amount == dec("10") && first[1].amount == dec("10") && !first[1].is_reduce_only));
  trade("LINEAR", "-10", "129");
  const auto second = step().orders;
  REQUIRE(second.size() == 1);
  CHECK((second[0].place.second == "SPOT" && second[0].amount == dec("20")));
}

TEST_CASE_FIXTURE(flatten_rig, "the account's own bid is cancelled once a closing order has failed") {
  pool().orders.push_back(
      {.key = "b", .instrument = "LINEAR", .amount = dec("1"), .name = "near", .price = dec("129.5")});
  pool().orders.push_back({.key = "b", .instrument = "LINEAR", .amount = dec("1"), .name = "far", .price = dec("120")});
  const auto first = step();
  CHECK(first.cancels.empty());
  run.answered(first.orders.at(0).place, "it would trade with its own account", false, now);
  CHECK(step().cancels == decltype(first.cancels){{"p", "near"}});
}

TEST_CASE_FIXTURE(flatten_rig, "only the fills of its own orders use the rest of a stop up") {
  pool().orders.clear();
  fail_stop("3");
  CHECK(step().orders.at(0).amount == dec("3"));
  fill_rest("1");
  CHECK(step().orders.at(0).amount == dec("2"));
  trade("LINEAR", "10", "129");
  CHECK(step().orders.at(0).amount == dec("2"));
  trade("LINEAR", "-3", "129");
  run = {"key:a", now}; // as after a restart
  CHECK(step().orders.at(0).amount == dec("2"));
  fill_rest("2");
  CHECK(step().is_over);
}

TEST_CASE_FIXTURE(flatten_rig, "the rest of a stop ends with its position, and leaves a later one alone") {
  pool().orders.clear();
  fail_stop("3", now_ms);
  trade("LINEAR", "-4", "129");
  CHECK(step().orders.at(0).amount == dec("1"));
  trade("LINEAR", "-1", "129");
  now_ms += 1;
  trade("LINEAR", "2", "129");
  CHECK(step().is_over);
}

TEST_CASE_FIXTURE(flatten_rig, "the fills of a stop's rest end the other exit of its pair") {
  pool().orders = {{"a", "LINEAR", venues::side::sell, dec("2"), "profit@a"}};
  fail_stop("2");
  rule.stop->partner = "profit@a";
  CHECK(step().cancels.empty());
  fill_rest("2");
  const auto filled = step();
  CHECK((filled.cancels.at(0).second == "profit@a" && !filled.is_over));
}

TEST_CASE_FIXTURE(flatten_rig, "tries that cannot trade share one budget, and a price that comes is met at once") {
  trade("SWAP", "500", "100");
  prices["SWAP"] = "130";
  auto best = dec("100");
  budget.best = [&best](const auto&, const auto&, auto) { return best; };
  std::map<std::string, int> tries;
  for (const auto end = now + 20s; now < end;)
    for (const auto& order : step(100ms).orders) {
      ++tries[order.place.second];
      run.answered(order.place, "", false, now);
    }
  CHECK(tries == decltype(tries){{"LINEAR", 5}, {"SWAP", 5}});
  best = dec("130");
  CHECK(step(target_run::pause_max).orders.size() == 2);
}

TEST_CASE_FIXTURE(flatten_rig, "targets that share the budget each get their turn") {
  budget.best = [](const auto&, const auto&, auto) { return dec("100"); };
  std::vector<target_run> runs(3, run);
  std::vector<int> tries(3);
  for (const auto end = now + 60s; now < end; now += 100ms)
    for (std::size_t place = 0; place < runs.size(); ++place)
      tries[place] += static_cast<int>(runs[place].next(rule, as_read(), marks(), busy, now, budget).orders.size());
  CHECK(tries == std::vector{10, 10, 10});
}

TEST_CASE_FIXTURE(flatten_rig, "a node without a master closes only a confirmed position that nobody shares") {
  held.is_current = false;
  pool().alone = lone_view{.has_turn = true};
  CHECK(step().orders.empty());
  state({{"LINEAR", dec("5")}});
  SUBCASE("it is alone") {
    CHECK(step().orders.at(0).amount == dec("5"));
    return;
  }
  SUBCASE("the account holds more") {
    state({{"LINEAR", dec("7")}});
  }
  SUBCASE("another key holds that side") {
    trade("LINEAR", "2", "100", "b");
    state({{"LINEAR", dec("7")}});
  }
  SUBCASE("the others trade on") {
    pool().alone->others_traded_ms = 1;
  }
  CHECK(step().orders.empty());
}

TEST_CASE_FIXTURE(flatten_rig, "the rest of a stop waits for its order in doubt") {
  fail_stop("2");
  pool().orders = {
      {.key = "a", .instrument = "LINEAR", .side = venues::side::sell, .amount = dec("2"), .is_closing = true}};
  CHECK((step().orders.empty() && !step().is_over));
  pool().orders.clear();
  CHECK(step().orders.at(0).amount == dec("2"));
}

TEST_CASE_FIXTURE(flatten_rig, "beside another key, a flatten first ends a stop that may have fired") {
  pool().orders.at(0).trigger = venues::trigger{dec("140")};
  CHECK(step().orders.at(0).amount == dec("5"));
  trade("LINEAR", "5", "100", "b");
  const auto crowded = step();
  CHECK((crowded.orders.empty() && crowded.cancels.at(0).second == "stop@a"));
  pool().orders.clear();
  CHECK(step().orders.at(0).amount == dec("5"));
}

TEST_CASE("an overdue flatten raises its alert once, and stands until a resume") {
  auto rules = book_with_flattening_key();
  accept(rules, command::flatten{"key:maker", dec("1")});
  const command::flatten_progress overdue{1, 7, false, {{"p", "BTC", dec("1"), "why"}}, true};
  CHECK(accept(rules, overdue).news.at(0).kind == happened::flatten_failed);
  CHECK(accept(rules, overdue).news.empty());
  CHECK(is_being_flattened(read_rules(written(rules)).value(), "key:maker"));
  accept(rules, command::resume{"key:maker"});
  CHECK(rules.standing_targets().empty());
}

TEST_CASE("the rest of a stop is taken up once, and outlives its node until a resume") {
  auto rules = book_with_flattening_key();
  const command::close_for_stop close{{"s@maker", "p", "maker", "BTC", venues::side::sell, dec("3")}, dec("1")};
  accept(rules, read_command(written(command::any{close})).value());
  rules = read_rules(written(rules)).value();
  rules.lose_node("a", "b");
  CHECK(rules.standing_targets().at(0).second->node == "b");
  accept(rules, command::resume{"key:maker"});
  CHECK(rules.standing_targets().empty());
  CHECK(is_refused(rules, close));
}

TEST_CASE("the stops that the rules remember have a bound, and no standing one is forgotten") {
  rule_book rules;
  const auto close = [](std::size_t number) {
    return command::close_for_stop{{std::to_string(number), "p"}, dec("1")};
  };
  for (std::size_t number = 0; number < rule_book::stop_targets_max; ++number)
    accept(rules, close(number));
  CHECK(is_refused(rules, close(rule_book::stop_targets_max)));
  accept(rules, command::flatten_progress{1, 7, true});
  accept(rules, close(rule_book::stop_targets_max));
  CHECK(rules.stop_targets().size() == rule_book::stop_targets_max);
}

TEST_CASE_FIXTURE(flatten_rig, "the rest of a stop is closed only once the stop's own order is settled") {
  fail_stop("2");
  pool().orders = {{"a", "LINEAR", venues::side::sell, dec("2"), "stop@a"}};
  const auto first = step();
  CHECK((first.orders.empty() && first.cancels.size() == 1));
  pool().orders.at(0).is_wanted = false;
  CHECK(step().orders.empty());
  fill_rest("1");
  pool().orders.clear();
  CHECK(step().orders.at(0).amount == dec("1"));
}

TEST_CASE("an option's closing order reaches the first tick beyond the mark price, and no further than it must") {
  venues::instrument_rules option;
  option.kind = "option";
  option.tick = dec("0.0001");
  option.steps = {{dec("0.005"), dec("0.0005")}};
  const auto limit = [&option](std::string_view mark, std::string_view percent, venues::side side) {
    return worst_price(option, dec(mark), dec(percent), side).to_string();
  };
  CHECK(limit("0.01287", "1", venues::side::sell) == "0.0125");
  CHECK(limit("0.01287", "1", venues::side::buy) == "0.013");
  CHECK(limit("0.013", "1", venues::side::sell) == "0.0125");
  CHECK(limit("0.013", "1", venues::side::buy) == "0.0135");
  CHECK(limit("0.005", "1", venues::side::sell) == "0.0049");
  CHECK(limit("0.005", "1", venues::side::buy) == "0.0055");
  CHECK(limit("0.00004", "1", venues::side::sell) == "0.0001");
  CHECK(limit("0.01287", "10", venues::side::sell) == "0.012");
  CHECK(limit("0.01287", "10", venues::side::buy) == "0.014");
}

TEST_CASE("an option's bound is that of the flatten, else that of its pool, else 10 percent") {
  venues::instrument_rules option;
  option.kind = "option";
  flatten_rule rule;
  rule.slippage = dec("1");
  scope_limits of_pool;
  CHECK(slippage_of(rule, option, &of_pool) == dec("10"));
  of_pool.option_slippage = dec("4");
  CHECK(slippage_of(rule, option, &of_pool) == dec("4"));
  rule.option_slippage = dec("2");
  CHECK(slippage_of(rule, option, &of_pool) == dec("2"));
  CHECK(slippage_of(rule, venues::instrument_rules{}, &of_pool) == dec("1"));
}

} // namespace cafnode::risk
