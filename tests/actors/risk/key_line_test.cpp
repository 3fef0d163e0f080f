#include "actors/risk/holder_fence.hpp"
#include "actors/risk/key_planner.hpp"
#include "tests/actors/risk/risk_samples.hpp"

namespace cafnode::risk {

namespace {

/// The exclusive key "sole", with a copy of its program at each of the nodes "a" and "b". That at "a" holds it.
struct two_hosts {
  rule_book rules;
  key_planner planner;
  base::time_point now{};
  std::vector<std::string> unaware_nodes;
  bool is_quiet = true;
  std::map<std::string, host_standing> standings;

  two_hosts() {
    accept(rules,
           command::create_key{
               {.name = "sole", .secret = base::secret{"hush"}, .flatten_slippage = dec("1"), .is_exclusive = true}});
    start("a");
    pass(0s);
    start("b");
  }

  void start(const std::string& node) {
    accept(rules, command::offer_program{"sole", node, "v1"}, node);
    accept(rules, command::hold_lease{"sole", "s~" + node, 1'000}, node);
  }

  void crash(const std::string& node, std::int64_t at_ms = 0) {
    accept(rules, command::end_program{"sole", node, {"exit code 1", at_ms}, false, false, 2, 60'000}, node);
  }

  void pass(base::duration time) {
    const key_surroundings around{
        .is_quiet = [this](const std::string&) { return is_quiet; },
        .unaware_nodes = unaware_nodes,
        .standing_of = [this](const std::string&, const std::string& node) { return standings[node]; }};
    for (const auto& decided : planner.decide(rules, around, now += time))
      accept(rules, decided);
  }

  [[nodiscard]] const key_line& line() const { return rules.lines().at("sole"); }

  [[nodiscard]] std::string holder() const {
    return line().holder == 0 ? "" : std::string{line().host_of(rules.leases().at(line().lease).session)};
  }
};

} // namespace

TEST_CASE_FIXTURE(two_hosts, "a successor waits until no request of the last holder is under way, but not for ever") {
  const auto first = line().holder;
  is_quiet = false;
  crash("a");
  CHECK(is_fenced(rules, first));
  pass(0s);
  pass(key_planner::quiet_wait_max - 1ms);
  CHECK(holder() == "");
  pass(1ms);
  CHECK(holder() == "b");
  CHECK((line().holder > first && !is_fenced(rules, line().holder)));
}

TEST_CASE_FIXTURE(two_hosts, "a clean exit passes the lease that the orders rest on, under a new holder") {
  const auto before = line();
  accept(rules, command::leave_key{"sole", "s~a", true});
  CHECK(is_refused(rules, command::save_value{"sole", {.lease = before.holder}}));
  pass(0s);
  CHECK(holder() == "b");
  CHECK((line().lease == before.lease && is_fenced(rules, before.holder)));
  CHECK(is_refused(rules, command::pass_key{"sole", "s~b", before.last_holder}));
}

TEST_CASE_FIXTURE(two_hosts, "a holder is recalled for the home after a wait, and for a drain at once") {
  standings["b"].is_home = true;
  pass(0s);
  pass(key_planner::recall_after - 1ms);
  CHECK(line().why_recalled == "");
  SUBCASE("the home") {
    pass(1ms);
    CHECK(line().why_recalled == "b has the home of its pool");
  }
  SUBCASE("a drain") {
    standings["a"].is_leaving = true;
    pass(0s);
    CHECK(line().why_recalled == "its node is drained");
  }
}

TEST_CASE_FIXTURE(two_hosts, "one budget counts the failures of all hosts within its period") {
  for (const std::int64_t at_ms : {0, 59'000, 61'000, 62'000}) {
    CHECK(rules.halts().empty());
    const auto node = holder();
    crash(node, at_ms);
    pass(0s);
    start(node);
  }
  CHECK(rules.halts().at("key:sole").reason.contains("3 times"));
  CHECK_FALSE(rules.flattens().at("key:sole").lifts_halt);
}

TEST_CASE_FIXTURE(two_hosts, "a lifted halt of another cause does not refill the budget") {
  crash("a");
  accept(rules, command::halt{"key:sole", {}});
  accept(rules, command::resume{"key:sole"});
  CHECK(line().failures_ms.size() == 1);
}

TEST_CASE_FIXTURE(two_hosts, "a home whose copy keeps failing waits longer for each turn") {
  standings["a"].is_home = true;
  crash("a");
  start("a");
  pass(0s);
  REQUIRE(holder() == "a");
  crash("a", 100'000);
  start("a");
  pass(0s);
  CHECK(holder() == "b");
  pass(0s);
  pass(8 * key_planner::recall_after - 1ms);
  CHECK(line().why_recalled == "");
  pass(1ms);
  CHECK(line().why_recalled != "");
}

TEST_CASE_FIXTURE(two_hosts, "the holders after a state from the past have higher numbers than any before it") {
  const auto before = rules.last_lease();
  accept(rules, command::halt{"all", {.at_ms = 1'800'000'000'000, .past_mark = 1}});
  CHECK(rules.last_lease() > before + 1'000'000'000);
}

TEST_CASE_FIXTURE(two_hosts, "a spare that keeps crashing halts no holder that works") {
  for (int crashes = 0; crashes < 5; ++crashes) {
    crash("b");
    start("b");
  }
  CHECK((rules.halts().empty() && holder() == "a"));
}

TEST_CASE_FIXTURE(two_hosts, "orders pass only when every node has read their holder's end") {
  const auto lease = line().lease;
  unaware_nodes = {"c"};
  accept(rules, command::leave_key{"sole", "s~a", true}, "a");
  pass(0s);
  pass(key_planner::lost_after - 1ms);
  CHECK(holder() == "");
  SUBCASE("it answers") {
    unaware_nodes.clear();
    pass(0s);
    CHECK(line().lease == lease);
  }
  SUBCASE("it stays away") {
    pass(1ms);
    pass(0s);
    CHECK_FALSE(rules.leases().contains(lease));
  }
  CHECK(holder() == "b");
}

} // namespace cafnode::risk
