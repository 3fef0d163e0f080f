#pragma once

#include "chaos/driver/simulation.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos::driver {

/// What came of looking for one mutant.
enum class hunted : std::uint8_t {
  caught,       // a run that reached it broke its rule, and does not without it
  off_target,   // it broke only other rules than the one in its table
  survived,     // it was reached, and broke nothing
  not_reached,  // no run came to where it stands: the workload or the faults lack something
  baseline_red, // its rule is broken without it as well, in each run that reached it: nothing can be said
};

[[nodiscard]] std::string_view to_string(hunted what) noexcept;

struct hunt_result {
  hunted what = hunted::not_reached;
  std::uint64_t lives = 0;   // runs with the mutant, up to the one that caught it
  std::uint64_t reached = 0; // of them
  std::string other_rule;    // that it broke, when it is off target
  std::string rule;          // that caught it
};

/// Decides from runs with a mutant, in the order of their seeds, whether it is caught. Pure.
class hunt_tally {
public:
  explicit hunt_tally(const mutant& wanted) : expected_{wanted.rule} {}

  /// `baseline` runs the same seed without the mutant; it is called only if `mutated` broke a rule. True: caught.
  bool add(const run_result& mutated, const std::function<run_result()>& baseline);

  [[nodiscard]] hunt_result result() const;

private:
  std::string_view expected_; // empty: any rule
  hunt_result result_;
  std::uint64_t red_ = 0; // runs that broke the rule without the mutant too
};

/// Where to look for one mutant.
struct hunt_order {
  simulation* subject = nullptr;
  const mutant* wanted = nullptr;
  std::uint64_t first = 1;
  std::uint64_t seeds = 1; // at most
};

/// Hunts `processes` orders at once, each until its mutant is caught, and passes the results on in the order of
/// `orders`. A crash is a rule like any other: it catches a mutant that has no rule of its own.
void hunt_all(std::span<const hunt_order> orders, std::size_t processes,
              const std::function<void(std::size_t order, const hunt_result&)>& take);

} // namespace cafnode::chaos::driver
