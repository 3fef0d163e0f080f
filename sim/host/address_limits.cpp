#include "sim/host/address_limits.hpp"

#include <algorithm>

namespace cafnode::sim {

namespace {

template<class Entries>
address_limits::usage& entry_of(Entries& entries, const std::string& key, base::time_point now) {
  const auto is_full = [&] { return entries.size() >= address_limits::entries_max && !entries.contains(key); };
  if (is_full())
    std::erase_if(entries, [now](const auto& each) { return each.second.resets <= now; });
  if (is_full())
    entries.erase(std::ranges::min_element(entries, {}, [](const auto& each) { return each.second.resets; }));
  return entries[key];
}

} // namespace

address_limits::usage address_limits::count(std::string_view address, const address_limit& limit, std::int64_t weight,
                                            base::time_point now) {
  usage& used = entry_of(counts_, std::string{address}.append(" ").append(limit.name), now);
  if (used.resets <= now)
    used = {0, now + limit.window, false};
  used.weight += weight;
  used.is_over = limit.weight_max > 0 && used.weight > limit.weight_max;
  return used;
}

void address_limits::ban(std::string_view address, base::time_point until, base::time_point now) {
  auto& ends = entry_of(bans_, std::string{address}, now).resets;
  ends = std::max(ends, until);
}

std::optional<base::time_point> address_limits::banned_until(std::string_view address, base::time_point now) const {
  const auto found = bans_.find(address);
  return found == bans_.end() || found->second.resets <= now ? std::nullopt : std::optional{found->second.resets};
}

} // namespace cafnode::sim
