#include "chaos/search/mutant_hunt.hpp"

#include <algorithm>
#include <array>

namespace cafnode::chaos {

namespace {

bool breaks(const verdict& out, std::string_view rule) {
  return std::ranges::find(out.violations, rule, &violation::rule) != out.violations.end();
}

/// A rule that only the life with the mutant broke; the foretold one before others.
std::string broken_by_it(const verdict& with, const verdict& without, std::string_view foretold) {
  if (breaks(with, foretold) && !breaks(without, foretold))
    return std::string{foretold};
  for (const auto& one : with.violations)
    if (!breaks(without, one.rule))
      return one.rule;
  return {};
}

} // namespace

std::string_view to_string(hunted what) noexcept {
  constexpr std::array<std::string_view, 5> names{"caught", "off target", "survived", "not reached", "baseline red"};
  return names[static_cast<std::size_t>(what)];
}

hunt_result hunt(const mutant& wanted, std::uint64_t first, std::uint64_t lives_max, const life_size& size,
                 const living& live) {
  hunt_result result;
  std::uint64_t red = 0;
  auto enough = size;
  enough.nodes = std::max(size.nodes, wanted.nodes);
  while (result.lives < lives_max) {
    auto plan = plan_of(first + result.lives++, enough);
    plan.mutant = wanted.name;
    const auto with = live(plan);
    if (with.mutant_reached == 0)
      continue;
    ++result.reached;
    if (with.violations.empty())
      continue;
    plan.mutant.clear();
    const auto without = live(plan);
    const auto rule = broken_by_it(with, without, wanted.rule);
    if (rule == wanted.rule) {
      result.what = hunted::caught;
      return result;
    }
    if (result.other_rule.empty())
      result.other_rule = rule;
    red += breaks(with, wanted.rule) && breaks(without, wanted.rule) ? 1 : 0;
  }
  result.what = result.reached == 0         ? hunted::not_reached
                : red == result.reached     ? hunted::baseline_red
                : result.other_rule.empty() ? hunted::survived
                                            : hunted::off_target;
  return result;
}

} // namespace cafnode::chaos
