#include "actors/risk/past_alerts.hpp"
#include "actors/risk/rule_codec.hpp"
#include "tests/actors/risk/holdings_rig.hpp"

namespace cafnode::risk {

namespace {

/// Its state wants to close for three reasons, and would for a fourth at the end of a lease.
struct past_rig {
  past_rig() {
    accept(rules, command::create_key{{.name = "leased", .flatten_slippage = dec("1")}});
    accept(rules, command::create_key{{.name = "maker"}});
    accept(rules, command::hold_lease{"leased", "session", 1'000});
    accept(rules, command::flatten{"key:maker", dec("1")});
    accept(rules, command::flatten{"pool:p", dec("1")});
    accept(rules, command::close_for_stop{{"first", "q", "maker", "LINEAR", venues::side::sell, dec("2")}, dec("1")});
  }

  rule_book rules;
};

} // namespace

TEST_CASE_FIXTURE(past_rig, "a state from the past wants nothing, also after a restart and the resume of all") {
  auto halt = halt_for_past("restored", 7, 1);
  SUBCASE("with its halt") {
    accept(rules, halt);
    CHECK(rules.halts().at("all").keeps_orders);
    CHECK(past_alerts(rules).size() == 5);
  }
  SUBCASE("without its halt") {
    halt.is_waived = true;
    accept(rules, read_command(written(halt)).value_or(command::any{}));
    CHECK_FALSE(rules.halts().contains("all"));
  }
  rules = read_rules(written(rules)).value_or(rule_book{});
  rules.restart();
  accept(rules, command::resume{"all"});
  CHECK(rules.standing_targets().empty());
  CHECK(past_alerts(rules).size() == 4);
}

TEST_CASE_FIXTURE(past_rig, "a person confirms a suspended flatten by a new one, and withdraws it by a resume") {
  accept(rules, halt_for_past("restored", 7, 1));
  accept(rules, command::flatten{"pool:p", dec("1")});
  accept(rules, command::flatten{"all", dec("1")});
  accept(rules, halt_for_past("restored", 7, 1));
  CHECK(rules.standing_targets().size() == 2);
  accept(rules, command::resume{"key:maker"});
  accept(rules, command::resume{"key:leased"});
  CHECK(suspended_targets(rules).empty());
  accept(rules, halt_for_past("restored again", 8, 2));
  CHECK(rules.standing_targets().empty());
}

TEST_CASE_FIXTURE(past_rig, "no automatic target begins until the state is confirmed, whatever halts follow") {
  const loss_limit limit{dec("5"), "USD", dec("1")};
  accept(rules, command::set_limits{.scope = "pool:q", .loss = limit});
  accept(rules, halt_for_past("restored", 7, 1));
  accept(rules, command::halt{"all", {halt_mode::reduce_only}});
  accept(rules, command::loss_reached{"pool:q", limit, dec("6")});
  accept(rules, command::close_for_stop{{"second", "q", "maker", "LINEAR", venues::side::sell, dec("2")}, dec("1")});
  CHECK(rules.standing_targets().empty());
  accept(rules, command::resume{"all"});
  accept(rules, command::close_for_stop{{"third", "q", "maker", "LINEAR", venues::side::sell, dec("2")}, dec("1")});
  CHECK(rules.standing_targets().size() == 1);
}

TEST_CASE_FIXTURE(past_rig, "a loss limit leaves a flatten that a person has given since the restore") {
  const loss_limit limit{dec("5"), "USD", dec("1")};
  accept(rules, command::set_limits{.scope = "pool:q", .loss = limit});
  accept(rules, halt_for_past("restored", 7, 1));
  accept(rules, command::flatten{"pool:q", dec("1")});
  accept(rules, command::loss_reached{"pool:q", limit, dec("6")});
  CHECK(rules.standing_targets().size() == 1);
}

} // namespace cafnode::risk
