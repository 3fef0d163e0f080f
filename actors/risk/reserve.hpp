#pragma once

#include "runtime/base/numeric.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::risk {

/// Append only.
enum class reserve_kind : std::uint8_t {
  buy,
  sell,
  requests,
  /// So much on each side of each instrument that has no position limit of its own. No request uses it up.
  standing,
};

/// Room within one limit that the log keeps for the home of a direct pool, and counts as used.
struct reserve {
  std::string scope;
  std::string instrument; // empty for requests, and for a standing one
  reserve_kind kind = reserve_kind::buy;
  base::numeric amount{};
  base::numeric unit_size{}; // of the instrument, for a limit that counts a currency and not its contracts

  [[nodiscard]] bool is_for(const reserve& limit) const noexcept {
    return kind == limit.kind && scope == limit.scope && instrument == limit.instrument;
  }
};

/// Each limit stands in it once.
using reserves = std::vector<reserve>;

/// The row for the same limit; null: there is none.
template<class Reserves>
[[nodiscard]] auto* find_reserve(Reserves& all, const reserve& limit) noexcept {
  const auto found = std::ranges::find_if(all, [&limit](const reserve& each) { return each.is_for(limit); });
  return found == all.end() ? nullptr : &*found;
}

[[nodiscard]] inline base::numeric amount_in(const reserves& all, const reserve& limit) noexcept {
  const auto* found = find_reserve(all, limit);
  return found != nullptr ? found->amount : base::numeric{};
}

/// `more` may be negative. A row that comes to nothing is dropped.
inline void add_reserve(reserves& all, const reserve& more) {
  auto* found = find_reserve(all, more);
  if (found == nullptr)
    all.push_back(more);
  else
    found->amount += more.amount;
  std::erase_if(all, [](const reserve& each) { return each.amount <= base::numeric{}; });
}

} // namespace cafnode::risk
