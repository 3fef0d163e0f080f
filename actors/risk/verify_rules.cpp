#include "actors/risk/verify_rules.hpp"

#include "actors/risk/rule_book.hpp"

#include <fmt/format.h>

namespace cafnode::risk {

std::vector<std::string> verify(const rule_book& rules) {
  std::vector<std::string> findings;
  for (const auto& [number, lease] : rules.leases())
    if (number > rules.last_lease() || lease.holders.empty() || rules.find_key(lease.key) == nullptr)
      findings.push_back(fmt::format("lease {} of the key {}", number, lease.key));
  for (const auto& [scope, flatten] : rules.flattens())
    if (!rules.halts().contains(scope))
      findings.push_back("the halt of the flatten of " + scope);
  for (const auto& [name, row] : rules.positions().rows())
    if (row.number > rules.positions().last() || (row.is_certain && !row.doubt.is_zero()))
      findings.push_back(fmt::format("the row of {} for {}", row.scope, position_name(row.instrument, row.pool)));
  return findings;
}

} // namespace cafnode::risk
