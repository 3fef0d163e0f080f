#pragma once

#include "conf/fault.hpp"
#include "runtime/base/result.hpp"

#include <string>
#include <string_view>
#include <vector>

/// Sets single keys in the text of a configuration. `lines` are as in assignment.hpp. All else stays as it is written,
/// references to secrets too, but comments are lost. The values are judged by whoever loads the result. Pure.
namespace cafnode::conf {

/// Under it, each node runs its own file.
inline constexpr std::string_view empty_cluster_text = "apiVersion: caf-node/v1\nkind: Cluster\n";

[[nodiscard]] base::result<std::string, std::string> set_in_node_text(const std::string& text, std::string_view lines);
[[nodiscard]] base::result<std::string, std::string> set_in_cluster_text(const std::string& text,
                                                                         std::string_view lines);

/// For the history: "set restart.period, log.level". It leaves the values out, since events and logs repeat it.
[[nodiscard]] std::string describe_settings(std::string_view lines);

/// The first error with its hint, and without its place in a text that nobody has seen.
[[nodiscard]] std::string describe_first_error(const std::vector<fault>& faults);

/// `text` without the change that has led from `before` to `after`. What has been changed since then stays.
[[nodiscard]] std::string without_change(const std::string& text, const std::string& before, const std::string& after);

} // namespace cafnode::conf
