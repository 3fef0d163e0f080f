#pragma once

#include "runtime/base/numeric.hpp"

#include <cstddef>

namespace cafnode::base {

/// A sign, 21 digits, a point and 18 places.
inline constexpr std::size_t numeric_chars_max = 41;

/// Writes the shortest exact text of `value` to `at`, which has room for `numeric_chars_max`. Gives its end.
[[nodiscard]] char* write_numeric(char* at, numeric value) noexcept;

} // namespace cafnode::base
