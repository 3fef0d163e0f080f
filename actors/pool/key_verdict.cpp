#include "actors/pool/key_verdict.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

std::string why_key_is_refused(const pool_state& state, const pool_spec& offer, const std::string& account) {
  const auto* logged = row_of(state.tables().pools, offer.name);
  const auto orders = state.live_orders(offer.name);
  if (logged == nullptr || orders == 0)
    return {};
  const auto* known = row_of(state.tables().accounts, logged->spec.identity);
  const auto of_pool = fmt::format("{} has {} live order{}", offer.name, orders, orders == 1 ? "" : "s");
  if (known != nullptr && !account.empty())
    return *known == account ? ""
                             : fmt::format("the new key is of account {}, and {} on account {}: take a key of that "
                                           "account, or cancel the orders first",
                                           account, of_pool, *known);
  if (logged->spec.identity == offer.identity)
    return {};
  return fmt::format("{}, and the exchange has not said which account {} belongs to (that takes a login with the scope "
                     "account:read): try again, or cancel the orders first",
                     of_pool, account.empty() ? "the new key" : "its present key");
}

} // namespace cafnode::pool
