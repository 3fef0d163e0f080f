#pragma once

#include "chaos/report/run_record.hpp"
#include "chaos/script/actor_picker.hpp"
#include "chaos/script/scene.hpp"
#include "chaos/script/script.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// The steps of `each_actor`: ends one actor of each kind that the live trees have, children before their supervisors,
/// and times each recovery. Writes steps, checks and recoveries into the record. Pure; times are of the stage.
class actor_sweep {
public:
  /// `played` has a sweep. It and `record` outlive this. `began_us` is when the run began.
  actor_sweep(const script& played, const sight& seen, run_record& record, std::int64_t began_us, std::int64_t now_us);

  /// In the order of time, each before its `see`.
  void take(const told_event& happened);
  void see(const scene& now, std::int64_t at_us);

  /// All events until `known_us` were taken. Gives the next fault when it is due; `injected` or `refused` must follow.
  [[nodiscard]] std::optional<fault_order> pass(const scene& now, const actor_picker& picker, std::int64_t known_us,
                                                std::int64_t now_us, const std::vector<std::string>& story);
  void injected(std::int64_t at_us);
  void refused(const std::string& why, std::int64_t now_us);

  /// The ID of the current step.
  [[nodiscard]] const std::string& step() const { return row().kind; }

  [[nodiscard]] bool is_over() const noexcept { return current_ == turns_.size(); }

  /// Skips what is left.
  void close(std::int64_t now_us);

private:
  /// A kind's places in the record.
  struct turn {
    std::size_t row = 0;
    std::size_t step = 0;
    std::size_t check = 0;
  };

  struct outage {
    std::vector<std::string> actors; // that have to run again
    std::int64_t asked_us = 0;
    std::int64_t killed_us = 0;
    bool has_ended = false;                   // its supervisor has said so
    std::optional<std::int64_t> healthy_us{}; // since when nothing is amiss
  };

  [[nodiscard]] recorded_recovery& row() const { return record_->recoveries[turns_[current_].row]; }

  [[nodiscard]] std::optional<fault_order> choose(const sight& seen, const actor_picker& picker, std::int64_t now_us);
  [[nodiscard]] std::string what_is_amiss(const scene& now, const outage& current) const;
  void finish(finding result, std::string found, std::int64_t at_us);

  const script* script_;
  sweep_steps wanted_;
  run_record* record_;
  std::int64_t began_us_;
  std::int64_t due_us_; // of the current turn
  std::vector<turn> turns_;
  std::size_t current_ = 0;
  std::optional<outage> outage_;
};

} // namespace cafnode::chaos
