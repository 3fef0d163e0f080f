#pragma once

#include "actors/risk/account_view.hpp"

// How near each risk is to its bound, as a share in which 1 is the whole. The page, cafctl and the metrics show these.
// What cannot be known has no share. Pure.
namespace cafnode::control {

/// A limit that was reached stays so when the prices recover.
[[nodiscard]] risk::figure loss_share(const risk::scope_view& holder);
/// A closed position needs no stop.
[[nodiscard]] base::numeric protected_share(const risk::position_view& position);
/// Any margin is the largest number of times an equity that is gone.
[[nodiscard]] risk::figure margin_share(risk::figure margin, base::numeric equity);
/// How far the mark price has to move. An exchange states a price of zero where it has none.
[[nodiscard]] risk::figure liquidation_distance(risk::figure mark_price, risk::figure liquidation_price);

} // namespace cafnode::control
