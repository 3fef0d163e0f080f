#pragma once

#include "runtime/base/result.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace cafnode::ctl {

inline constexpr std::size_t addresses_max = 64;

/// The addresses in the value of --addr or CAF_ADDR, in their order and each once. Commas, semicolons, blanks and line
/// ends separate them. Quotes, the brackets of a JSON or YAML list and `#` comments are dropped. A socket's path may
/// hold blanks. The fault names the word that is no address. Pure.
[[nodiscard]] base::result<std::vector<std::string>, std::string> split_addresses(std::string_view text);

} // namespace cafnode::ctl
