#include "chaos/plan/catalogue.hpp"
#include "chaos/script/check_script.hpp"
#include "chaos/script/read_script.hpp"
#include "tests/support/source_tree.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

using namespace cafnode;
using namespace cafnode::chaos;
using namespace std::chrono_literals;

namespace {

struct outcome {
  std::optional<script> made;
  std::string faults;
};

outcome read(const std::string& text, std::string_view world = "") {
  const conf::source from{"x.yaml", text, conf::source_kind::open};
  conf::fault_sink sink{from};
  outcome out;
  out.made = read_script(from, sink);
  if (out.made)
    check_script(*out.made, layout_of(out.made->stage), world, sink);
  out.faults = conf::format_faults(sink.take());
  return out;
}

std::string with(const std::string& more) {
  return "apiVersion: caf-node/v1\nkind: Chaos\nname: x\n" + more;
}

std::string with_step(const std::string& step) {
  return with("steps:\n  - " + step + "\n");
}

std::string text_of(const std::filesystem::path& file) {
  std::ifstream in{file};
  return {std::istreambuf_iterator<char>{in}, {}};
}

bool says(const outcome& out, std::string_view what) {
  return out.faults.find(what) != std::string::npos;
}

} // namespace

SCENARIO("the shortest script has a steady state, a heal and a bound of its own") {
  const auto out = read(with_step("fault: {type: kill_actor, target: c1/order_gate}"));
  REQUIRE(out.faults.empty());
  const auto& made = *out.made;
  CHECK(made.steps.at(0).faults.at(0).what == fault_order{"kill_actor", "c1/order_gate"});
  CHECK(made.steady.checks.size() == 3);
  CHECK(made.heal_within == 30s);
  CHECK(made.timeout == 10min);
}

SCENARIO("all that is wrong with a script is told at once, each at its place and with what was perhaps meant") {
  const std::filesystem::path folder{test::source_tree() + "/tests/chaos/script/bad"};
  for (const auto& entry : std::filesystem::directory_iterator{folder}) {
    if (entry.path().extension() != ".yaml")
      continue;
    CAPTURE(entry.path().string());
    auto expected = entry.path();
    CHECK(read(text_of(entry.path())).faults == text_of(expected.replace_extension(".expected")));
  }
}

SCENARIO("a target that means nothing is an error, in faults, checks and events") {
  CHECK(says(read(with_step("fault: {type: kill_actor, target: c9/order_gate}")), "nothing here is called"));
  CHECK(says(read(with_step("expect: [{connection: c9, within: 1s}]")), "nothing here is called 'c9'"));
  CHECK(says(read(with_step("expect: [{event: link_closed, of: c9, within: 1s}]")), "nothing here is called 'c9'"));
  CHECK(read(with_step("expect: [{event: link_closed, of: c3, within: 1s}]")).faults.empty());
}

SCENARIO("an empty target does not mean all") {
  for (const auto* step : {"fault: {type: cut_link, target: ''}", "fault: {type: kill_actor, target: ' '}",
                           "expect: [{event: link_closed, of: '', within: 1s}]"})
    CHECK(read(with_step(step)).faults.contains("is empty"));
}

SCENARIO("an expectation that could not fail is an error") {
  const auto refused = [](const std::string& expected) {
    return !read(with_step("expect: [" + expected + "]")).faults.empty();
  };
  CHECK(refused("{count: orders_in_doubt, within: 1s}"));
  CHECK(refused("{count: orders_in_doubt, at_least: 0, within: 1s}"));
  CHECK(refused("{event: link_closed, at_most: 2, within: 1s}"));
  CHECK(refused("{event: link_closed, never_within: 0s}"));
  CHECK(refused("{connection: c1}"));
  CHECK(refused("{event: link_closed, at_least: 0, within: 1s}"));
  CHECK(refused("{event: link_closed, at_least: 1, at_most: 2, throughout: 1s}"));
  CHECK(refused("{event: link_closed, at_most: 1000000000, throughout: 1s}"));
  CHECK(refused("{count: connections_live, at_most: 4, throughout: 1s}"));
  CHECK(refused("{count: connections_live, at_least: 5, never_within: 1s}"));
  CHECK(refused("{metric: process_opn_fds, at_most: 9, within: 1s}"));
  CHECK_FALSE(refused("{event: link_closed, at_most: 2, throughout: 1s}"));
  CHECK_FALSE(refused("{event: link_closed, at_least: 1, within: 1s}"));
  CHECK_FALSE(refused("{count: connections_live, at_least: 4, throughout: 1s}"));
  CHECK_FALSE(refused("{metric: process_open_fds, at_most: 9, within: 1s}"));
}

SCENARIO("a key without a value, and a list without entries, demand nothing and are errors") {
  CHECK(says(read(with_step("{fault: {type: cut_link}, expect: []}")), "expect is an empty list"));
  CHECK(says(read(with_step("{fault: {type: cut_link}, expect: }")), "'expect' has no value"));
  CHECK(says(read(with("steps: []")), "steps is an empty list"));
  CHECK(says(read(with("invariants: []\nsteps: [{wait: 1s}]")), "invariants is an empty list"));
  CHECK(says(read(with("workload: {mix: {place: 1}}\nsteps: [{wait: 1s}]")), "sends no requests"));
}

