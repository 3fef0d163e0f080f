#pragma once

#include "chaos/judge/judge.hpp"

namespace cafnode::chaos {

class world;

/// What the lives have to go through to prove anything: over a few hundred each is above zero.
inline constexpr std::array<std::string_view, 12> pool_teeth{"orders",
                                                             "placed_again",
                                                             "replaced",
                                                             "moved",
                                                             "adopted",
                                                             "proven_absent",
                                                             "refused_by_valid_until",
                                                             "stopped_by_fence",
                                                             "hedged",
                                                             "distributed",
                                                             "found_without_record",
                                                             "held_to_bound"};

/// Adds how often each hazard of a pool has occurred in a run that is over.
void count_pool_hazards(world& run, const exchange_story& story, std::map<std::string_view, std::size_t>& counts);

/// Whether the order's cancel timer had run out shortly before it was placed. OKX cancels some seconds after that.
[[nodiscard]] bool follows_lapse(const exchange_story& story, const logged_order& order);

} // namespace cafnode::chaos
