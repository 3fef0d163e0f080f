#include "actors/risk/contradictions.hpp"

#include "actors/risk/rule_book.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::risk {

namespace {

/// Of the chosen positions in that instrument.
template<class Choice>
base::numeric sum_held(const std::vector<scope_view>& scopes, const std::string& instrument, Choice is_chosen) {
  base::numeric sum;
  for (const auto& scope : scopes)
    for (const auto& row : scope.positions)
      if (row.instrument == instrument && is_chosen(row))
        sum += row.size;
  return sum;
}

bool moves_away(base::numeric from, base::numeric to, base::numeric witness) {
  return (to - witness).magnitude() > (from - witness).magnitude();
}

} // namespace

std::vector<std::string> contradictions(const account_view& before, const command::set_position& what) {
  const auto key = key_in(what.scope);
  const auto is_in_pool = [&what](const position_view& row) { return row.pool == what.pool; };
  const auto of_pool = sum_held(before.pools, what.instrument, is_in_pool);
  const auto of_keys = sum_held(before.keys, what.instrument, is_in_pool);
  std::vector<std::string> all;
  if (!key.empty()) {
    const auto next = what.size + sum_held(before.keys, what.instrument,
                                           [&](const position_view& row) { return is_in_pool(row) && row.key != key; });
    if (moves_away(of_keys, next, of_pool))
      all.push_back(
          fmt::format("the keys of {} now hold {} together, and the pool holds {}: check the size and its sign, "
                      "or set the others too",
                      what.pool, next.to_string(), of_pool.to_string()));
    return all;
  }
  if (!of_keys.is_zero() && moves_away(of_pool, what.size, of_keys))
    all.push_back(fmt::format("this sets the pool's own position, and its keys still hold {}: `--key` sets a key's",
                              of_keys.to_string()));
  for (const auto& account : before.accounts) {
    const auto stated =
        std::ranges::find(account.report.positions, what.instrument, &venues::position_report::instrument);
    if (std::ranges::count(account.pools, what.pool) == 0 || stated == account.report.positions.end())
      continue;
    const auto counted = sum_held(before.pools, what.instrument,
                                  [&account](const position_view& row) { return row.account == account.name; });
    if (const auto next = counted - of_pool + what.size; moves_away(counted, next, stated->size))
      all.push_back(fmt::format("{} held {} at its last reading, and these nodes now count {}", account.name,
                                stated->size.to_string(), next.to_string()));
  }
  return all;
}

} // namespace cafnode::risk
