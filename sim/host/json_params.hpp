#pragma once

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::sim {

/// JSON text as a value; no value when it is not JSON. Numbers that are not whole stay text (see
/// sim/host/exact_json.hpp).
[[nodiscard]] std::optional<boost::json::value> parse_json(std::string_view text);

/// `value` as JSON text; numbers kept as text come out as they were written.
[[nodiscard]] std::string json_text(const boost::json::value& value);

// Readers of untrusted parameters: no value when it is missing or cannot be read as such.
[[nodiscard]] std::optional<std::int64_t> integer_param(const boost::json::object& params, std::string_view name);
[[nodiscard]] std::optional<std::string> text_param(const boost::json::object& params, std::string_view name);
/// The same text of at most `bytes_max` bytes, cut between characters.
[[nodiscard]] std::string short_text(const boost::json::object& params, std::string_view name, std::size_t bytes_max);
[[nodiscard]] bool true_param(const boost::json::object& params, std::string_view name);

} // namespace cafnode::sim
