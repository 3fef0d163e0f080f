#include "actors/risk/split_watch.hpp"

namespace cafnode::risk {

namespace {

bool has_jumped(base::numeric from, base::numeric to) {
  return !from.is_zero() &&
         (to - from).magnitude() >= multiply_divide(from.magnitude(), base::numeric::whole(split_watch::jump_percent),
                                                    base::numeric::whole(100), base::rounding::nearest);
}

} // namespace

std::set<std::string> split_watch::awaited(const holdings& held, const std::string& scope, const mark_source& marks,
                                           const reading_source& readings, base::time_point now) const {
  std::set<std::string> accounts;
  for (const auto& pool : held.pools)
    for (const auto& [holder, row] : pool.profits.rows) {
      const auto& [instrument, key] = holder;
      const auto* listed = pool.rules_of(instrument);
      if (key != key_in(scope) || !reaches(scope, pool.name) || !row.is_open() || listed == nullptr ||
          listed->kind != "future" || listed->is_inverse)
        continue;
      const auto mark = marks(pool.exchange, instrument);
      const auto* stored = entry_of(pool.profits.values.prices, instrument);
      if (!mark || !(has_jumped(row.last_price, *mark) || (stored != nullptr && has_jumped(stored->value, *mark))))
        continue;
      const auto reading = readings(pool.account);
      const bool is_read = reading && reading->asked_at >= breached_;
      const auto counted = account_size(held, pool.account, instrument) + pool.outside_size(instrument);
      if (is_read ? reading->size_of(instrument) != counted && now < breached_ + explanation_max
                  : now < breached_ + reading_max)
        accounts.insert(pool.account);
    }
  return accounts;
}

} // namespace cafnode::risk
