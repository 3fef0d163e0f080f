#include "chaos/report/journal.hpp"
#include "chaos/report/recovery_table.hpp"
#include "chaos/script/play.hpp"
#include "chaos/script/read_script.hpp"
#include "tests/chaos/script/toy_stage.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>

using namespace cafnode;
using namespace cafnode::chaos;

namespace {

constexpr std::int64_t ms = 1'000;
constexpr std::int64_t second = 1'000 * ms;

script made_of(const std::string& more) {
  const conf::source from{"x", "apiVersion: caf-node/v1\nkind: Chaos\nname: x\n" + more, conf::source_kind::open};
  conf::fault_sink sink{from};
  auto made = read_script(from, sink);
  const auto faults = sink.take();
  REQUIRE_MESSAGE(faults.empty(), conf::format_faults(faults));
  return *made;
}

run_record play_on(toy_stage& on, const std::string& more, const play_options& options = {}) {
  run_record record;
  play(made_of(more), on, record, options);
  return record;
}

const recorded_check& check_of(const run_record& run, std::string_view step, std::string_view id) {
  const auto found =
      std::ranges::find_if(run.checks, [&](const recorded_check& one) { return one.step == step && one.id == id; });
  REQUIRE(found != run.checks.end());
  return *found;
}

/// Two connections of two actors each. A killed actor is back after 70 ms.
void grow_tree(toy_stage& on) {
  on.seen.actors.clear();
  for (const std::string path : {"", "/deribit", "/deribit/c0", "/deribit/c0/novelty", "/deribit/c0/order_gate",
                                 "/deribit/c1", "/deribit/c1/novelty", "/deribit/c1/order_gate"})
    on.seen.actors.push_back({"tokyo" + path, "running", false, 0, 5});
  on.on_fault = [&on](const fault_order& order) {
    const auto slash = order.target.rfind('/');
    const auto in_state = [&](const char* state) -> observe::field_list {
      return {observe::kv("supervisor", order.target.substr(0, slash)),
              observe::kv("child", order.target.substr(slash + 1)), observe::kv("state", state)};
    };
    on.happen(ms, "child_ended", order.target, in_state("waiting"));
    on.happen(70 * ms, "child_started", order.target, in_state("running"));
  };
}

const std::string kill_c1 = "steps:\n  - fault: {type: kill_actor, target: c1/order_gate}\n    expect: ";

} // namespace

SCENARIO("a connection that was lost and is back in time passes, and the time counts from when the fault held") {
  toy_stage on;
  on.on_fault = [&](const fault_order&) { on.lose("c1", 10 * ms, 700 * ms); };
  const auto run = play_on(on, kill_c1 + "[{id: back, connection: c1, within: 2s}]");
  CHECK(run.verdict == run_verdict::passed);
  const auto& back = check_of(run, "step-1", "back");
  CHECK(back.result == finding::passed);
  CHECK(back.at_us - back.from_us == 710 * ms);
}

SCENARIO("a connection that comes back too late fails, and so does the run") {
  toy_stage on;
  on.on_fault = [&](const fault_order&) { on.lose("c1", 10 * ms, 2 * second); };
  const auto run = play_on(on, kill_c1 + "[{id: back, connection: c1, within: 2s}]");
  CHECK(run.verdict == run_verdict::failed);
  const auto& back = check_of(run, "step-1", "back");
  CHECK(back.result == finding::failed);
  CHECK(back.found == "c1 is closed");
  CHECK_FALSE(back.story.empty());
}

SCENARIO("what looks well at once, and breaks only then, does not pass at once") {
  toy_stage on;
  on.on_fault = [&](const fault_order&) { on.lose("c1", second, 9 * second); };
  const auto run = play_on(on, kill_c1 + "[{id: back, connection: c1, within: 2s}]");
  CHECK(check_of(run, "step-1", "back").result == finding::failed);
}