SCENARIO("what a fault is given has the range that every target takes") {
  const auto said = [](const std::string& fault) { return read(with_step("fault: {" + fault + "}")).faults; };
  const auto refuses = [&said](const std::string& fault, std::string_view why) {
    return said(fault).find(why) != std::string::npos;
  };
  CHECK(refuses("type: flood_actor, target: c1/order_gate, messages: 1000000000", "from 1 to 1000000"));
  CHECK(refuses("type: flood_actor, target: order_gate, messages: 1000000", "for each of 4 actors"));
  CHECK(refuses("type: exchange_close, how: code, code: 999999", "from 1000 to 4999"));
  CHECK(refuses("type: exchange_close, code: 1001", "a code needs a close frame"));
  CHECK(refuses("type: exchange_close, how: gently", "is one of fin, rst, code"));
  CHECK(refuses("type: exchange_refuse_upgrade, status: 200, for: 1s", "from 400 to 599"));
  CHECK(refuses("type: slow_actor, target: c1/order_gate, delay: -5s", "from 1ms to 10m"));
  CHECK(refuses("type: step_clock, by: 0s", "and not 0"));
  CHECK(refuses("type: step_clock, by: 25h", "from -24h to 24h"));
  CHECK(refuses("type: push_config, change: nothing", "is KEY=VALUE"));
  CHECK(refuses("type: push_config, change: restart.intensty=2", "restart.intensity"));
  CHECK(refuses("type: freeze_node, for: 11m", "10m at most"));
  CHECK(said("type: step_clock, by: 24h").empty());
  CHECK(said("type: step_clock, by: -1h").empty());
}

SCENARIO("all that a fault is given unless said is in its range") {
  for (const auto& kind : fault_kinds())
    for (const auto& param : kind.params)
      if (!param.fallback.empty())
        CHECK(why_not(kind, param.name, param.fallback).value_or("") == "");
}

SCENARIO("what can never hold is an error") {
  CHECK(says(read(with_step("expect: [{count: nodes, at_least: 3, at_most: 2, within: 1s}]")), "never holds"));
  CHECK(says(read(with_step("fault: {type: freeze_node}")), "freeze_node needs a time"));
  CHECK(says(read(with("timeout: 5s\nsteps: [{wait: 4s}, {wait: 2s}]")), "may take 6s"));
  CHECK(says(read(with("timeout: 1s\nsteps: [{expect: [{connection: c1, within: 2s}]}]")), "may take 2s"));
  CHECK(says(read(with("timeout: 1s\nworkload: {operations: [{at: 2s}]}\nsteps: [{wait: 1s}]")), "may take 2s"));
  CHECK(says(read(with("steady_state: {within: 1s, hold: 2s}\nsteps: [{wait: 1s}]")), "longer than the script waits"));
  CHECK(says(read(with("random: {for: 1s, every: 2s, faults: [{type: cut_link}]}")), "before the first fault"));
  CHECK(read(with("timeout: 6s\nsteps: [{wait: 4s}, {wait: 2s}]")).faults.empty());
}

SCENARIO("a fault is refused in a world that does not have it") {
  const auto dials = with_step("fault: {type: refuse_dials, for: 1s}");
  CHECK(read(dials, "simulation").faults.empty());
  CHECK(says(read(dials, "processes"), "refuse_dials cannot be done on real processes"));
  CHECK(says(read(with_step("expect: [{metric: caf_node_children, at_most: 9, within: 1s}]"), "simulation"),
             "no metrics"));
}

SCENARIO("a node that nobody would start again is not taken down") {
  const conf::source from{"x", with_step("fault: {type: kill_node}"), conf::source_kind::open};
  conf::fault_sink sink{from};
  const auto made = read_script(from, sink);
  auto there = layout_of(made->stage);
  there.starts_again = false;
  check_script(*made, there, "processes", sink);
  CHECK(sink.take().size() == 1);
}

SCENARIO("an empty script is told where one can be seen") {
  CHECK(says(read(""), "conf/chaos/kill-one-actor.yaml"));
}

