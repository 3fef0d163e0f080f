#include "chaos/judge/quiet_times.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <string_view>

namespace cafnode::chaos {

namespace {

// A node has to be right in spite of these, and as soon as ever: they take less than the bounds allow for travel.
constexpr std::array<std::string_view, 9> everyday{"others_fill",
                                                   "others_cancel",
                                                   "exchange_delay",
                                                   "exchange_delay_events",
                                                   "exchange_gap",
                                                   "exchange_reorder_events",
                                                   "exchange_duplicate_events",
                                                   "exchange_duplicate_replies",
                                                   "exchange_test_request_storm"};

/// Nor does anything between nodes excuse what becomes of an order.
bool is_everyday(const trouble& one) {
  return one.type.starts_with("net_") || one.type == "kill_agent" ||
         std::ranges::find(everyday, one.type) != everyday.end();
}

} // namespace

quiet_times::quiet_times(const std::vector<trouble>& of_nodes, const std::vector<trouble>& of_exchange) {
  std::vector<std::pair<std::int64_t, std::int64_t>> all;
  for (const auto* troubles : {&of_nodes, &of_exchange})
    for (const auto& one : *troubles)
      if (!is_everyday(one))
        all.emplace_back(one.from_us, one.to_us < 0 ? std::numeric_limits<std::int64_t>::max() : one.to_us);
  std::ranges::sort(all);
  for (const auto& [from, to] : all) {
    if (spells_.empty() || from > spells_.back().second)
      spells_.emplace_back(from, to);
    else
      spells_.back().second = std::max(spells_.back().second, to);
  }
}

std::int64_t quiet_times::quiet_for(std::int64_t at_us) const noexcept {
  const auto next = std::ranges::upper_bound(spells_, at_us, {}, &std::pair<std::int64_t, std::int64_t>::first);
  return next == spells_.begin() ? at_us : std::max<std::int64_t>(at_us - std::prev(next)->second, 0);
}

std::int64_t quiet_times::longest_quiet(std::int64_t from_us, std::int64_t to_us) const noexcept {
  std::int64_t longest = 0;
  auto since = from_us;
  for (const auto& [from, to] : spells_) {
    if (to < from_us || from > to_us)
      continue;
    longest = std::max(longest, from - since);
    since = to;
  }
  return std::max(longest, to_us - since);
}

} // namespace cafnode::chaos
