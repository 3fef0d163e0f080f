#include "chaos/members/members_simulation.hpp"

#include "chaos/members/member_mutants.hpp"
#include "chaos/members/member_world.hpp"
#include "chaos/search/mutants.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

driver::simulation_info members_simulation::info() const {
  return {.name = "members",
          .help = "Simulate a cluster's membership while nodes join, fail and leave",
          .mutants = member_mutants,
          .borrowed_mutants = mutants};
}

driver::run_result members_simulation::run(const driver::trial& wanted) {
  const bool is_replay = wanted.made_for == driver::purpose::replay;
  const auto found = live_as_members({wanted.seed, wanted.mutant, is_replay});
  driver::run_result result{.fingerprint = found.fingerprint, .mutant_reached = found.mutant_reached};
  for (const auto& each : found.violations)
    result.violations.push_back({"membership", each});
  result.counters = {{"links", found.links},         {"restarts", found.restarts},
                     {"cuts", found.cuts},           {"one_way_cuts", found.one_way_cuts},
                     {"freezes", found.freezes},     {"leaves", found.leaves},
                     {"impostors", found.impostors}, {"forgotten", found.forgotten},
                     {"raised", found.raised},       {"names_taken", found.names_taken}};
  if (is_replay)
    result.story = fmt::format("{}seed {}: fingerprint {:016x}, {} violations\n", found.story, wanted.seed,
                               found.fingerprint, found.violations.size());
  return result;
}

std::string members_simulation::summary(const driver::sweep_totals& totals) const {
  return fmt::format("{} runs of a cluster: {} links, {} restarts, {} cuts, {} one way, {} freezes, {} leaves, {} "
                     "stolen names, {} forgotten; {} took a higher number, {} were refused a name\n",
                     totals.runs, totals.count("links"), totals.count("restarts"), totals.count("cuts"),
                     totals.count("one_way_cuts"), totals.count("freezes"), totals.count("leaves"),
                     totals.count("impostors"), totals.count("forgotten"), totals.count("raised"),
                     totals.count("names_taken"));
}

} // namespace cafnode::chaos