SCENARIO("an event counts once for who waits for it, and once against who forbids it") {
  toy_stage on;
  on.on_fault = [&](const fault_order&) { on.happen(30 * ms, "link_closed", "tokyo/deribit/c1"); };
  const auto run = play_on(on, kill_c1 + "[{id: came, event: link_closed, of: c1, within: 1s}, "
                                         "{id: other, event: link_closed, of: c0, never_within: 1s}, "
                                         "{id: never, event: link_closed, never_within: 1s}]");
  CHECK(check_of(run, "step-1", "came").result == finding::passed);
  CHECK(check_of(run, "step-1", "other").result == finding::passed);
  CHECK(check_of(run, "step-1", "never").result == finding::failed);
}

SCENARIO("throughout is broken by the shortest moment") {
  toy_stage on;
  on.on_fault = [&](const fault_order&) { on.lose("c0", 500 * ms, 1); };
  const auto run = play_on(on, kill_c1 + "[{id: stays, connection: c0, throughout: 2s}]");
  CHECK(check_of(run, "step-1", "stays").result == finding::failed);
}

SCENARIO("without the steady state nothing is done") {
  toy_stage on;
  on.seen.connections[0].phase = "dialing";
  const auto run = play_on(on, "steady_state: {within: 3s}\nsteps: [{fault: {type: cut_link, target: c1}}]");
  CHECK(run.verdict == run_verdict::not_started);
  CHECK(on.begun.empty());
  CHECK(run.steps.front().from_us == -1);
}

SCENARIO("steps follow each other, and one with a time of its own comes then") {
  toy_stage on;
  const auto run = play_on(on, "steps:\n  - {id: a, wait: 2s}\n  - {id: b, fault: {type: exchange_mute, for: 3s}}\n"
                               "  - {id: c, fault: {type: cut_link, target: c1}}\n"
                               "  - {id: d, at: 1s, fault: {type: cut_link, target: c0}}\n");
  REQUIRE(run.steps.size() == 4);
  const auto begin = run.steps[0].from_us;
  CHECK(run.steps[1].from_us - begin == 2 * second);
  CHECK(run.steps[2].from_us - begin == 5 * second);
  CHECK(run.steps[3].from_us - begin == second);
}

SCENARIO("all faults are healed at the end, the newest first") {
  toy_stage on;
  on.lasts = true;
  const auto run = play_on(on, "steps:\n  - fault: {type: exchange_mute}\n  - fault: {type: exchange_delay}\n");
  CHECK(on.healed == std::vector<std::uint64_t>{2, 1});
  CHECK(run.verdict == run_verdict::passed);
  CHECK(std::ranges::all_of(run.faults, [](const recorded_fault& one) { return one.to_us >= 0; }));
}

SCENARIO("an interrupted run heals before it ends, and leaves what it did not see") {
  toy_stage on;
  on.lasts = true;
  play_options options;
  options.is_interrupted = [&] { return on.now > 9 * second; };
  const auto run = play_on(on,
                           "steps:\n  - fault: {type: exchange_mute}\n  - wait: 1h\n  - {id: last, expect: "
                           "[{id: e, connection: c1, within: 1s}]}\ntimeout: 2h",
                           options);
  CHECK(run.verdict == run_verdict::aborted);
  CHECK(run.why == "interrupted");
  CHECK(on.healed.size() == 1);
  CHECK(check_of(run, "last", "e").result == finding::skipped);
}

SCENARIO("the timeout is of the steps: the wait for the steady state has a bound of its own") {
  toy_stage on;
  play_options options;
  options.is_interrupted = [&] {
    on.seen.orders_in_doubt = on.now < 20 * second ? 1 : 0;
    return false;
  };
  CHECK(play_on(on, "steps:\n  - wait: 3s\ntimeout: 4s", options).verdict == run_verdict::passed);
}

