#pragma once

#include "runtime/base/time.hpp"

#include <chrono>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::control {

/// What a runner says of its chaos run, about once a second. All texts are the user's.
struct run_report {
  static constexpr std::size_t steps_max = 30;
  static constexpr std::size_t faults_max = 20;

  std::string id;  // 12 hex digits
  std::string run; // the name under which it holds nodes
  std::string script;
  std::string who;
  std::string via;            // the node that the runner talks to
  std::uint64_t sequence = 0; // grows with each report
  std::uint64_t elapsed_ms = 0;
  std::string state = "running"; // or its verdict
  std::string why;
  std::uint64_t steps_total = 0;
  std::uint64_t steps_done = 0;
  std::uint64_t first_step = 0; // the index of steps[0]: a long script is reported around its current step
  std::vector<std::string> steps;
  std::vector<std::string> step_states; // one for each of `steps`
  std::vector<std::string> faults;      // that are active
  bool has_orders = false;              // its workload has placed some
  bool has_drained = false;             // the node that gets this report
};

/// The IDs of all orders of a run begin with this.
[[nodiscard]] inline std::string order_prefix(std::string_view run_id) {
  return "chaos-" + std::string{run_id} + "-";
}

struct known_run {
  run_report report; // its state is "abandoned" while its runner is not heard from
  base::wall_time began;
  base::time_point heard;
};

/// The running and recent chaos runs that one node knows. Pure.
class run_registry {
public:
  static constexpr std::size_t runs_max = 20;
  static constexpr std::chrono::seconds silence_max{10};

  /// Ignores a report that a later one has overtaken. A new run beyond `runs_max` pushes out the oldest that is over.
  void accept(run_report report, base::moment now);

  /// Marks the runs as abandoned that have been silent for `silence_max`, and returns them. The run `holder` is spared:
  /// its lease is longer while it has frozen or cut off a node.
  [[nodiscard]] std::vector<run_report> expire(base::time_point now, std::string_view holder);

  [[nodiscard]] bool is_abandoned(std::string_view id) const;

  /// Newest first.
  [[nodiscard]] const std::deque<known_run>& runs() const noexcept { return runs_; }

private:
  std::deque<known_run> runs_;
};

} // namespace cafnode::control
