#pragma once

#include "chaos/judge/testimony.hpp"

namespace cafnode::chaos {

inline constexpr std::string_view standby_trouble = "not_master";

/// Adds a trouble for each time in which `node`, by its events, was not master: it may place nothing then, so nothing
/// is late. That there is a master at all is a rule of its own.
void excuse_standby(testimony& told, const std::string& node);

} // namespace cafnode::chaos