SCENARIO("everything in a script has a bound") {
  std::string steps = "steps:\n";
  for (int i = 0; i < 10'000; ++i)
    steps += "  - wait: 1ms\n";
  CHECK(says(read(with(steps)), "10000 steps are more than 1000"));
  CHECK(says(read(with("stage: {connections: 65}\nsteps: [{wait: 1s}]")), "from 1 to 32"));
  CHECK(says(read(with("steps: [{wait: 25h}]")), "from 1ms to 24h"));
  CHECK(says(read(with("workload: {rate: 5000/s}\nsteps: [{wait: 1s}]")), "rate is from 1 to 1000"));
}

SCENARIO("anchors and aliases, by which a text could contain itself, are refused") {
  const auto out = read(with("steps: &all\n  - parallel: *all\n"));
  CHECK(says(out, "anchors are not supported"));
  CHECK(says(out, "aliases are not supported"));
}

SCENARIO("a list of requests may stand in place of drawn ones, to the microsecond") {
  const auto out = read(with("workload:\n  operations:\n    - {at: 2s, connection: 1, do: cancel, order: 3}\n"
                             "    - {at: 1000007us, side: sell, amount: 30, ticks_away: -5}\nsteps: [{wait: 1s}]"));
  REQUIRE(out.faults.empty());
  const auto& asked = out.made->workload.operations;
  REQUIRE(asked.size() == 2);
  CHECK(asked[0].at == 1'000'007us);
  CHECK(asked[0].ticks_away == -5);
  CHECK_FALSE(asked[0].buys);
  CHECK(asked[1].act == user_act::cancel);
  CHECK(asked[1].aims_at == 3);
}

SCENARIO("settings of the exchange are checked as the exchange itself would") {
  CHECK(read(with("stage: {exchange: {cod_delay_max_ms: 500}}\nsteps: [{wait: 1s}]")).made->stage.exchange_settings ==
        R"({"cod_delay_max_ms":500})");
  CHECK(says(read(with("stage: {exchange: {cod_dely_max_ms: 500}}\nsteps: [{wait: 1s}]")), "cod_dely_max_ms"));
}

SCENARIO("faults on proxies need a stage that has them, on real processes") {
  const auto with_proxies = [](const std::string& step) {
    return with("stage: {proxies: 2}\nsteps: [{" + step + "}]");
  };
  for (const std::string target : {"proxy-2", "active", "random", "c1", "all"})
    CHECK(read(with_proxies("fault: {type: stall_proxy, target: " + target + "}")).faults == "");
  CHECK(says(read(with_proxies("fault: {type: kill_proxy, target: proxy-3}")), "nothing here is called 'proxy-3'"));
  CHECK(says(read(with_proxies("wait: 1s"), "simulation"), "proxies on real processes only"));
  CHECK_FALSE(runs_in(*read(with_proxies("wait: 1s")).made, "simulation"));
  CHECK(says(read(with_step("fault: {type: kill_proxy}")), "add 'stage: {proxies: 3}'"));
  CHECK(says(read(with_step("expect: [{event: egress_changed, never_within: 1s}]")), "never comes without proxies"));
  CHECK(says(read(with("stage: {proxies: 1, connections: 7}\nsteps: [{wait: 1s}]")), "write 'proxies: 2' or more"));
}

SCENARIO("every script that is shipped is a good one") {
  std::size_t found = 0;
  for (const auto& entry : std::filesystem::directory_iterator{test::source_tree() + "/conf/chaos"}) {
    CAPTURE(entry.path().string());
    const auto out = read(text_of(entry.path()));
    CHECK(out.faults == "");
    CHECK(out.made->name + ".yaml" == entry.path().filename().string());
    CHECK_FALSE(out.made->description.empty());
    ++found;
  }
  CHECK(found > 0);
}

SCENARIO("a script is read with a byte order mark, and with words, times and counts as people type them") {
  const auto read_as_typed =
      read("\xef\xbb\xbf" +
           with("timeout: 1m30s\nsteps:\n  - fault: {type: Exchange_Reject_Next, count: 1_0, for: 1.5 s}\n"));
  REQUIRE(read_as_typed.faults == "");
  CHECK(read_as_typed.made->timeout == 90s);
  const auto& fault = read_as_typed.made->steps.at(0).faults.at(0).what;
  CHECK(fault.type == "exchange_reject_next");
  CHECK(fault.params.at("count") == "10");
  CHECK(fault.lasts == 1500ms);
}

SCENARIO("an event that cannot come is refused, since forbidding it would always pass") {
  const auto forbid = [](const std::string& event, const std::string& stage = "{nodes: 3, pool: {}}") {
    return read(with("stage: " + stage + "\nsteps: [{expect: [{never_within: 1s, event: " + event + "}]}]"),
                "simulation");
  };
  CHECK(says(forbid("node_down, of: nod-2"), "did you mean 'node-2'?"));
  CHECK(says(forbid("child_ended, of: 'node-2:position_gard'"), "did you mean 'node-2:position_guard'?"));
  CHECK(says(forbid("link_closed, of: quotes-1/order_gate"), "never an event of"));
  CHECK(says(forbid("intensity_exceeded, of: keeper"), "never an event of"));
  CHECK(says(forbid("pool_degraded, of: quotes-1"), "subjects such as 'quotes'"));
  CHECK(says(forbid("replaced", "{nodes: 3}"), "never comes without a pool"));
  CHECK(says(forbid("journal_alarm"), "never comes in the simulation"));
  for (const auto* event :
       {"pool_degraded, of: quotes", "link_closed, of: pools", "child_ended, of: 'node-2:quotes-1'"})
    CHECK(forbid(event).faults == "");
}
