#pragma once

#include "chaos/judge/testimony.hpp"

#include <map>
#include <string>
#include <string_view>

namespace cafnode::chaos {

/// All that the exchange logged and all that nodes told of one life, by time, a line each. For people.
[[nodiscard]] std::string whole_story(std::string_view audit, const testimony& told,
                                      const std::multimap<std::int64_t, std::string>& more = {});

} // namespace cafnode::chaos