SCENARIO("a broken guard ends the steps") {
  toy_stage on;
  on.on_fault = [&](const fault_order&) { on.seen.orders_in_doubt = 6; };
  const auto run = play_on(on, "guard: [{count: orders_in_doubt, at_most: 5}]"
                               "\nsteps:\n  - fault: {type: cut_link, target: c1}\n  - {id: never, fault: {type: "
                               "cut_link, target: c0}, at: 5s}\n");
  CHECK(run.verdict == run_verdict::aborted);
  CHECK(on.begun.size() == 1);
}

SCENARIO("a fault that cannot be carried out leaves its expectations broken, not passed") {
  toy_stage on;
  on.refuses = "there is no open order";
  const auto run = play_on(on, "steps:\n  - fault: {type: others_fill, target: c1}\n    expect: [{id: e, event: "
                               "link_closed, never_within: 1s}]\n");
  CHECK(check_of(run, "step-1", "e").result == finding::broken);
  CHECK(check_of(run, "step-1", "e").found.starts_with("not checked"));
  CHECK(check_of(run, "step-1", "e").at_us == run.faults.front().from_us);
  CHECK(run.verdict == run_verdict::failed);
}

SCENARIO("an invariant is watched all along") {
  toy_stage on;
  on.on_fault = [&](const fault_order&) { on.happen(3 * second, "heartbeat_missed", "tokyo/deribit/c0"); };
  const auto run =
      play_on(on, "invariants: [{id: beats, event: heartbeat_missed, at_most: 0}]\nsteps:\n  - fault: {type: "
                  "cut_link, target: c1}\n  - wait: 5s\n");
  CHECK(check_of(run, "", "beats").result == finding::failed);
}

SCENARIO("a figure that may rise only so much is measured from before the first step") {
  const auto rises = [](std::size_t to) {
    toy_stage on;
    on.seen.nodes = {"a", "b"};
    on.on_fault = [&](const fault_order&) { on.seen.nodes.resize(to); };
    const auto run = play_on(on, "invariants: [{id: grows, count: nodes, rises_at_most: 1}]\nsteps:\n  - fault: {type: "
                                 "cut_link, target: c1}\n  - wait: 1s\n");
    return check_of(run, "", "grows").found;
  };
  CHECK(rises(3).empty());
  CHECK(rises(4) == "it rose from 2 to 4");
}

SCENARIO("random steps come from the seed alone") {
  const std::string random = "random:\n  for: 60s\n  every: 1s to 5s\n  faults:\n    - {type: cut_link}\n"
                             "    - {type: exchange_mute, weight: 3, for: 1s to 2s}\n";
  const auto faults_of = [&](const std::string& seed) {
    toy_stage on;
    play_on(on, "seed: " + seed + "\n" + random);
    return on.begun;
  };
  const auto first = faults_of("7");
  CHECK(first.size() > 10);
  CHECK(first == faults_of("7"));
  CHECK(first != faults_of("8"));
}

SCENARIO("users ask at the rate that the script says") {
  toy_stage on;
  play_on(on, "workload: {rate: 10/s}\nsteps: [{wait: 10s}]");
  CHECK(on.asked.size() >= 95);
  CHECK(on.asked.size() <= 105);
}

SCENARIO("a step whose fault never struck has shown nothing, and the run does not pass") {
  toy_stage on;
  on.refuses = "nobody is there";
  const auto run = play_on(on, "steps:\n  - fault: {type: kill_actor, target: c1/order_gate}\n");
  CHECK(run.verdict == run_verdict::failed);
  CHECK(check_of(run, "step-1", "strikes").result == finding::broken);
  CHECK(check_of(run, "step-1", "strikes").found == "nobody is there");
}

SCENARIO("a run whose judge found something does not say, too, that the log and what was told agree") {
  toy_stage on;
  on.log = R"({"t_us":1,"at":"x","kind":"started","port":1})"
           "\n"
           R"({"t_us":6000000,"at":"x","kind":"odd"})"
           "\n";
  const auto run = play_on(on, "steps: [{wait: 1s}]");
  CHECK(check_of(run, "", "line_unclaimed").result == finding::failed);
  CHECK(std::ranges::find(run.checks, "orders", &recorded_check::id) == run.checks.end());
}

