#pragma once

#include "apps/ctl/views.hpp"

namespace cafnode::ctl {

/// Of `GET /accounts`, and of `GET /orders` for the live orders, which may be null.
/// `is_whole`: it has all pools, so they can be compared with the exchanges' positions.
[[nodiscard]] std::string accounts_text(const value& accounts, const value& orders, const look& how, bool is_whole);

/// Of the same two: the stops that exceed their position. The exchange holds them only to the account's.
[[nodiscard]] std::string oversized_text(const value& accounts, const value& orders, const look& how);

/// Of `GET /strategies`: a line for each uncertain position that no limit restricts.
[[nodiscard]] std::string uncertain_lines(const value& strategies, const look& how);

/// Of `POST /flatten`. `whose` is "key maker".
[[nodiscard]] std::string flatten_text(const value& result, const std::string& whose, const look& how);

/// "500 USDT, then flattened within 1%", of a key or pool that has a `loss_limit`; empty: it has none.
[[nodiscard]] std::string loss_limit_text(const value& limited);

} // namespace cafnode::ctl
