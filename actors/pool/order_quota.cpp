#include "actors/pool/order_quota.hpp"

#include "actors/pool/cancel_quota.hpp"
#include "actors/pool/plan/shares.hpp"

namespace cafnode::pool {

namespace {

bool counts_orders(const venues::rate_rule& rule) {
  return (rule.endpoints & ~(venues::endpoint_cancel | venues::endpoint_cancel_batch | venues::stop_endpoints)) != 0;
}

/// What stays of the account's limit if all nodes round their parts up.
std::int64_t slots_left(const keeper_context& at, const pool_offer& offer, const venues::rate_rule& rule) {
  return rule.limit * 100 / offer.each.exchange->rate.use_percent - (rule.limit + std::ssize(at.tables().nodes) - 1);
}

bool has_spare_slots(const keeper_context& at, const pool_offer& offer) {
  return !has_sibling_entry(at, offer) && std::ranges::all_of(offer.spec.limits.rules, [&](const auto& rule) {
    return !counts_orders(rule) || slots_left(at, offer, rule) >= 0;
  });
}

/// What each node leaves of its share before it rounds up, in thousandths. It is half a slot where rounding up would
/// leave no request for others on the account, so that parts are rounded to the nearest there.
std::uint32_t held_back(const keeper_context& at, const pool_offer& offer) {
  std::int64_t half = 0;
  for (const auto& rule : offer.spec.limits.rules)
    if (counts_orders(rule) && rule.limit != 0 && slots_left(at, offer, rule) == 0)
      half = std::max(half, (500 + rule.limit - 1) / rule.limit);
  return static_cast<std::uint32_t>(half);
}

/// A node uses one slot of each limit however small its share is, so its share has to pay for that one. A new home
/// needs a second, since its marker would hold up its first order for a whole window. So that is lent only in need.
std::uint32_t least_share(const keeper_context& at, const pool_offer& offer) {
  std::int64_t least = 0;
  for (const auto& rule : offer.spec.limits.rules)
    if (counts_orders(rule) && rule.limit != 0)
      least = std::max(least, (1000 + rule.limit - 1) / rule.limit);
  const auto slot = static_cast<std::uint32_t>(least);
  const bool is_needed = std::ranges::any_of(at.tables().nodes, [&offer](const auto& node) {
    return node.second.said.demand_of(offer.spec.account) == rate_demand::short_of;
  });
  if (has_spare_slots(at, offer))
    return held_back(at, offer) + (is_needed ? 0 : slot + 1);
  return is_needed ? slot : 2 * slot;
}

} // namespace

std::optional<session::order_share> order_quota_of(const keeper_context& at, const std::string& account) {
  const auto* own = row_of(at.tables().nodes, at.inputs.node);
  if (own == nullptr || !at.tables().has_order_shares(account))
    return std::nullopt;
  const auto offer = std::ranges::find_if(at.offers, [&](const auto& each) { return each.spec.account == account; });
  const auto share = own->share_of(orders_of(account));
  // Where the exchange counts requests in windows, there is nothing to save.
  const bool sizes_bucket = offer != at.offers.end() && !offer->spec.limits.rules.empty();
  if (offer == at.offers.end() || !has_spare_slots(at, *offer))
    return session::order_share{share, false, sizes_bucket};
  const auto kept =
      std::min(share, held_back(at, *offer)); // a small share has its one slot, and times are scaled by it
  return session::order_share{std::max(share - kept, kept), true, sizes_bucket};
}

std::vector<command::grant> order_grants(const keeper_context& at) {
  std::set<std::string_view> accounts;
  std::vector<command::grant> grants;
  for (const auto& [name, pool] : at.tables().pools) {
    // A master that does not offer the pool does not know the exchange's limits, and takes nothing from any node.
    const auto* offer = find_offer(at.offers, name);
    if (pool.spec.count != 0 && accounts.insert(pool.spec.account).second)
      std::ranges::move(next_order_grants(at.tables(), at.picture.seen, pool.spec.account,
                                          offer != nullptr ? least_share(at, *offer) : 1000),
                        std::back_inserter(grants));
  }
  return grants;
}

} // namespace cafnode::pool
