#pragma once

#include "actors/pool/pool_board.hpp"
#include "actors/pool/pool_offer.hpp"
#include "actors/pool/state/pool_state.hpp"
#include "control/push/config_plan.hpp"

#include <string>
#include <vector>

namespace cafnode::control {

struct pool_comparison {
  const std::vector<pool::pool_offer>& before;
  const std::vector<pool::pool_offer>& after;
  const std::vector<conf::change>& changes; // between the configurations that they are of
  market_lookup last_market{};              // for pools that were removed earlier; may be empty
};

/// What other offers do to each pool on `node`. Pools that stay as they are are left out. Pure.
[[nodiscard]] std::vector<planned_pool> plan_pools(const pool_comparison& offers, const pool::pool_state& state,
                                                   const std::string& node);

/// Why a new or changed hedge rule of this pool cannot be right, by the instruments that the node has read; empty: all
/// can. Pure.
[[nodiscard]] std::string why_hedge_is_wrong(const pool_comparison& offers, const pool::pool_picture& picture,
                                             const std::string& name);

} // namespace cafnode::control
