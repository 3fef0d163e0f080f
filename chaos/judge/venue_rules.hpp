#pragma once

#include "chaos/judge/rules.hpp"

#include <string_view>

namespace cafnode::chaos {

/// No request leaves an address once the nodes have had time to learn of its ban.
void find_knocks(const case_file& all, findings& out);

/// How many requests may be refused for their rate. A new connection cannot know when the last one renewed the timer,
/// or how many others check their account.
[[nodiscard]] std::size_t overruns_allowed(const exchange_story& exchange, const bounds& limits);

/// Whether queries could still deny this order when its deadline and the whole of `orders.query_lag` were over.
[[nodiscard]] bool was_hidden_too_long(const exchange_story& exchange, const bounds& limits, const logged_order& order);

/// Whether the exchange lagged by more than the nodes are told it can, which explains this finding. That explains a
/// wrong proof of absence or a false alarm about a position. It explains a second order only where labels are freed.
[[nodiscard]] bool is_excused_by_lag(const case_file& all, std::string_view rule, const finding& found);

namespace plant {

bool knock(written_life& life);

} // namespace plant

} // namespace cafnode::chaos
