#pragma once

#include "chaos/judge/judge.hpp"
#include "chaos/life/world.hpp"

#include <map>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// Holds the nodes of a pool to the rules of chaos/judge/conduct_rules.hpp. `checked` gets how many things each rule
/// that applies had to check.
[[nodiscard]] std::vector<violation> check_conduct(world& where, const exchange_story& exchange,
                                                   std::map<std::string_view, std::size_t>& checked);

} // namespace cafnode::chaos
