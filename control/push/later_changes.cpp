#include "control/push/later_changes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace cafnode::control {

namespace {

constexpr std::size_t changes_named = 5;

/// "anna" of "anna over TCP".
std::string_view person_of(std::string_view who) {
  return who.substr(0, who.find(' '));
}

} // namespace

std::optional<config_answer> why_rollback_takes_more(const config_wish& rollback, std::uint64_t running,
                                                     std::span<const past_change> changes) {
  const auto seen_up_to = std::max(rollback.version, rollback.index);
  const std::span later{std::ranges::upper_bound(changes, seen_up_to, {}, &past_change::version), changes.end()};
  const auto is_anothers = [&rollback](const past_change& change) {
    return person_of(change.who) != person_of(rollback.who);
  };
  if (rollback.index != 0 ? later.empty() : later.size() < 2 || std::ranges::none_of(later, is_anothers))
    return std::nullopt;
  std::string named;
  for (const auto& [version, who, why] : later | std::views::reverse | std::views::take(changes_named))
    named += fmt::format("{}version {} by {}{}", named.empty() ? "" : "; ", version, person_of(who),
                         why.empty() ? "" : fmt::format(" ({})", why));
  if (later.size() > changes_named)
    named += fmt::format("; and {} more", later.size() - changes_named);
  return not_done(config_outcome::stale, "nothing was changed, since this would also take back " + named,
                  fmt::format("`config set` takes back single keys, and --index {} takes back all of this", running));
}

} // namespace cafnode::control
