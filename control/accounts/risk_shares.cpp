#include "control/accounts/risk_shares.hpp"

#include <algorithm>

namespace cafnode::control {

namespace {

base::numeric share_of(base::numeric part, base::numeric whole) {
  return quotient(part, whole, base::rounding::toward_zero);
}

} // namespace

risk::figure loss_share(const risk::scope_view& holder) {
  if (!holder.limit || (!holder.loss && !holder.is_limit_reached))
    return std::nullopt;
  return std::max(share_of(holder.loss.value_or(base::numeric{}), holder.limit->amount),
                  base::numeric::whole(holder.is_limit_reached ? 1 : 0));
}

base::numeric protected_share(const risk::position_view& position) {
  return position.size.is_zero() ? base::numeric::whole(1)
                                 : share_of(position.protected_size, position.size).magnitude();
}

risk::figure margin_share(risk::figure margin, base::numeric equity) {
  if (!margin || margin->is_zero())
    return margin;
  return equity > base::numeric{} ? share_of(*margin, equity) : base::numeric::most();
}

risk::figure liquidation_distance(risk::figure mark_price, risk::figure liquidation_price) {
  if (!mark_price || mark_price->is_zero() || !liquidation_price || liquidation_price->is_zero())
    return std::nullopt;
  return share_of(*liquidation_price - *mark_price, *mark_price).magnitude();
}

} // namespace cafnode::control
