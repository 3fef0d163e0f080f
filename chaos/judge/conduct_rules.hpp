#pragma once

#include "chaos/judge/judge.hpp"
#include "chaos/judge/rules.hpp"

#include <span>

namespace cafnode::chaos {

/// The rules for exchanges that free labels, have cancel timers or listen keys, or warn before a ban. Each looks only
/// where it applies. They need nothing that users were told, so they hold for pools too.
[[nodiscard]] std::span<const rule> conduct_rules() noexcept;

/// By these rules alone. `checked` gets how many things each rule that applies had to check.
[[nodiscard]] std::vector<violation> check_conduct(const case_file& all,
                                                   std::map<std::string_view, std::size_t>& checked);

} // namespace cafnode::chaos
