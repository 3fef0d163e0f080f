#pragma once

#include "runtime/base/numeric.hpp"
#include "runtime/exact_json/value.hpp"

#include <cstdint>
#include <optional>

/// Messages that are too rare to need a walk of their own are read whole, by the general reader.
namespace cafnode::venues::json {

class reader;

using tree = exact_json::value;

/// Reads the value before which the reader stands.
bool read_tree(reader& in, tree& to);

/// The number before which the reader stands, for a figure that must not cost its record. The reader stays.
[[nodiscard]] std::optional<base::numeric> figure_at(const reader& in) noexcept;

} // namespace cafnode::venues::json

/// An exchange's number may stand in quotes.
namespace cafnode::venues {

[[nodiscard]] std::optional<base::numeric> exact_in(const json::tree& number) noexcept;
[[nodiscard]] std::optional<base::numeric> rounded_in(const json::tree& number) noexcept;
/// 0: it is none, or negative.
[[nodiscard]] std::int64_t whole_in(const json::tree& number) noexcept;

} // namespace cafnode::venues
