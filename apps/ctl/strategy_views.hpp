#pragma once

#include "apps/ctl/views.hpp"

#include <string>

namespace cafnode::ctl {

// Keys, limits, halts and market data as text for a person. Pure.

[[nodiscard]] std::string new_key_text(const value& made);
[[nodiscard]] std::string keys_text(const value& strategies, const look& how);
[[nodiscard]] std::string limits_text(const value& strategies, const look& how);
/// One line for each of the document's "halts".
[[nodiscard]] std::string halt_lines(const value& document, const look& how);

[[nodiscard]] std::string ticker_text(const value& ticker, const look& how);
[[nodiscard]] std::string book_text(const value& book, const look& how);
[[nodiscard]] std::string gateway_text(const value& gateway, const look& how);

} // namespace cafnode::ctl
