#include "chaos/pool_life/pool_search.hpp"

#include "chaos/pool_life/pool_life.hpp"
#include "chaos/pool_life/pool_mutants.hpp"
#include "chaos/search/job_pool.hpp"

#include <fmt/format.h>

#include <sstream>

namespace cafnode::chaos {

namespace {

constexpr std::uint64_t enough_for_teeth = 1'000;
constexpr std::uint64_t twice_every = 100;

struct search_sum {
  std::array<std::size_t, pool_teeth.size()> teeth{};
  std::map<std::uint64_t, std::string> broken; // by seed
};

pool_life_plan plan_with(std::uint64_t seed, const std::string& mutant) {
  auto plan = draw_pool_life(seed);
  plan.mutant = mutant;
  return plan;
}

search_sum live_all(const pool_search& wanted) {
  search_sum sum;
  job_pool{{wanted.processes}}.run(
      wanted.seeds,
      [&](std::size_t job) {
        const auto plan = plan_with(wanted.first + job, wanted.mutant);
        auto verdict = live_pool(plan);
        std::string line;
        for (const auto each : pool_teeth)
          line += fmt::format("{} ", verdict.teeth[each]);
        if (!verdict.violations.empty())
          return line + verdict.violations.front().rule + ": " + verdict.violations.front().why;
        return plan.seed % twice_every == 0 && live_pool(plan).fingerprint != verdict.fingerprint
                   ? line + "it does not repeat itself"
                   : line;
      },
      [&](std::size_t job, const job_end& end) {
        std::istringstream line{end.text};
        std::string why;
        for (auto& each : sum.teeth)
          if (std::size_t count = 0; line >> count)
            each += count;
        if (std::getline(line >> std::ws, why) || end.ended != job_end::how::done)
          sum.broken[wanted.first + job] = why.empty() ? "crashed, or endless: " + end.text : why;
      });
  return sum;
}

/// Leaves out each fault and each request without which the same rule is broken.
int replay(pool_life_plan plan) {
  const auto first = live_pool(plan).violations;
  const auto shrink = [&](auto list) {
    for (auto place = std::ssize(plan.*list); !first.empty() && place-- > 0;) {
      auto less = plan;
      (less.*list).erase((less.*list).begin() + place);
      if (std::ranges::count(live_pool(less).violations, first.front().rule, &violation::rule) != 0)
        plan = std::move(less);
    }
  };
  shrink(&pool_life_plan::faults);
  shrink(&pool_life_plan::operations);
  const auto verdict = live_pool(plan, true);
  const auto& rules = plan.world.pool->rules;
  fmt::print("{} nodes, {}; {} connections, {}, {}, after a loss {}, cover {}; {} orders a second\n{}",
             plan.world.nodes.size(), distance_words.at(static_cast<std::size_t>(plan.world.cluster->apart)),
             plan.world.pool->count, conf::word_of(rules.durability), conf::word_of(rules.strategy),
             conf::word_of(rules.after_loss), conf::word_of(rules.cover), plan.world.orders_per_second, verdict.story);
  for (const auto& each : verdict.violations)
    fmt::print("{}", to_text(each));
  fmt::print("{} violations\n", verdict.violations.size());
  return verdict.violations.empty() ? 0 : 1;
}

int hunt(const pool_search& wanted) {
  constexpr std::uint64_t at_once = 10;
  int missed = 0;
  for (const auto& mutant : pool_mutants) {
    search_sum sum;
    for (auto first = wanted.first; sum.broken.empty() && first < wanted.first + wanted.seeds; first += at_once)
      sum = live_all({first, at_once, 0, wanted.processes, std::string{mutant.name}});
    missed += sum.broken.empty() ? 1 : 0;
    const auto found = sum.broken.begin();
    fmt::print("| `{}` | {} | {} |\n", mutant.name, mutant.mistake,
               sum.broken.empty() ? "MISSED"
                                  : fmt::format("{} | `{}`", found->first - wanted.first + 1,
                                                found->second.substr(0, found->second.find(':'))));
    std::fflush(stdout);
  }
  return missed == 0 ? 0 : 1;
}

} // namespace

int search_pools(const pool_search& wanted) {
  if (!wanted.mutant.empty() && std::ranges::count(pool_mutants, wanted.mutant, &pool_mutant::name) == 0) {
    fmt::print(stderr, "caf-chaos: the pools have no mutant {}: --mutants shows all\n", wanted.mutant);
    return 2;
  }
  if (wanted.hunts || wanted.replay != 0)
    return wanted.hunts ? hunt(wanted) : replay(plan_with(wanted.replay, wanted.mutant));
  const auto sum = live_all(wanted);
  fmt::print("{} lives of a pool:", wanted.seeds);
  for (std::size_t each = 0; each < pool_teeth.size(); ++each)
    fmt::print(" {} {}", pool_teeth[each], sum.teeth[each]);
  for (const auto& [seed, why] : sum.broken)
    fmt::print("\ncaf-chaos pools --replay {}  # {}", seed, why);
  const bool is_toothless = wanted.seeds >= enough_for_teeth && std::ranges::count(sum.teeth, 0U) != 0;
  fmt::print("\n{}\n", !sum.broken.empty() ? fmt::format("{} broke a rule", sum.broken.size())
                       : is_toothless      ? "something never happened: that proves too little"
                                           : "no rule was broken");
  return sum.broken.empty() && !is_toothless ? 0 : 1;
}

} // namespace cafnode::chaos
