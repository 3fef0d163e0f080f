#pragma once

#include "actors/orders/fill_feed.hpp"
#include "actors/risk/holdings.hpp"
#include "actors/venues/market_data.hpp"

namespace cafnode::risk {

/// A fill, and the name of its pool.
using pool_fill = std::pair<std::string, orders::told_fill>;

/// Divides an account's payment among its pools, and each pool's share among its keys: by size, among those that were
/// on the side of the whole at that time. `fills` are the latest of `held`; those after the payment are taken back.
/// Pure.
[[nodiscard]] std::vector<command::book_profit> funding_shares(const holdings& held, const std::string& account,
                                                               const venues::funding_payment& payment,
                                                               const std::vector<pool_fill>& fills);

} // namespace cafnode::risk