SCENARIO("a node that does not answer passes no check: what it said before is old") {
  toy_stage on;
  on.on_fault = [&](const fault_order&) { on.silent_until = on.now + 3'600 * second; };
  const auto run = play_on(on, "heal: {within: 2s}\nsteady_state: {within: 5s}\nsteps:\n  - fault: {type: kill_actor, "
                               "target: c1/order_gate}\n");
  CHECK(run.verdict == run_verdict::failed);
  std::size_t after = 0;
  for (const auto& one : run.checks)
    if (one.phase == run_phase::steady_after) {
      ++after;
      CHECK(one.result == finding::failed);
      CHECK(one.found == "no answer from node-1");
    }
  CHECK(after > 0);
}

SCENARIO("what a node was asked while it stood still is decided when it goes on") {
  toy_stage on;
  on.on_fault = [&](const fault_order&) {
    on.silent_until = on.now + 5 * second;
    on.lose("c1", 5 * second, 9 * second); // as it finds then
  };
  const auto run = play_on(on, kill_c1 + "[{id: lost, connection: c1, is: closed, within: 6s}, "
                                         "{id: stays, connection: c0, throughout: 1s}]");
  CHECK(check_of(run, "step-1", "lost").result == finding::passed);
  CHECK(check_of(run, "step-1", "stays").result == finding::passed);
  CHECK(run.steps.front().to_us - run.steps.front().from_us >= 5 * second);
}

SCENARIO("who is in a hurry waits for nothing, and still all is healed") {
  toy_stage on;
  on.lasts = true;
  play_options options;
  options.is_hurried = [&] { return on.now > 9 * second; };
  const auto run = play_on(on, "steps:\n  - fault: {type: exchange_mute}\n  - wait: 1h\ntimeout: 2h", options);
  CHECK(run.verdict == run_verdict::aborted);
  CHECK(on.healed.size() == 1);
  CHECK(on.now < 10 * second);
  CHECK(std::ranges::none_of(run.checks, [](const recorded_check& one) { return one.result == finding::waiting; }));
}

SCENARIO("a connection that was removed from a running cluster is not waited for") {
  toy_stage on;
  on.seen.cluster = {{"node-1", "tokyo"}};
  on.on_fault = [&](const fault_order&) {
    on.seen.connections.pop_back();
    on.happen(10 * ms, "connection_lost", "c1");
  };
  CHECK(play_on(on, "steps: [{fault: {type: kill_actor, target: c0/order_gate}}]").verdict == run_verdict::passed);
}

SCENARIO("what a run leaves behind is said, and is no pass") {
  toy_stage on;
  on.stays = {"2 orders are still open"};
  const auto run = play_on(on, "steps: [{wait: 1s}]");
  CHECK(run.verdict == run_verdict::failed);
  CHECK(check_of(run, "", "left-behind").found == "2 orders are still open");
}

SCENARIO("a run whose users could place no order at all is no pass") {
  toy_stage on;
  for (const std::string outcome : {"refused", "refused", "done"}) {
    on.answered.answers.emplace_back().outcome = outcome;
    on.answered.answers.back().text = "orders cannot be written down";
    const auto run = play_on(on, "steps: [{wait: 1s}]");
    CHECK((run.verdict == run_verdict::passed) == (outcome == "done"));
  }
}

SCENARIO("each_actor kills one actor of each kind that the tree has, where the orders are, and spares the root") {
  toy_stage on;
  grow_tree(on);
  on.happen(ms, "order_changed", "tokyo/deribit/c1");
  const auto run = play_on(on, "each_actor: {within: 5s}");
  CHECK(run.verdict == run_verdict::passed);
  std::string killed;
  for (const auto& fault : on.begun)
    killed += fault.target + " ";
  CHECK(killed == "tokyo/deribit/c1/novelty tokyo/deribit/c1/order_gate tokyo/deribit/c1 tokyo/deribit ");
  CHECK(run.recoveries.back().restarted_us == 70 * ms);
  CHECK(recovery_table(run, {}).find("a root: not killed") != std::string::npos);
  CHECK(read_journal(to_journal(run)).value() == run);
}

SCENARIO("each_actor leaves a supervisor its last restart, and waits for the budget") {
  toy_stage on;
  grow_tree(on);
  play_options options;
  options.on_change = [&on](const run_record&) {
    for (auto& actor : on.seen.actors)
      actor.restarts_in_window = on.now < 65 * second ? 4 : 3;
  };
  const auto run = play_on(on, "each_actor: {target: novelty}", options);
  CHECK(run.verdict == run_verdict::passed);
  REQUIRE(run.faults.size() == 1);
  CHECK(run.faults.front().from_us >= 60 * second);
}

SCENARIO("each_actor does not wait for a budget without end") {
  toy_stage on;
  grow_tree(on);
  for (auto& actor : on.seen.actors)
    actor.restarts_in_window = 4;
  CHECK(play_on(on, "each_actor: {target: novelty}").verdict == run_verdict::failed);
  CHECK(on.now < 120 * second);
}

SCENARIO("each_actor fails and stops if a kill has no effect") {
  toy_stage on;
  grow_tree(on);
  on.on_fault = [](const fault_order&) {};
  CHECK(play_on(on, "each_actor: {within: 5s}").verdict == run_verdict::failed);
  CHECK(on.begun.size() == 1);
}

SCENARIO("generated steps that strike nothing do not pass") {
  for (const auto* steps : {"each_actor: {target: nobody}", "random: {for: 9s, faults: [{type: cut_link}]}"}) {
    toy_stage on;
    on.refuses = "nobody is there";
    CHECK(check_of(play_on(on, steps), "", "strikes").result == finding::broken);
  }
}

SCENARIO("a check of an actor that no tree has does not pass") {
  toy_stage on;
  const auto run = play_on(on, "invariants: [{id: always, event: child_ended, of: nobody, at_most: 0}]\n" + kill_c1 +
                                   "[{id: state, actor: nobody, is: waiting, never_within: 1s},"
                                   " {id: event, event: child_ended, of: nobody, never_within: 1s}]");
  CHECK(check_of(run, "", "always").result == finding::broken);
  CHECK(check_of(run, "step-1", "state").result == finding::broken);
  CHECK(check_of(run, "step-1", "event").result == finding::broken);
}

SCENARIO("a look that is ahead of the events does not end an outage early") {
  toy_stage on;
  grow_tree(on);
  on.on_fault = [&on](const fault_order&) {
    on.seen.read_us = on.now + second;
    on.happen(ms, "supervisor_stopped", "tokyo/deribit/c1");
  };
  const auto run = play_on(on, kill_c1 + "[{actor: c1/order_gate, within: 500ms}]");
  CHECK(check_of(run, "step-1", "expect-1").result == finding::failed);
}

SCENARIO("a check fails even if its time ends before the next look") {
  toy_stage on;
  CHECK(play_on(on, kill_c1 + "[{connection: c1, is: closed, throughout: 1ms}]").verdict == run_verdict::failed);
}

SCENARIO("orders in doubt are not settled by their node's silence") {
  toy_stage on;
  on.seen.orders_in_doubt = 1;
  on.on_fault = [&](const fault_order&) { on.silent_until = on.now + second; };
  const auto run = play_on(on, "steady_state: {checks: [{connection: all}]}\n" + kill_c1 +
                                   "[{count: orders_in_doubt, at_most: 0, never_within: 3s}]");
  CHECK(check_of(run, "step-1", "expect-1").result == finding::passed);
}

SCENARIO("the invariants of a run that never began have not passed") {
  toy_stage on;
  on.seen.connections[0].phase = "dialing";
  const auto run = play_on(on, "invariants: [{id: live, connection: all}]\nsteps: [{wait: 1s}]");
  CHECK(check_of(run, "", "live").result == finding::skipped);
}
