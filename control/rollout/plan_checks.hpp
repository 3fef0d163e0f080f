#pragma once

#include "control/rollout/json.hpp"

/// What only the plans of all nodes together show about a change. Each gives a reason for a NACK, or nothing. Pure.
namespace cafnode::control::rollout {

/// A name under `supervisors` gets a value, and selects nothing on any node; or the value is dangerous.
[[nodiscard]] std::string why_tunings_need_force(std::span<const trial_result> results);

/// A section that `settings`, lines of KEY=VALUE, write to is for no node of the cluster.
[[nodiscard]] std::string why_no_section(std::string_view settings, std::span<const member> members);

/// A node's plan changes more than `settings` name, because that node does not run the version that they change.
[[nodiscard]] std::string why_more_changes(std::string_view settings, std::string_view plan);

} // namespace cafnode::control::rollout
