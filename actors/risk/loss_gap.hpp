#pragma once

#include "runtime/base/numeric.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>

namespace cafnode::risk {

using position_place = std::pair<std::string, std::string>; // pool and instrument

/// What one node lacks to check the loss limit of a key or a pool by fresh values. Its connections send no order of
/// that scope which would add to a risk that the limit cannot see.
struct loss_gap {
  std::string lacks{};                  // "a fresh mark price of ETHUSDT at bybit"
  bool is_whole_scope = false;          // otherwise only `positions` are reduce-only
  std::set<position_place> positions{}; // that have an old price or rate
  /// What the scope holds. It can be closed without the flag reduce-only, which spot pairs and combinations lack, and
  /// which the exchange refuses while another key holds more of the other side.
  std::map<position_place, base::numeric> sizes{};
  bool has_lasted = false; // so long that the resting orders which add to that risk are cancelled too
  /// Of a pool's gap that has lasted: what each key holds, since the keys' exits stay.
  std::map<std::string, std::map<position_place, base::numeric>, std::less<>> sizes_by_key{};
};

using loss_gaps = std::map<std::string, loss_gap, std::less<>>; // by scope

} // namespace cafnode::risk
