#include "control/rollout/json.hpp"
#include "control/rollout/rules.hpp"
#include "runtime/consensus/log/value_table.hpp"

#include <doctest/doctest.h>

#include <algorithm>

using namespace cafnode;
using namespace cafnode::control::rollout;
using namespace std::chrono_literals;

namespace {

/// Version 1 is stable, and version 2 has just been written.
struct rollout_fixture {
  rollout_fixture() {
    state = with_version({}, {.text = {"old", 1}, .progress = progress::stable});
    state = with_version(state, {.text = {"new", 1}, .healthy_within_ms = 1'000, .gates_pools = true});
  }

  bool step(base::duration in_stage = {}, std::string pool_trouble = {}) {
    const auto next = advance(state, {members, in_stage, std::move(pool_trouble)});
    state = next.value_or(state);
    return next.has_value();
  }

  member& node(std::string_view name) { return *std::ranges::find(members, name, &member::name); }

  void finish(std::string_view name) { node(name).report = node_report{.life_id = 7, .running = 2}; }

  void finish_all() {
    for (std::size_t left = members.size(); left > 0; --left) {
      REQUIRE(step());
      finish(state.released.back().name);
    }
  }

  void check_undone(std::string_view why) const {
    REQUIRE(state.versions.size() == 3);
    CHECK(state.versions[1].progress == progress::undone);
    CHECK(state.versions[1].failure.find(why) != std::string::npos);
    for (const auto& each : members)
      CHECK(target_of(state, each.name)->text.hash == "old");
  }

  cluster_state state;
  std::vector<member> members{{.name = "a", .life_id = 7, .role = consensus::node_role::master},
                              {.name = "b", .life_id = 7, .role = consensus::node_role::hedge},
                              {.name = "c", .life_id = 7}};
};

} // namespace

TEST_CASE_FIXTURE(rollout_fixture, "one node at a time takes a version, the master last") {
  for (const auto* name : {"c", "b", "a"}) {
    CHECK(target_of(state, name)->number == 1);
    CHECK(standing_of(node(name), state) == "pending");
    REQUIRE(step());
    CHECK(target_of(state, name)->number == 2);
    CHECK(standing_of(node(name), state) == "applying");
    CHECK_FALSE(step());
    finish(name);
  }
  REQUIRE(step());
  CHECK(state.versions.back().progress == progress::stable);
  CHECK_FALSE(step());
}

TEST_CASE_FIXTURE(rollout_fixture, "a node that fails takes all nodes back, as a new version") {
  step();
  finish("c");
  step();
  node("b").report = node_report{.life_id = 7, .running = 1, .failed = 2, .reason = "no login"};
  REQUIRE(step());
  check_undone("b: no login");
}

TEST_CASE_FIXTURE(rollout_fixture, "a node that ends after it took the version may have ended of it") {
  step();
  finish("c");
  step();
  SUBCASE("it stays away") {
    node("c").is_gone = true;
  }
  SUBCASE("it is back already") {
    node("c").life_id = 8;
  }
  REQUIRE(step());
  check_undone("c was lost");
}

TEST_CASE_FIXTURE(rollout_fixture, "a stage has a deadline") {
  step();
  CHECK_FALSE(step(stage_margin));
  REQUIRE(step(stage_margin + 1s));
  check_undone("c did not finish");
}

TEST_CASE_FIXTURE(rollout_fixture, "nodes that are away are skipped, and then owe the version") {
  node("c").is_heard = false;
  node("b").is_heard = false;
  step();
  CHECK(state.released.back().name == "a");
  finish("a");
  step();
  CHECK_FALSE(is_rolling(state));
  CHECK(target_of(state, "c")->number == 2);
}

TEST_CASE_FIXTURE(rollout_fixture, "pools that were healthy must be so again") {
  finish_all();
  CHECK_FALSE(step(1s, "quotes-2 is not live"));
  REQUIRE(step(2s, "quotes-2 is not live"));
  check_undone("quotes-2");
}

TEST_CASE_FIXTURE(rollout_fixture, "pools that were down before do not stand in the way of a repair") {
  state.versions.back().gates_pools = false;
  finish_all();
  REQUIRE(step({}, "quotes-2 is not live"));
  CHECK(state.versions.back().progress == progress::committed);
}

TEST_CASE("the longest history fits one value of the log") {
  const std::string endless(5'000, 'x');
  cluster_state state;
  for (std::size_t each = 0; each < 2 * history_max; ++each)
    state = with_version(state, {.request = UINT64_MAX,
                                 .time_ms = INT64_MAX,
                                 .who = endless,
                                 .why = endless,
                                 .text = {std::string(64, 'f'), 16},
                                 .failure = shortened(endless, failure_max)});
  state.released.assign(100, {std::string(32, 'n'), UINT64_MAX});
  CHECK(state.versions.size() == history_max);
  CHECK(state.versions.back().number == 2 * history_max);
  CHECK(encode(state).size() <= consensus::value_table::value_bytes_max);
  CHECK(shortened("\u00e4\u00e4\u00e4\u00e4", 6) == "\u00e4...");
}

TEST_CASE("a plan of many connections is cut to fit, and keeps its counts") {
  std::string plan = R"({"changes":true,"counts":{"stop":1000},"children_left_out":0,"children":[)";
  for (int each = 0; each < 1'000; ++each)
    plan += R"({"effect":"stop","path":"tokyo/deribit/a-long-name-of-a-connection","orders_open":0},)";
  const auto summary = summarize_plan(plan + R"({"effect":"stop","path":"last","orders_open":2}]})");
  CHECK(summary.changes);
  CHECK(summary.json.size() < consensus::value_table::value_bytes_max);
  CHECK(summary.json.find(R"("stop":1000)") != std::string::npos);
  CHECK(summary.obstacle.starts_with("last would lose"));
}
