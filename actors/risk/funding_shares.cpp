#include "actors/risk/funding_shares.hpp"

namespace cafnode::risk {

namespace {

using base::numeric;
using named_sizes = std::map<std::string, numeric>;

/// Deribit pays once a day for all hours before it, so also when nothing is held any more. Then all get the same.
/// The empty name stands for the rest of the whole.
named_sizes divide(numeric amount, named_sizes sizes) {
  numeric net;
  for (const auto& [name, size] : sizes)
    net += size;
  numeric weights;
  for (auto& [name, size] : sizes) {
    size = net.is_zero() ? numeric::whole(name.empty() ? 0 : 1) : std::max(numeric{}, net > numeric{} ? size : -size);
    weights += size;
  }
  for (auto& [name, size] : sizes) {
    const auto share = multiply_divide(amount, size, weights, base::rounding::nearest);
    weights = weights - size;
    amount = amount - share;
    size = share;
  }
  std::erase_if(sizes, [](const auto& each) { return each.first.empty() || each.second.is_zero(); });
  return sizes;
}

/// By key; the empty key is the whole pool. Without those that had been closed for over a day.
named_sizes sizes_at(const pool_holdings& pool, const venues::funding_payment& payment,
                     const std::vector<pool_fill>& fills) {
  named_sizes sizes;
  for (const auto& [holder, row] : pool.profits.rows)
    if (holder.first == payment.instrument && (!row.total.size.is_zero() || row.day >= payment.at_ms / day_ms - 1))
      sizes[holder.second] = pool.size_of(holder.first, holder.second);
  for (const auto& [name, fill] : fills)
    if (name == pool.name && fill.instrument == payment.instrument && fill.what.at_ms > payment.at_ms)
      for (auto& [key, size] : sizes)
        if (key.empty() || key == orders::key_of_id(fill.id))
          size = size - fill.what.position_change(fill.side);
  return sizes;
}

} // namespace

std::vector<command::book_profit> funding_shares(const holdings& held, const std::string& account,
                                                 const venues::funding_payment& payment,
                                                 const std::vector<pool_fill>& fills) {
  named_sizes pools;
  std::map<std::string, named_sizes> unpaid;
  for (const auto& pool : held.pools) {
    const auto funded = pool.profits.funded_ms.find(payment.instrument);
    auto sizes = pool.account == account ? sizes_at(pool, payment, fills) : named_sizes{};
    if (sizes.empty() || funded == pool.profits.funded_ms.end())
      continue;
    pools[pool.name] = sizes[{}];
    pools[{}] = pool.outside_size(payment.instrument);
    if (pool.profits.lacks_payment(payment.instrument, payment.id, payment.at_ms, payment.is_fee))
      unpaid[pool.name] = std::move(sizes);
  }
  std::vector<command::book_profit> shares;
  for (const auto& [pool, share] : divide(payment.amount, pools)) {
    const auto keys = unpaid.find(pool);
    if (keys == unpaid.end())
      continue;
    auto& keyless = keys->second[{}];
    for (const auto& [key, size] : keys->second)
      keyless += key.empty() ? numeric{} : -size;
    auto parts = divide(share, keys->second);
    parts[{}] = share;
    shares.push_back({pool, payment.instrument, payment.at_ms, {}, {parts.begin(), parts.end()}, payment.currency});
    shares.back().is_fee = payment.is_fee;
    shares.back().id = payment.id;
  }
  return shares;
}

} // namespace cafnode::risk
