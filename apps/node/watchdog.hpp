#pragma once

#include "control/tree/stall_table.hpp"
#include "runtime/observe/event.hpp"
#include "supervisors/progress_probe.hpp"

#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <thread>

namespace cafnode::node {

/// Watches what no supervisor can: the roots, the threads that run actors, and an actor whose supervisor has ended. It
/// has a thread of its own and waits for no other. It counts looks, so a pause of the whole program is no stall.
class watchdog {
public:
  /// A thread that runs nothing for so many bounds is stuck. A loaded machine may keep it waiting for one.
  static constexpr int thread_bounds = 3;
  /// An actor that has stalled and is still there after so many bounds has no supervisor.
  static constexpr int orphan_bounds = 4;
  /// A root or a thread cannot be replaced, so the node ends once it has been reported for so many bounds.
  static constexpr int end_bounds = 15;

  struct inputs {
    caf::actor_system* system = nullptr;
    control::stall_table* stalls = nullptr;
    std::chrono::milliseconds progress_within{};
    std::map<process::home*, std::string> threads{}; // their names; other homes are found by their actors
    std::function<bool(std::string_view label)> is_root{};
    std::function<void(const std::string& subject, const std::string& sentence)> alert{}; // once for each stall
    std::function<void()> end_node{};
  };

  /// All that `given` refers to, and every home of the system, outlives it.
  explicit watchdog(inputs given);
  ~watchdog();
  watchdog(const watchdog&) = delete;
  watchdog& operator=(const watchdog&) = delete;

  /// From now on its thread calls `look`.
  void start();

  /// Due `progress_probe::looks_per_bound` times in each bound.
  void look();

private:
  struct watched_thread {
    std::string name;
    std::shared_ptr<std::atomic<bool>> has_run = std::make_shared<std::atomic<bool>>(true);
    int silent_looks = 0;
  };

  struct watched_actor {
    supervision::progress_probe probe;
    std::string label;
    int stalled_looks = 0;
  };

  void find_actors();
  [[nodiscard]] std::vector<std::string> look_at_threads();
  [[nodiscard]] std::vector<std::string> look_at_roots();
  void look_at_suspects();
  [[nodiscard]] std::string report(const std::string& subject, int reported_looks) const;

  inputs inputs_;
  std::map<process::home*, watched_thread> threads_; // null is CAF's scheduler
  std::map<caf::actor_id, watched_actor> roots_;
  std::map<caf::actor_id, watched_actor> suspects_; // they had mail waiting, and have handled none since
  std::uint64_t looks_ = 0;
  std::mutex mutex_;
  std::condition_variable bell_;
  bool is_over_ = false;
  std::thread thread_;
};

} // namespace cafnode::node
