// An operator's settings over the plans of real supervisors, in virtual time.
#include "supervisors/tuning_registry.hpp"
#include "tests/supervisors/tree_world.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::supervision;
using namespace std::chrono_literals;

namespace {

struct tuned_sink final : event_sink {
  void publish(const event& happened) override { latest[happened.supervisor] = happened; }

  [[nodiscard]] std::shared_ptr<tuning_registry> tunings() const override { return registry; }

  std::shared_ptr<tuning_registry> registry = std::make_shared<tuning_registry>();
  std::map<std::string, event> latest;
};

/// root, root/inner, and its workers a and b. Each plan allows one restart.
struct tuned_tree {
  tuned_tree() {
    inner.flags = {};
    inner.events = sink;
    auto top = tree.plan("root", {tree.supervisor("inner", inner)});
    top.events = sink;
    root = tree.start(top);
    tree.world.run();
  }

  /// Returns the last supervisor that was changed.
  caf::actor push(std::vector<tuning_rule> rules) {
    caf::actor last;
    sink->registry->set_rules(std::move(rules));
    for (const auto& due : sink->registry->take_updates()) {
      tree.ask<management_report>(due.supervisor, change_tuning{due.settings}, [&](const management_report& report) {
        if (report.code == answer_code::ok)
          sink->registry->confirm(due);
      });
      last = due.supervisor;
    }
    return last;
  }

  void kill_first() {
    process::kill(tree.alive.at("a"));
    tree.world.run();
  }

  test::tree_world tree;
  std::shared_ptr<tuned_sink> sink = std::make_shared<tuned_sink>();
  supervisor_plan inner = tree.plan("root/inner", {tree.worker("a"), tree.worker("b")});
  caf::actor root;
};

} // namespace

TEST_CASE_FIXTURE(tuned_tree,
                  "a pushed intensity touches no child, counts at once, and holds for the next incarnation") {
  const auto before = tree.alive;
  push({{"inner", {.intensity = 3}}});
  CHECK((tree.alive == before));
  CHECK(sink->registry->take_updates().empty());
  for (int incarnation = 1; incarnation <= 2; ++incarnation) {
    const auto sibling = tree.alive.at("b").id();
    for (int kills = 0; kills < 3; ++kills)
      kill_first();
    CHECK(tree.alive.at("b").id() == sibling);
    CHECK(sink->latest.at("root").incarnation == (incarnation == 1 ? 0 : 2));
    CHECK(sink->registry->profiles().size() == 2);
    kill_first();
  }
}

TEST_CASE_FIXTURE(tuned_tree, "a pushed strategy and back-off decide the next restart") {
  push({{"inner", {.strategy = strategy::one_for_all, .intensity = 9}}});
  const auto sibling = tree.alive.at("b").id();
  kill_first();
  CHECK(tree.alive.at("b").id() != sibling);
  push({{"inner", {.intensity = 9, .backoff_first = 40s, .jitter_percent = 0}}});
  kill_first();
  CHECK(sink->latest.at("root/inner").delay == 40s);
  push({}); // which also ends that wait
  tree.world.pass(1ms);
  CHECK(sink->latest.at("root/inner").what == transition::restart_completed);
}

TEST_CASE_FIXTURE(tuned_tree, "settings override a later plan, which counts once they are removed") {
  const auto supervisor = push({{"inner", {.intensity = 3}}});
  inner.flags.intensity = 7;
  inner.flags.period = 9s;
  tree.ask<management_report>(supervisor, change_specs{inner.flags, inner.children}, [](const management_report&) {});
  CHECK(sink->latest.at("root/inner").period == 9s);
  CHECK(sink->latest.at("root/inner").intensity == 3);
  push({});
  CHECK(sink->latest.at("root/inner").intensity == 7);
}

TEST_CASE_FIXTURE(tuned_tree, "faulty settings are refused, and stay due") {
  push({{"inner", {.period = 0ms}}});
  CHECK(sink->latest.at("root/inner").period == 5s);
  CHECK(sink->registry->take_updates().size() == 1);
}

TEST_CASE("the most specific rule gives each value, and an unsafe strategy is left out") {
  const supervisor_profile connection{"tokyo/deribit/q-1", "connection", strategy::rest_for_one};
  std::vector<tuning_rule> rules{{"q-1", {.intensity = 1}},
                                 {"deribit/q-*", {.intensity = 2}},
                                 {"connections", {.intensity = 3}},
                                 {"all", {.strategy = strategy::one_for_one, .intensity = 4, .period = 1s}},
                                 {"exchanges", {.intensity = 5}}};
  for (std::size_t winner = 1; winner <= 4; ++winner, rules.erase(rules.begin()))
    CHECK(tuning_for(rules, connection) == tuning{.intensity = winner, .period = 1s});
}
