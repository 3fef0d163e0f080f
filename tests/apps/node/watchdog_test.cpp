#include "apps/node/watchdog.hpp"
#include "runtime/faults/brakes.hpp"
#include "runtime/virtual/virtual_world.hpp"
#include "tests/control/api_rig.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

using alert_subjects = std::vector<std::string>;

/// The watchdog's findings go to a control API.
struct watchdog_rig {
  watchdog_rig() { world.services().use_interference(brakes); }

  ~watchdog_rig() {
    brakes->close();
    other_thread.run();
  }

  caf::actor spawn(std::string label) {
    auto actor = world.spawn_function(std::move(label), [](process::process_base&) { return caf::behavior{}; });
    world.run();
    return actor;
  }

  void pass_bounds(int bounds) {
    for (int look = 0; look < bounds * supervision::progress_probe::looks_per_bound; ++look) {
      watch.look();
      world.run();
      if (!is_other_thread_stuck)
        other_thread.run();
    }
  }

  test::api_rig api;
  virtual_time::virtual_world world;
  virtual_time::manual_home other_thread{world.system()};
  std::shared_ptr<faults::brakes> brakes = std::make_shared<faults::brakes>(world.home().timers());
  bool is_other_thread_stuck = false;
  alert_subjects alerts;
  bool has_ended_node = false;
  node::watchdog watch{{.system = &world.system(),
                        .stalls = &api.tree->stalls(),
                        .progress_within = 4s,
                        .threads = {{&other_thread, "the thread io.0"}},
                        .is_root = [](std::string_view label) { return label == "tokyo"; },
                        .alert = [this](const std::string& subject, const std::string&) { alerts.push_back(subject); },
                        .end_node = [this] { has_ended_node = true; }}};
};

} // namespace

TEST_CASE_FIXTURE(watchdog_rig, "a root that stands still fails the node's checks, raises one alert, and ends it") {
  const auto root = spawn("tokyo");
  pass_bounds(100);
  CHECK(api.ask("GET", "/readyz")->response.status == 200);
  brakes->freeze(1, root);
  pass_bounds(3);
  CHECK(api.ask("GET", "/readyz")->response.status == 503);
  CHECK(api.ask("GET", "/api/v1/status")->at("/state") == "degraded");
  CHECK_FALSE(has_ended_node);
  pass_bounds(node::watchdog::end_bounds);
  CHECK(has_ended_node);
  CHECK(alerts == alert_subjects{"tokyo"});
}

TEST_CASE_FIXTURE(watchdog_rig, "a stuck thread fails the node's checks until it runs again") {
  is_other_thread_stuck = true;
  pass_bounds(node::watchdog::thread_bounds);
  CHECK(alerts.empty());
  pass_bounds(1);
  CHECK(alerts == alert_subjects{"the thread io.0"});
  CHECK(api.ask("GET", "/readyz")->response.status == 503);
  CHECK(api.ask("GET", "/api/v1/status")->at("/error/message").starts_with("the thread io.0 stands still"));
  is_other_thread_stuck = false;
  pass_bounds(100);
  CHECK(api.ask("GET", "/readyz")->response.status == 200);
  CHECK_FALSE(has_ended_node);
}

TEST_CASE_FIXTURE(watchdog_rig, "a frozen actor whose supervisor has ended is given up, and the node goes on") {
  const auto orphan = spawn("services/trading/position_guard");
  brakes->freeze(1, orphan);
  process::kill(orphan);
  pass_bounds(node::watchdog::orphan_bounds);
  CHECK_FALSE(process::find_process(orphan)->is_fenced());
  pass_bounds(100);
  CHECK(process::find_process(orphan)->is_fenced());
  CHECK(alerts.size() == 1);
  CHECK_FALSE(has_ended_node);
}
