#include "actors/risk/unlisted_positions.hpp"

#include "actors/orders/assumed_rules.hpp"
#include "actors/risk/closing_rules.hpp"
#include "actors/venues/combination_name.hpp"

namespace cafnode::risk {

std::optional<holdings> with_assumed_rules(const holdings& held, std::string_view scope, const flatten_rule& rule,
                                           const mark_source& marks) {
  std::optional<holdings> completed;
  bool is_long = false;
  bool is_short = false;
  for (std::size_t place = 0; place < held.pools.size(); ++place) {
    const auto& pool = held.pools[place];
    for (const auto& [holder, size] : pool.sizes) {
      const auto& [instrument, key] = holder;
      if (key != key_in(scope) || size.is_zero() || !reaches(scope, pool.name))
        continue;
      (size > base::numeric{} ? is_long : is_short) = true;
      const bool is_unlisted = !held.tables.contains(pool.exchange) && pool.rules_of(instrument) == nullptr &&
                               !venues::is_combination_name(instrument);
      const auto mark = is_unlisted ? marks(pool.exchange, instrument) : std::nullopt;
      if (!mark)
        continue;
      if (!completed)
        completed = held;
      // The limit is rounded towards the mark price, which leaves at least half of the slippage.
      const auto tick_max =
          multiply_divide(*mark, rule.slippage, base::numeric::whole(200), base::rounding::toward_zero);
      completed->pools[place].listed.emplace(instrument, orders::assumed_rules(instrument, tick_max));
    }
  }
  if (is_long && is_short && !rule.stop)
    completed.reset();
  return completed;
}

} // namespace cafnode::risk
