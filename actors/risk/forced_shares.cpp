#include "actors/risk/forced_shares.hpp"

#include <array>

namespace cafnode::risk {

void apply_forced_shares(holdings& held) {
  constexpr int places_without_step = 10;
  // What rounding has left goes to the next row, so that the keys add up to their pool, and the pools to their account.
  std::map<std::array<std::string, 3>, base::numeric> remainders; // by account, instrument, and the pool of a key
  for (auto& pool : held.pools)
    for (auto& [holder, row] : pool.profits.rows) {
      if (row.forced.share.is_zero())
        continue;
      const auto& [instrument, key] = holder;
      const auto* listed = pool.rules_of(instrument);
      auto& remainder = remainders[{pool.account, instrument, key.empty() ? std::string{} : pool.name}];
      const auto exact = row.forced.share + remainder;
      const auto share = listed != nullptr && !listed->amount_step.is_zero()
                             ? exact.rounded_to(listed->amount_step, base::rounding::nearest)
                             : exact.rounded(places_without_step);
      remainder = exact - share;
      pool.sizes[holder] += share;
      row.forced.share += -share; // the tallies keep their exact size
      pool.profits.stamp.renew();
    }
}

} // namespace cafnode::risk
