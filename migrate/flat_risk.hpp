#pragma once

#include "actors/risk/rate_meters.hpp"
#include "actors/risk/rule_book.hpp"

// Keys, limits, halts and leases in formats 3 to 6: see codec.hpp.
namespace cafnode::old_formats {

// Readers give false where the bytes are not whole. Writers give none where these formats cannot hold the value.
[[nodiscard]] bool read(std::string_view bytes, risk::command::any& command);
[[nodiscard]] bool read(std::string_view bytes, risk::rule_book& rules);
[[nodiscard]] bool read(std::string_view bytes, risk::rate_meters& rates);
[[nodiscard]] std::optional<std::string> written(const risk::command::any& command);
[[nodiscard]] std::optional<std::string> written(const risk::rule_book& rules);
[[nodiscard]] std::optional<std::string> written(const risk::rate_meters& rates);

} // namespace cafnode::old_formats
