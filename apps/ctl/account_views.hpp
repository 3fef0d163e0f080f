#pragma once

#include "apps/ctl/views.hpp"

namespace cafnode::ctl {

/// `orders` are the live orders, and may be null.
/// `is_whole`: it has all pools, so they can be compared with the exchanges' positions.
[[nodiscard]] std::string accounts_text(received<api::accounts> accounts, received<api::order_page> orders,
                                        const look& how, bool is_whole);

/// Of the same two: the stops that exceed their position. The exchange holds them only to the account's.
[[nodiscard]] std::string oversized_text(received<api::accounts> accounts, received<api::order_page> orders,
                                         const look& how);

/// A line for each uncertain position that no limit restricts.
[[nodiscard]] std::string uncertain_lines(received<api::strategies> strategies, const look& how);

/// `whose` is "key maker".
[[nodiscard]] std::string flatten_text(received<api::flatten_result> result, const std::string& whose, const look& how);

/// "500 USDT, then flattened within 1%", or empty for a limit that is null.
[[nodiscard]] std::string loss_limit_text(received<api::loss_limit> limit);

} // namespace cafnode::ctl
