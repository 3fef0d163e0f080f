#pragma once

#include "chaos/judge/rules.hpp"

namespace cafnode::chaos {

/// After a state was put back that lacks any order, each connection raises an alarm and finds what has traded since,
/// before it is live.
void find_unnoticed_rollbacks(const case_file& all, findings& out);

/// The excuse for this finding of that rule, if a state that was put back explains it. It explains that answers and
/// events since the copy are forgotten, and never that an order is placed twice, or against its user's word.
[[nodiscard]] std::optional<excuse> rollback_excuse(const case_file& all, std::string_view rule,
                                                    const rule_finding& found);

namespace plant {
bool unnoticed_rollback(written_life& life);
} // namespace plant

} // namespace cafnode::chaos
