#pragma once

#include "actors/risk/rate_meters.hpp"
#include "actors/risk/rule_book.hpp"

// Keys, limits, halts and leases in formats 3 to 6: see flat_reader.hpp.
namespace cafnode::migrate {

// False: the bytes are not whole.
[[nodiscard]] bool read(std::string_view bytes, risk::rule_book& rules);
[[nodiscard]] bool read(std::string_view bytes, risk::rate_meters& rates);

/// Writes a flat change of the rules as today's. Other bytes stay as they are.
void convert_change(std::string& bytes);

} // namespace cafnode::migrate
