#pragma once

#include "actors/risk/loss_gap.hpp"
#include "actors/risk/position_prices.hpp"
#include "actors/risk/rate_table.hpp"

// What holdings are worth. Where a fresh price or rate is missing, the last known one counts. Pure.
namespace cafnode::risk {

/// Without what the exchanges say of the accounts.
[[nodiscard]] account_view value_holdings(const holdings& held, const account_query& query, const rate_table& rates,
                                          const heard_marks& marks, std::int64_t now_ms);

struct day_loss {
  base::numeric loss{}; // a gain is negative
  /// `lacks` is empty if all values are fresh. With `is_whole_scope`, something has never had a value: a position
  /// without a mark price then counts at its last fill, and anything else is left out.
  loss_gap gap{};
  /// How much of the loss the positions without a fresh price may have made good: their whole worth, as if each price
  /// had doubled or gone to zero. None: a position cannot be valued at all.
  figure doubt = base::numeric{};
};

/// What a key's or a pool's scope holds, for loss_gap::sizes.
[[nodiscard]] std::map<position_place, base::numeric> sizes_in(const holdings& held, const std::string& scope);

using scope_currencies = std::map<std::string, std::string>;
using scope_losses = std::map<std::string, day_loss>;

/// The scopes that have a loss limit, each with the currency of that.
[[nodiscard]] scope_currencies loss_limited_scopes(const rule_book& rules);

/// Of keys' and pools' scopes, in one walk through the positions. It asks only for the prices that these figures need.
[[nodiscard]] scope_losses losses_of(const holdings& held, const scope_currencies& scopes, const rate_table& rates,
                                     const heard_marks& marks, std::int64_t now_ms);

} // namespace cafnode::risk
