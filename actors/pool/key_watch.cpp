#include "actors/pool/key_watch.hpp"

namespace cafnode::pool {

std::string key_watch::pool_with_new_id(const pool_state& state, base::time_point now) {
  if (now < due_)
    return {};
  due_ = now + read_every;
  const auto found = std::ranges::find_if(offers_, [&](const pool_offer& each) { return has_new_id(state, each); });
  return found != offers_.end() ? found->spec.name : std::string{};
}

bool key_watch::has_new_id(const pool_state& state, const pool_offer& offer) const {
  const auto& offered = offer.spec;
  const auto* logged = row_of(state.tables().pools, offered.name);
  const bool is_down_here = std::ranges::any_of(state.tables().connections, [&](const auto& each) {
    return each.second.pool == offered.name && each.second.node == node_ && !each.second.said.is_live;
  });
  if (logged == nullptr || (logged->spec.identity == offered.identity && !is_down_here))
    return false;
  const auto identity = with_current_id(offer).spec.identity;
  return identity != offered.identity &&
         (state.tables().is_one_account(identity, logged->spec.identity) || state.live_orders(offered.name) == 0);
}

} // namespace cafnode::pool
