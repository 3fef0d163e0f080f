#include "chaos/group/group_search.hpp"

#include "chaos/group/group_life.hpp"
#include "chaos/group/group_mutants.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ctime>

namespace cafnode::chaos {

namespace {

constexpr std::uint64_t twice_every = 100;

int replay_group(const group_search& wanted) {
  auto smallest = shrunk({wanted.replay, wanted.mutant});
  smallest.tells = true;
  const auto life = live_as_group(smallest);
  fmt::print("{}seed {}: fingerprint {:016x}, {}\n", life.story, wanted.replay, life.fingerprint,
             life.violation.empty() ? "no rule was broken" : fmt::format("shrunk to {} faults", life.teeth.front()));
  return life.violation.empty() ? 0 : 1;
}

int hunt_mutants(const group_search& wanted) {
  fmt::print("| mutant | a member | lives | noticed since |\n|---|---|---|---|\n");
  bool is_missed = false;
  for (const auto& each : group_mutants) {
    if (!wanted.mutant.empty() && wanted.mutant != each.name)
      continue;
    std::string violation;
    std::uint64_t lives = 0;
    while (violation.empty() && lives < wanted.seeds)
      violation = live_as_group({wanted.first + lives++, std::string{each.name}}).violation;
    is_missed = is_missed || (violation.empty() && each.life != 0);
    fmt::print("| `{}` | {} | {} | {} |\n", each.name, each.mistake, violation.empty() ? "-" : std::to_string(lives),
               !violation.empty() ? violation
               : each.life == 0   ? "left to its scenario"
                                  : "MISSED");
    std::fflush(stdout);
  }
  return is_missed ? 1 : 0;
}

} // namespace

int search_groups(const group_search& wanted) {
  if (!wanted.mutant.empty() && std::ranges::count(group_mutants, wanted.mutant, &group_mutant::name) == 0) {
    fmt::print(stderr, "caf-chaos: there is no mutant '{}': `caf-chaos consensus --mutants --seeds 1` names all\n",
               wanted.mutant);
    return 2;
  }
  if (wanted.replay != 0 || wanted.hunts)
    return wanted.hunts ? hunt_mutants(wanted) : replay_group(wanted);
  const auto began = std::clock();
  group_verdict all;
  std::uint64_t broken = 0;
  for (auto seed = wanted.first; seed < wanted.first + wanted.seeds; ++seed) {
    auto life = live_as_group({seed, wanted.mutant});
    if (seed % twice_every == 0 && live_as_group({seed, wanted.mutant}).fingerprint != life.fingerprint)
      life.violation = "it is another life the second time";
    std::ranges::transform(all.teeth, life.teeth, all.teeth.begin(), std::plus{});
    if (!life.violation.empty() && ++broken <= twice_every)
      fmt::print("seed {}: {}\n", seed, life.violation);
  }
  fmt::print("{} lives of a log in {:.1f} s of a core", wanted.seeds,
             static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC);
  for (std::size_t each = 0; each < group_teeth.size(); ++each)
    fmt::print("{} {} {}", each == 0 ? ":" : ",", all.teeth[each], group_teeth[each]);
  if (broken == 0)
    fmt::print("\nno rule was broken\n");
  else
    fmt::print("\n{} broke a rule; `caf-chaos consensus --replay SEED` tells the story of one\n", broken);
  return broken == 0 ? 0 : 1;
}

} // namespace cafnode::chaos
