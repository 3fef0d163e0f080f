#pragma once

#include "actors/risk/rate_meters.hpp"
#include "actors/risk/rule_book.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace cafnode::risk {

// How rules are written to a log or a disk. The bytes hold the secrets of keys.
[[nodiscard]] std::string written(const command::any& what);
[[nodiscard]] std::string written(const rule_book& rules);
[[nodiscard]] std::string written(const rate_meters& rates);

// None: this version cannot read it.
[[nodiscard]] std::optional<command::any> read_command(std::string_view bytes);
[[nodiscard]] std::optional<rule_book> read_rules(std::string_view bytes);
[[nodiscard]] std::optional<rate_meters> read_rates(std::string_view bytes);

} // namespace cafnode::risk
