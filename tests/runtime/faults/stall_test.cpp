// Supervisors in a system that bounds the progress of every child.
#include "runtime/faults/brakes.hpp"
#include "runtime/virtual/virtual_world.hpp"
#include "supervisors/supervisor.hpp"

#include <doctest/doctest.h>

#include <algorithm>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

using stall_story = std::vector<std::string>;

constexpr std::chrono::milliseconds stall_bound = 4s;
constexpr std::chrono::milliseconds given_up_within = 2 * stall_bound + 5s;

class story_worker final : public process::process_base {
public:
  story_worker(caf::actor_config& config, std::string label, stall_story& story)
      : process_base{config, std::move(label)}, story_{story} {}

private:
  caf::behavior behave() override {
    story_.push_back("began " + label());
    return {[this](const std::string& text) { story_.push_back(text); }};
  }

  void on_end(const caf::error& /*reason*/) override { story_.push_back("ended " + label()); }

  stall_story& story_;
};

class stall_counter final : public supervision::event_sink {
public:
  void publish(const supervision::event& happened) override {
    if (happened.what == supervision::transition::child_stalled)
      stalled.push_back(happened.child);
  }

  stall_story stalled;
};

struct stall_rig {
  stall_rig() {
    world.services().use_interference(brakes);
    world.services().use_progress_within(stall_bound);
  }

  ~stall_rig() { brakes->close(); }

  supervision::child_spec worker(const std::string& id, process::home& where) {
    supervision::child_spec spec;
    spec.id = id;
    spec.start = [this, id, &where](process::process_base& above) -> supervision::start_outcome {
      return supervision::started{process::spawn_process<story_worker>(above.system(), &where, id, std::ref(story))};
    };
    return spec;
  }

  supervision::supervisor_plan plan(std::string path, supervision::child_spec child) {
    supervision::supervisor_plan made{std::move(path), {}, {std::move(child)}, events};
    made.flags.pacing = supervision::restart_pacing{{10ms, 10ms, 0}};
    return made;
  }

  void start(supervision::child_spec child) {
    static_cast<void>(supervision::start_supervisor(world.system(), nullptr, plan("root", std::move(child))));
    world.run();
  }

  caf::actor find(const std::string& label) {
    const auto live = world.services().live();
    const auto found = std::ranges::find(live, label, &process::live_process::label);
    REQUIRE(found != live.end());
    return found->handle;
  }

  caf::actor freeze(const std::string& label) {
    auto frozen = find(label);
    brakes->freeze(1, frozen);
    return frozen;
  }

  void thaw() {
    brakes->release(1);
    world.run();
  }

  stall_story story;
  std::shared_ptr<stall_counter> events = std::make_shared<stall_counter>();
  virtual_time::virtual_world world;
  std::shared_ptr<faults::brakes> brakes = std::make_shared<faults::brakes>(world.home().timers());
};

} // namespace

TEST_CASE_FIXTURE(stall_rig, "a child that has nothing to do has not stalled") {
  start(worker("a", world.home()));
  world.pass(1h);
  CHECK(story == stall_story{"began a"});
}

TEST_CASE("a frozen child is replaced after one to two bounds, and does nothing when it thaws") {
  for (const auto idle : {0ms, 1999ms, 2001ms, 3999ms, 4001ms}) {
    stall_rig rig;
    rig.start(rig.worker("a", rig.world.home()));
    rig.world.pass(idle);
    const auto frozen = rig.freeze("a");
    process::tell_anonymous(frozen, std::string{"too late"});
    rig.world.pass(stall_bound - 1ms);
    CHECK(rig.events->stalled.empty());
    rig.world.pass(stall_bound + 1ms);
    CHECK(rig.events->stalled == stall_story{"a"});
    rig.world.pass(5010ms);
    CHECK(rig.story == stall_story{"began a", "ended a", "began a"});
    CHECK_FALSE(rig.world.ended(frozen));
    rig.thaw();
    CHECK(process::code_of(rig.world.ended(frozen).value()) == process::reason_code::stuck);
    CHECK(rig.story.size() == 3);
  }
}

TEST_CASE_FIXTURE(stall_rig, "a child that works through a backlog has not stalled") {
  start(worker("a", world.home()));
  brakes->slow(1, find("a"), 1s);
  for (int count = 0; count < 100; ++count)
    process::tell_anonymous(find("a"), std::string{"work"});
  for (int second = 0; second < 60; ++second) {
    world.pass(1s);
    brakes->let_on();
  }
  CHECK(events->stalled.empty());
  CHECK(process::mailbox_length(find("a")).value() > 0);
}

TEST_CASE_FIXTURE(stall_rig, "a child whose thread gets no time has not stalled") {
  virtual_time::manual_home starved{world.system()};
  start(worker("a", starved));
  starved.run();
  world.pass(1min);
  starved.run();
  world.pass(1min);
  CHECK(events->stalled.empty());
  process::kill(find("root"));
  world.run();
  starved.run();
}

TEST_CASE_FIXTURE(stall_rig, "a pause of the host is no stall, also for a child that shows beats") {
  const auto beats = std::make_shared<supervision::progress>();
  auto beating = worker("beating", world.home());
  beating.progress_within = stall_bound;
  beating.start = [beats, start = beating.start](process::process_base& above) {
    auto outcome = start(above);
    std::get<supervision::started>(outcome).beats = beats;
    return outcome;
  };
  start(beating);
  start(worker("probed", world.home()));
  for (int pause = 0; pause < 10; ++pause) {
    world.stop_for(1min);
    world.pass(1ms);
  }
  CHECK(events->stalled.empty());
  world.pass(stall_bound);
  CHECK(events->stalled == stall_story{"beating"});
}

TEST_CASE_FIXTURE(stall_rig, "a frozen supervisor is replaced with its children, even if those are frozen too") {
  supervision::child_spec branch;
  branch.id = "branch";
  branch.type = supervision::child_type::supervisor;
  branch.start = [this](process::process_base& above) {
    return supervision::start_supervisor(above.system(), nullptr, plan("root/branch", worker("a", world.home())));
  };
  start(branch);
  freeze("root/branch");
  freeze("a");
  world.pass(given_up_within + 10ms);
  CHECK(story == stall_story{"began a", "ended a", "began a"});
  thaw();
  CHECK(story.size() == 3);
}

TEST_CASE_FIXTURE(stall_rig, "a stop without a limit does not wait for a child that stands still") {
  auto child = worker("a", world.home());
  child.shutdown = supervision::infinite_grace{};
  start(child);
  const auto root = find("root");
  freeze("a");
  process::ask_to_stop(root);
  world.pass(given_up_within);
  CHECK(world.ended(root));
}

TEST_CASE_FIXTURE(stall_rig, "a service can tell that its caller was given up in the middle of a handler") {
  std::vector<bool> seen;
  const auto behave = [&seen](process::process_base& self) -> caf::behavior {
    seen.push_back(process::is_caller_fenced());
    process::give_up(caf::actor_cast<caf::actor>(&self));
    seen.push_back(process::is_caller_fenced());
    return {};
  };
  static_cast<void>(process::spawn_process<virtual_time::function_process>(world.system(), nullptr, "caller", behave));
  world.run();
  CHECK(seen == std::vector{false, true});
  CHECK_FALSE(process::is_caller_fenced());
}
