#pragma once

#include "actors/pool/state/hedge_tables.hpp"
#include "actors/venues/instrument.hpp"
#include "chaos/judge/exchange_story.hpp"
#include "chaos/judge/judge.hpp"

namespace cafnode::chaos {

/// Of the target pool, from before the first fill. Zero is no limit.
struct hedge_limits {
  base::numeric amount{};
  base::numeric value{};
  base::numeric position{};
  std::int64_t until_us = 0; // when they were first asked to be lifted
};

/// What the nodes say at rest.
struct hedge_evidence {
  conf::hedge_rule rule;
  std::vector<std::pair<std::string, pool::hedge_row>> balances{}; // of that rule, by node
  venues::instrument_rules target{};
  base::numeric price{}; // of the target instrument, roughly
  std::int64_t rest_us = 0;
  hedge_limits limits{};
  bool is_size_wrong = false; // the rule makes a hedge worth 1,000 times its fill
};

/// Holds the second exchange's log against the first one's, with arithmetic of its own:
///
/// - `hedge_too_much`: at no time more was hedged than had been filled, both without their signs;
/// - `hedge_not_once`: at rest the converted fills, the hedges and what is owed add up to zero;
/// - `hedge_left`: what is owed then is too little for an order;
/// - `hedge_shown_wrong`: each node counts the fills and the hedged amount as the exchanges do;
/// - `hedge_hedged_again`: nothing is traded in other instruments;
/// - `hedge_over_limit`: no order, and no position, is beyond the target pool's limits;
/// - `hedge_overvalued`: a rule with a wrong size places no order;
/// - `hedge_wait_untold`: such a rule has raised its alarm, if it owes enough for an order.
///
/// Pure.
[[nodiscard]] std::vector<violation> check_hedges(const exchange_story& first, const exchange_story& second,
                                                  const hedge_evidence& told);

} // namespace cafnode::chaos
