#pragma once

#include "runtime/base/result.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

/// Values as people type them, in files, flags, variables and requests. What exchanges send is not read here. Each
/// error is the rest of a sentence that begins with the value's name, and never repeats the value. Pure.
namespace cafnode::base {

/// Only ASCII letters change.
[[nodiscard]] std::string to_lower(std::string_view text);

[[nodiscard]] bool equal_ignoring_case(std::string_view left, std::string_view right) noexcept;

/// Without spaces, tabs, line ends and no-break spaces at either end.
[[nodiscard]] std::string_view trim_blanks(std::string_view text) noexcept;

/// Without the UTF-8 byte order mark that some editors put first.
[[nodiscard]] std::string_view skip_byte_order_mark(std::string_view text) noexcept;

/// A number in JSON's spelling: `1_000` gives `1000`; `10.`, `+10` and ` 10` give `10`; `.5` gives `0.5`. A comma
/// between digits is an error, as it has two meanings. Anything else comes back for the caller's parser to reject.
[[nodiscard]] result<std::string, std::string> normalize_number(std::string_view text);

/// Numbers with units in any case, the largest unit first: `250ms`, `1.5s`, `10 s`, `1m30s`, `2 minutes`. Only `0`
/// needs no unit. The result is exact: a fraction of a millisecond is an error.
[[nodiscard]] result<std::chrono::milliseconds, std::string> parse_duration(std::string_view text);

/// The same for bytes, with B, KiB, MiB and GiB (or Ki, Mi, Gi). `KB` and `K` are errors: 1000 or 1024.
[[nodiscard]] result<std::uint64_t, std::string> parse_size(std::string_view text);

} // namespace cafnode::base
