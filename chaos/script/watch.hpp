#pragma once

#include "chaos/report/run_record.hpp"
#include "chaos/script/scene.hpp"
#include "chaos/script/script.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace cafnode::chaos {

/// Follows one expectation from before its fault struck until it is decided. What is said of a state counts at the end
/// of its bound: "live within 2s" is so when it is live 2 s after the fault. It is decided earlier when it was
/// otherwise and has come true since: lost, and back.
class watch {
public:
  /// `since_us`: from then on, before the fault, things are heard; `from_us`: the fault held, and times count.
  watch(const script_expectation& wanted, std::int64_t since_us, std::int64_t from_us)
      : wanted_{&wanted}, since_us_{since_us}, from_us_{from_us} {}

  /// Something happened, and `now` is how things stand behind it. In the order of time.
  void take(const told_event& happened, const scene& now);

  /// How things stand, as was seen at `at_us`.
  void look(const scene& now, std::int64_t at_us);

  /// All that happened until then has been taken.
  void pass(const scene& now, std::int64_t until_us);

  [[nodiscard]] bool is_decided() const noexcept { return result_ != finding::waiting; }

  [[nodiscard]] std::int64_t due_us() const noexcept { return from_us_ + span_us(); }

  /// Writes into `check` what came of it; times count from `began_us`.
  void tell(recorded_check& check, std::int64_t began_us) const;

private:
  [[nodiscard]] std::int64_t span_us() const noexcept;
  void decide(bool good, std::int64_t at_us, std::string found);
  void weigh(bool holds, std::int64_t at_us, const scene& now);
  void count(const told_event& happened);
  void end(const scene& now);

  const script_expectation* wanted_;
  std::int64_t since_us_;
  std::int64_t from_us_;
  std::uint64_t times_ = 0; // that the event came
  bool was_otherwise_ = false;
  bool had_subject_ = false;
  finding result_ = finding::waiting;
  std::int64_t at_us_ = 0;
  std::string found_;
};

} // namespace cafnode::chaos
