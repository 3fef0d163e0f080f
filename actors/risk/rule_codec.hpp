#pragma once

#include "actors/risk/rule_book.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace cafnode::risk {

/// The note of a node's own journal that has its rules. That of a cluster's node has only the halts.
[[nodiscard]] inline std::string rules_note(bool is_clustered) {
  return is_clustered ? "risk halts" : "risk rules";
}

// How rules are written to a log or a disk. The bytes hold the secrets of keys.
[[nodiscard]] std::string written(const command::any& what);
[[nodiscard]] std::string written(const rule_book& rules);
[[nodiscard]] std::string written(const instrument_limits& limits);

// None: it cannot be read.
[[nodiscard]] std::optional<command::any> read_command(std::string_view bytes);
[[nodiscard]] std::optional<rule_book> read_rules(std::string_view bytes);
[[nodiscard]] std::optional<instrument_limits> read_limits(std::string_view bytes);

} // namespace cafnode::risk
