#pragma once

#include "actors/venues/registry.hpp"

#include <cstdint>
#include <vector>

namespace cafnode::pool {

/// What the bounds of a takeover and of a cancel need of a pool's exchange. A node has it from its own configuration;
/// the defaults are Deribit's.
struct venue_terms {
  std::int64_t lag_max_ms = venues::proof_rules{}.lag_max_ms;
  venues::takeover_costs costs{};
  bool adopts = false;                         // the orders of a lost node go on resting
  std::int64_t places_per_kilosecond = 0;      // of the account, by a rule beside its credits; 0: there is none
  std::chrono::milliseconds cancel_after{0};   // the exchange ends them when its timer is not renewed; 0: it has none
  std::chrono::milliseconds list_gap{0};       // before the open orders can be listed again
  bool cancels_absent = false;                 // an order that was proven absent is cancelled before it is placed again
  std::vector<venues::rate_rule> rate_rules{}; // of the account, as rate_limits::rules
  std::uint32_t headroom = 250;                // of the account above the nodes' limits, in thousandths of those
  bool needs_marker = false;                   // as of venues::proof_rules
  venues::wide_lists wide_lists{};
};

} // namespace cafnode::pool
