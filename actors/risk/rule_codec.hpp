#pragma once

#include "actors/orders/features.hpp"
#include "actors/risk/rate_meters.hpp"
#include "actors/risk/rule_book.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace cafnode::risk {

/// What a node of this level lacks to read the command; none: nothing.
[[nodiscard]] std::optional<orders::feature> missing_feature(const command::any& what, std::uint32_t level);

/// The note of a node's own journal that has its rules. That of a cluster's node has only the halts.
[[nodiscard]] inline std::string rules_note(bool is_clustered) {
  return is_clustered ? "risk halts" : "risk rules";
}

// How rules are written to a log or a disk, in format 7. The bytes hold the secrets of keys.
[[nodiscard]] std::string written(const command::any& what);
[[nodiscard]] std::string written(const rule_book& rules);
[[nodiscard]] std::string written(const rate_meters& rates);

// Of any format. None: this version cannot read it.
[[nodiscard]] std::optional<command::any> read_command(std::string_view bytes);
[[nodiscard]] std::optional<rule_book> read_rules(std::string_view bytes);
[[nodiscard]] std::optional<rate_meters> read_rates(std::string_view bytes);

} // namespace cafnode::risk
