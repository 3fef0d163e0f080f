#pragma once

#include "conf/document.hpp"
#include "conf/schema.hpp"

#include <map>

/// The section `supervisors`: restart settings by a supervisor's name.
namespace cafnode::conf {

inline constexpr std::string_view supervisors_path = "supervisors";

/// In a difference, it stands for a value that a rule does not give.
inline constexpr std::string_view unset_supervisor_value = "default";

[[nodiscard]] std::vector<key> with_supervisor_keys(std::span<const key> others);

/// The keys of one rule: "intensity", "backoff.first" and so on.
[[nodiscard]] std::vector<std::string_view> supervisor_rule_keys();

/// Lays the rules of `node` over `into`, value by value.
void read_supervisor_rules(const document_node& node, const std::string& path, fault_sink& sink,
                           std::vector<supervisor_rule>& into);

/// Lays `rules` over `into`, value by value.
void merge_supervisor_rules(const std::vector<supervisor_rule>& rules, std::vector<supervisor_rule>& into);

/// As YAML on one line.
[[nodiscard]] std::string write_supervisor_rules(const std::vector<supervisor_rule>& rules);

/// Each value as in YAML, by a path such as "supervisors.egress.intensity".
[[nodiscard]] std::map<std::string, std::string> supervisor_values(const std::vector<supervisor_rule>& rules);

/// The JSON Schema of one rule.
[[nodiscard]] std::string_view supervisor_rule_schema() noexcept;

} // namespace cafnode::conf
