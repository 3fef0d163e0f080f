#pragma once

#include "actors/risk/account_view.hpp"
#include "control/node_views.hpp"

#include <string>
#include <vector>

namespace cafnode::control {

/// A reduce-only stop that is wanted, and waits for its trigger.
struct waiting_stop {
  std::string pool;
  std::string key; // empty: it has none
  std::string instrument;
  venues::side side = venues::side::sell;
  venues::stop_kind kind = venues::stop_kind::stop_loss;
  base::numeric amount;
  bool is_protective = false;
  bool follows_position = false;
};

/// Of the pools, and of this node's own connections. It reads all live orders.
[[nodiscard]] std::vector<waiting_stop> waiting_stops(const node_views& views);

/// Sentences on what does not add up in the view that answers this query. Pure.
[[nodiscard]] std::vector<std::string> account_warnings(const risk::account_view& view,
                                                        const risk::account_query& query,
                                                        const std::vector<waiting_stop>& stops);

} // namespace cafnode::control
