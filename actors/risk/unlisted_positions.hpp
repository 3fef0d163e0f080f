#pragma once

#include "actors/risk/holdings.hpp"

#include <optional>

namespace cafnode::risk {

/// `held` with orders::assumed_rules for the positions of this scope whose exchange has not listed its instruments, so
/// that a target can close them. None: there are no such positions. Nor are rules assumed where the scope is both long
/// and short, since only the list tells which positions offset each other.
[[nodiscard]] std::optional<holdings> with_assumed_rules(const holdings& held, std::string_view scope,
                                                         const flatten_rule& rule, const mark_source& marks);

} // namespace cafnode::risk
