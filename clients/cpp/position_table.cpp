#include "clients/cpp/position_table.hpp"

#include "runtime/base/spelling.hpp"

#include <algorithm>

namespace cafnode::strategy {

namespace {

template<class Map>
number sum_of(const Map& sizes) {
  number sum;
  for (const auto& each : sizes)
    sum += each.second;
  return sum;
}

} // namespace

number position_table::unlogged_in(const holding& which) const {
  const auto found = unlogged_.find(which);
  return found != unlogged_.end() ? sum_of(found->second) : number{};
}

number position_table::set(const position_row& logged) {
  const auto size = logged.size + unlogged_in({logged.key, logged.pool, logged.instrument});
  auto& shown = sizes_[{logged.key, logged.instrument}][logged.pool];
  totals_[logged.instrument] += size - shown;
  shown = size;
  return size;
}

number position_table::take_early(const fill& one, number change, bool is_new) {
  const holding which{one.key, one.pool, one.instrument};
  const auto logged = sizes_[{one.key, one.instrument}][one.pool] - unlogged_in(which);
  if (is_new)
    unlogged_[which][{one.order_id, one.trade_id}] = change;
  return set({one.key, one.pool, one.instrument, logged});
}

number position_table::take_logged(const fill& one) {
  unlogged_[{one.key, one.pool, one.instrument}].erase({one.order_id, one.trade_id});
  return set({one.key, one.pool, one.instrument, one.position});
}

void position_table::clear() {
  *this = {};
}

number position_table::in_pool(std::string_view pool, std::string_view instrument) const {
  number sum;
  for (const auto& [of, by_pool] : sizes_)
    if (const auto found = by_pool.find(pool);
        base::equal_ignoring_case(of.second, instrument) && found != by_pool.end())
      sum += found->second;
  return sum;
}

bool position_table::has_pool(std::string_view pool) const {
  return std::ranges::any_of(sizes_, [pool](const auto& each) { return each.second.contains(pool); });
}

} // namespace cafnode::strategy
