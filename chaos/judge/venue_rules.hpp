#pragma once

#include "chaos/judge/rules.hpp"

#include <string_view>

namespace cafnode::chaos {

/// No request leaves an address once the nodes have had time to learn of its ban.
void find_knocks(const case_file& all, findings& out);

/// The requests that the exchange refused for their rate although no fault had ordered that, each with its excuse if
/// it has one. `troubles` are the faults of the nodes; `is_cluster`: there are several.
[[nodiscard]] findings overruns_in(const exchange_story& exchange, const bounds& limits,
                                   const std::vector<trouble>& troubles, bool is_cluster);

/// Whether this fault lasted at some time between the two, and may delay or lose an answer of the exchange.
[[nodiscard]] bool may_keep_answer(const trouble& one, std::int64_t from_us, std::int64_t to_us);

/// Whether an alarm says that what a loss left of an order is too small, or was taken and then rejected.
[[nodiscard]] bool is_refused_remainder(std::string_view cause);

/// Whether the exchange's log bears that out: this order had traded in part, or its replacement has arrived.
[[nodiscard]] bool may_be_refused_again(const exchange_story& exchange, const logged_order& lost);

/// A marker ends as it arrives, and unfilled.
void find_risky_markers(const case_file& all, findings& out);

/// Whether the engine took this order when its deadline and the whole of `orders.query_lag` were over.
[[nodiscard]] bool was_taken_late(const exchange_story& exchange, const bounds& limits, const logged_order& order);

/// The excuse for this finding if the engine carried out a request long after its deadline. That explains a second
/// order only where labels are freed. Queries that lag explain nothing.
[[nodiscard]] std::optional<excuse> lag_excuse(const case_file& all, std::string_view rule, const rule_finding& found);

namespace plant {

bool knock(written_life& life);
bool risky_marker(written_life& life);

} // namespace plant

} // namespace cafnode::chaos
