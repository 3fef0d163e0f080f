#pragma once

#include "conf/document.hpp"
#include "conf/schema.hpp"

namespace cafnode::conf {

inline constexpr std::string_view hedges_path = "pool.hedges";

/// `others` with the key of hedge rules in its section.
[[nodiscard]] std::vector<key> with_hedge_keys(std::span<const key> others);

/// Reads the list of rules, and sorts it by instrument. Each fault is noted in `sink`, and `into` then keeps its value.
void read_hedges(const document_node& node, const std::string& path, fault_sink& sink, std::vector<hedge_rule>& into);

/// As YAML on one line.
[[nodiscard]] std::string write_hedges(const std::vector<hedge_rule>& rules);

/// The JSON Schema of one rule.
[[nodiscard]] std::string_view hedge_rule_schema() noexcept;

} // namespace cafnode::conf
