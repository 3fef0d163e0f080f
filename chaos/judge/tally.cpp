#include "chaos/judge/tally.hpp"

#include "chaos/judge/rules.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

void tally::take(const written_life& life, const judgement& found) {
  canary_.try_on(life);
  take(found.violations, found.dangers, canary_);
}

void tally::take(const std::vector<violation>& broken, const danger_counts& dangers, const canary& awake) {
  for (const auto& one : broken)
    if (one.stands())
      ++broken_[one.rule];
  dangers_.add(dangers);
  canary_.add(awake);
}

void tally::add(const tally& other) {
  for (const auto& [rule, times] : other.broken_)
    broken_[rule] += times;
  dangers_.add(other.dangers_);
  canary_.add(other.canary_);
}

std::vector<std::string> tally::why_red(bool is_of_pools, std::span<const std::string_view> undrawn) const {
  const std::size_t runs_min = is_of_pools ? pool_runs : 0;
  std::vector<std::string> reasons;
  for (const auto& [rule, times] : broken_)
    reasons.push_back(fmt::format("{} was broken {} times", rule, times));
  for (const auto name : is_of_pools ? std::vector<std::string_view>{} : dangers_.missing())
    reasons.push_back(fmt::format("{} never occurred in {} runs", name, dangers_.lives));
  for (const auto& each : all_rules())
    if (const auto found = dangers_.checked.find(std::string{each.name});
        found != dangers_.checked.end() && found->second == 0 && dangers_.lives >= std::max(each.lives, runs_min) &&
        std::ranges::count(undrawn, each.name) == 0)
      reasons.push_back(fmt::format("{} had nothing to check in {} runs", each.name, dangers_.lives));
  if (dangers_.lives < std::max(canary_lives, runs_min)) // a few may have nothing that a fault could be planted in
    return reasons;
  for (const auto name : canary_.silent())
    reasons.push_back(fmt::format("{} did not catch the fault that was planted for it", name));
  return reasons;
}

std::string tally::to_text() const {
  std::string text;
  for (const auto& [rule, times] : broken_)
    text += fmt::format("  {:<20} {:>8}\n", rule, times);
  text += "dangers:";
  const auto dangers = all_dangers();
  for (std::size_t i = 0; i < dangers_.times.size(); ++i)
    if (!dangers_.impossible.contains(std::string{dangers[i].name}))
      text += fmt::format(" {} {}", dangers[i].name, dangers_.times[i]);
  text += "\nchecked:";
  for (const auto& [rule, count] : dangers_.checked)
    text += fmt::format(" {} {}", rule, count);
  return text +
         fmt::format("\nat most {} orders live, {} in doubt, one for {:.1f} s; a connection was away for {:.1f} s\n",
                     dangers_.live_most, dangers_.in_doubt_most, static_cast<double>(dangers_.doubt_longest_us) / 1e6,
                     static_cast<double>(dangers_.away_longest_us) / 1e6);
}

} // namespace cafnode::chaos
