#pragma once

#include "chaos/judge/judge.hpp"

#include <map>

namespace cafnode::chaos {

struct amount_findings {
  std::vector<violation> violations;
  std::map<std::string_view, std::size_t> teeth; // how many fills each rule had to check
};

/// Replays the fills of the exchange's log, and holds the nodes to what they were asked for:
///
/// - `exit_beyond_holder`: no reduce-only order closes more than its holder has. An exit that rests may be late to
///   follow its position by 3 s, or until 15 s after a fault. Two immediate exits of one holder have no such time.
/// - `request_overfilled`: the orders that close the rests of a holder's stops trade no more than those stops have
/// left.
///
/// The testimony only names the keys and the guard's orders, and says when a position was set or a fault lasted.
/// `has_hedges`: orders without a key may close the keys' positions on purpose.
[[nodiscard]] amount_findings check_amounts(const exchange_story& exchange, const testimony& told, bool has_hedges);

} // namespace cafnode::chaos
