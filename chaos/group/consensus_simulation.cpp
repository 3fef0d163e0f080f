#include "chaos/group/consensus_simulation.hpp"

#include "chaos/group/group_life.hpp"
#include "chaos/group/group_mutants.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

namespace {

/// Step n is the fault of bit n + 1.
group_wish without_faults(group_wish run, const driver::omissions& omitted) {
  for (std::size_t step = 0; step < group_faults_max; ++step)
    if (omitted.has(0, step))
      run.spared |= std::uint64_t{2} << step;
  return run;
}

} // namespace

driver::simulation_info consensus_simulation::info() const {
  return {.name = "consensus",
          .help = "Simulate the replicated log and its elections, on 3, 5 and 7 nodes",
          .mutants = group_mutants,
          .seeds = 10'000,
          .hunt_seeds = 10'000};
}

driver::run_result consensus_simulation::run(const driver::trial& wanted) {
  const bool is_replay = wanted.made_for == driver::purpose::replay;
  const auto found = live_as_group(without_faults({wanted.seed, wanted.mutant, is_replay}, wanted.omitted));
  driver::run_result result{.fingerprint = found.fingerprint, .mutant_reached = found.mutant_reached};
  if (!found.violation.empty())
    result.violations.push_back({found.violation});
  for (std::size_t each = 0; each < group_teeth.size(); ++each)
    result.counters.emplace(group_teeth[each], found.teeth[each]);
  if (is_replay) {
    const auto faults = fmt::format("{} {} faults", wanted.omitted.empty() ? "with" : "shrunk to", found.teeth.front());
    result.story = fmt::format("{}seed {}: fingerprint {:016x}, {}\n", found.story, wanted.seed, found.fingerprint,
                               found.violation.empty() ? "no rule was broken" : faults);
  }
  return result;
}

driver::step_lists consensus_simulation::steps(const driver::trial&) const {
  return {driver::all_steps(group_faults_max)};
}

std::string consensus_simulation::summary(const driver::sweep_totals& totals) const {
  auto text = fmt::format("{} runs of a log in {:.1f} s of a core", totals.runs, totals.cpu_time.count());
  for (const auto each : group_teeth)
    text += fmt::format("{} {} {}", each == group_teeth.front() ? ":" : ",", totals.count(each), each);
  return text + "\n";
}

group_wish shrunk(group_wish failing) {
  constexpr std::size_t tries_max = 300;
  const auto violation = live_as_group(failing).violation;
  const auto small =
      driver::shrink([](const driver::omissions&) { return driver::step_lists{driver::all_steps(group_faults_max)}; },
                     [&](const driver::omissions& omitted) {
                       return live_as_group(without_faults(failing, omitted)).violation == violation;
                     },
                     violation.empty() ? 0 : tries_max);
  return without_faults(std::move(failing), small.omitted);
}

} // namespace cafnode::chaos
