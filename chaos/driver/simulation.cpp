#include "chaos/driver/simulation.hpp"

#include "chaos/driver/worker.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos::driver {

bool run_result::breaks(std::string_view rule) const {
  return std::ranges::find(violations, rule, &broken_rule::rule) != violations.end();
}

std::uint64_t sweep_totals::count(std::string_view counter) const {
  const auto found = counters.find(counter);
  return found == counters.end() ? 0 : found->second;
}

step_lists simulation::steps(const trial&) const {
  return {};
}

void simulation::collect(const run_result&) {}

std::string simulation::summary(const sweep_totals& totals) const {
  auto text = fmt::format("{} runs, {} of them twice", totals.runs, totals.repeated);
  for (const auto& [name, count] : totals.counters)
    text += fmt::format(", {} {}", count, name);
  return text + "\n";
}

std::vector<std::string> simulation::problems(const sweep_totals&) const {
  return {};
}

std::optional<std::string> simulation::difference(const run_result& first, const run_result& second) const {
  if (first.fingerprint == second.fingerprint)
    return std::nullopt;
  return fmt::format("its fingerprint was {:016x}, then {:016x}", first.fingerprint, second.fingerprint);
}

std::string simulation::replay_flags() const {
  return {};
}

std::string simulation::reproducer(const trial& shrunk, const std::string&) {
  auto with_story = shrunk;
  with_story.made_for = purpose::replay;
  return run_in_worker(*this, with_story).story;
}

} // namespace cafnode::chaos::driver
