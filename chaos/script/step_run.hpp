#pragma once

#include "chaos/report/run_record.hpp"
#include "chaos/script/scene.hpp"
#include "chaos/script/script.hpp"
#include "chaos/script/watch.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace cafnode::chaos {

/// One step of a run, from its first fault until all that it expects is decided. Writes into the record as it goes.
class step_run {
public:
  /// Adds the step and its checks to `record`, where they wait. What is given by reference outlives it.
  step_run(const script_step& step, run_record& record);

  [[nodiscard]] const script_step& step() const noexcept { return *step_; }

  [[nodiscard]] bool has_begun() const noexcept { return from_us_ >= 0; }

  /// Times are of the stage; `began_us` is when the run began.
  void begin(std::int64_t now_us, std::int64_t began_us);

  /// Its faults hold since `held_us`: what it expects is followed, and heard of since before they struck.
  void expect(std::int64_t held_us);

  /// A fault could not be carried out: nothing that was expected of it can be seen.
  void break_off(const std::string& why, std::int64_t now_us);

  /// Its last fault is over then.
  void last_until(std::int64_t until_us) { until_us_ = std::max(until_us_, until_us); }

  void take(const told_event& happened, const scene& now, const std::vector<std::string>& story);
  void look(const scene& now, std::int64_t at_us, const std::vector<std::string>& story);
  void pass(const scene& now, std::int64_t until_us, const std::vector<std::string>& story);

  /// True: the next one may begin.
  [[nodiscard]] bool is_over(std::int64_t now_us) const;

  /// When something of it is due.
  [[nodiscard]] std::int64_t due_us() const;

  /// Writes down that it is over; what is not decided by then is never.
  void close(std::int64_t now_us);

private:
  void tell(const std::vector<std::string>& story);

  const script_step* step_;
  run_record* record_;
  std::size_t place_;       // in the record
  std::size_t first_check_; // there
  std::int64_t began_us_ = 0;
  std::int64_t from_us_ = -1;
  std::int64_t until_us_ = 0;
  bool is_closed_ = false;
  std::vector<watch> watches_; // none before its faults hold
};

} // namespace cafnode::chaos
