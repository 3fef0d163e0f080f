#include "actors/risk/operator_closes.hpp"

#include <algorithm>

namespace cafnode::risk {

namespace {

using base::numeric;

bool is_offset(const pool_holdings& pool, const std::string& instrument) {
  const auto side = pool.outside_size(instrument) > numeric{} ? venues::side::buy : venues::side::sell;
  return pool.outside.contains(instrument) && closable(pool.keyless_size(instrument), side) > numeric{};
}

} // namespace

bool may_have_closed_outside(const pool_holdings& pool) {
  return std::ranges::any_of(pool.outside, [&pool](const auto& each) { return is_offset(pool, each.first); });
}

std::vector<command::position_moved>
find_operator_closes(const holdings& held, const pool_holdings& pool, const std::vector<pool_fill>& fills,
                     std::int64_t since_ms, const std::function<bool(const orders::told_fill&)>& is_reduce_only) {
  std::vector<command::position_moved> closes;
  std::map<std::string, numeric> sizes_after; // without a key, by instrument: right after the fill in hand
  for (auto at = fills.rbegin(); at != fills.rend(); ++at) {
    const auto& [name, fill] = *at;
    if (name != pool.name || orders::is_keyed_id(fill.id) || !is_offset(pool, fill.instrument))
      continue;
    const auto* outside =
        entry_of(held.rules->positions().outside(), account_instrument{pool.account, fill.instrument});
    if (fill.what.at_ms < std::max(since_ms, outside != nullptr ? outside->traded_ms : 0))
      continue;
    auto& size = sizes_after.try_emplace(fill.instrument, pool.keyless_size(fill.instrument)).first->second;
    const auto opened = std::min(fill.what.amount, -closable(size, fill.side));
    size += -fill.what.position_change(fill.side);
    command::position_moved close{.account = pool.account,
                                  .instrument = fill.instrument,
                                  .cause = position_cause::operator_close,
                                  .id = "fill " + fill.what.trade_id + " of order " + fill.what.order_id,
                                  .change = closable(opened, fill.side),
                                  .since_ms = fill.what.at_ms,
                                  .at_ms = fill.what.at_ms,
                                  .pools = pools_beside(held, pool),
                                  .price = fill.what.price,
                                  .changes_rows = true};
    if (opened > numeric{} && closable(pool.outside_size(fill.instrument), fill.side) > numeric{} &&
        fill.purpose != orders::purpose::hedge && !held.rules->positions().knows(close) && is_reduce_only(fill))
      closes.insert(closes.begin(), std::move(close));
  }
  return closes;
}

} // namespace cafnode::risk
