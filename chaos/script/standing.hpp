#pragma once

#include "chaos/report/run_record.hpp"
#include "chaos/script/scene.hpp"
#include "chaos/script/script.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// What has to hold all along: invariants, or guards.
class standing {
public:
  /// Adds the checks to `record`, where they wait. What is given by reference outlives it.
  standing(const std::vector<script_check>& checks, run_record& record);

  void take(const told_event& happened);

  /// How things stand. The first time that something does not hold it fails, and `story` is kept.
  void look(const scene& now, std::int64_t at_us, const std::vector<std::string>& story);

  /// The first that was broken, in words; empty: none was.
  [[nodiscard]] const std::string& broken() const noexcept { return broken_; }

  /// It was watched to the end.
  void close(std::int64_t at_us);

private:
  /// What is wrong with one of them now, in words; empty: it holds.
  [[nodiscard]] std::string fault_of(std::size_t place, const scene& now);

  const std::vector<script_check>* checks_;
  run_record* record_;
  std::size_t first_check_;                         // in the record
  std::vector<std::uint64_t> times_;                // that events came
  std::vector<std::optional<std::uint64_t>> first_; // what figures were that may only rise so much
  std::vector<bool> had_subject_;
  bool has_looked_ = false;
  std::string broken_;
};

} // namespace cafnode::chaos
