#pragma once

#include "chaos/report/run_record.hpp"
#include "chaos/script/actor_sweep.hpp"
#include "chaos/script/fault_book.hpp"
#include "chaos/script/healing.hpp"
#include "chaos/script/scene.hpp"
#include "chaos/script/script.hpp"
#include "chaos/script/standing.hpp"
#include "chaos/script/steady_gate.hpp"
#include "chaos/script/step_run.hpp"
#include "chaos/stage/stage.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// What the course of a script wants done, in this order.
struct course_wishes {
  struct fault {
    std::size_t step = 0;
    fault_order what;
  };

  struct question {
    std::size_t index = 0; // of the workload
    user_operation what;
  };

  std::vector<std::uint64_t> heal;
  std::vector<fault> begin;
  std::vector<question> ask;
};

/// How a script goes: the steady state, the steps, the heal that always comes, the steady state again. Decides only:
/// events, looks and times go in, wishes come out, and what is found stands in the record. Times are of the stage.
class course {
public:
  /// The script's random steps are drawn already. What is given by reference outlives it.
  course(const script& played, run_record& record, std::int64_t now_us);

  /// In the order of time.
  void take(const told_event& happened);
  void take(const sight& seen, std::int64_t at_us);

  /// Where events take a while to arrive: all until then have been taken, and no expectation is decided by a later
  /// time.
  void heard_until(std::int64_t at_us);

  /// Everything until `now_us` has been taken. Gives what is to be done now.
  [[nodiscard]] course_wishes pass(std::int64_t now_us);

  /// What came of a wish. When all faults of a step hold, what it expects is followed.
  void begun(std::size_t step, const fault_order& order, const begun_fault& how);
  void not_begun(std::size_t step, const fault_order& order, const std::string& why, std::int64_t now_us);
  void healed(std::uint64_t fault, std::int64_t now_us, const std::string& trouble);

  /// The run is given up: what is under way is healed, and the steady state looked at once more.
  void give_up(const std::string& why);

  /// Nobody waits any longer: the run is over, and what was not seen yet is left out. Gives what has to be healed
  /// still.
  [[nodiscard]] course_wishes cut_short(std::int64_t now_us);

  [[nodiscard]] bool is_over() const noexcept { return phase_ == run_phase::rest; }

  /// When something is due by itself, at the latest.
  [[nodiscard]] std::int64_t due_us() const;

private:
  /// What of a step is still to be carried out.
  struct pending {
    std::size_t faults = 0;
    std::int64_t held_us = 0; // since when the last one holds
    std::string trouble;
  };

  void enter(run_phase next, std::int64_t now_us);
  void end_steps(std::int64_t now_us);
  void see(std::int64_t at_us);
  [[nodiscard]] std::int64_t known_until(std::int64_t now_us) const;
  void settle(std::size_t step);
  void pass_steady(std::int64_t now_us);
  void pass_steps(std::int64_t now_us, course_wishes& wishes);
  void begin_due_steps(std::int64_t now_us, course_wishes& wishes);
  void begin_step(std::size_t place, std::int64_t now_us, course_wishes& wishes);
  void ask_due(std::int64_t now_us, course_wishes& wishes);
  [[nodiscard]] std::optional<user_operation> next_operation() const;

  const script* script_;
  run_record* record_;
  std::int64_t began_us_;
  run_phase phase_ = run_phase::steady_before;
  std::int64_t steps_from_us_ = 0;
  scene scene_;
  std::int64_t seen_us_ = 0;       // of the latest look
  std::vector<std::string> story_; // the latest events
  std::optional<std::int64_t> heard_until_us_;
  steady_gate gate_; // before the steps, and again after the heal
  standing guard_;
  standing invariants_;
  std::vector<step_run> steps_;
  std::vector<pending> pending_; // by step
  std::size_t current_ = 0;      // of the steps that follow each other
  actor_picker picker_;
  std::optional<actor_sweep> sweep_; // in place of `steps_`
  fault_book faults_;
  std::size_t asked_ = 0; // of the workload
  std::size_t nodes_ = 0; // when the steps began
  std::size_t connections_ = 0;
  std::optional<healing> healing_;
  std::string given_up_; // why
};

} // namespace cafnode::chaos
