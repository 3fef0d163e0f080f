#pragma once

#include "control/push/config_plan.hpp"
#include "supervisors/tuning_rules.hpp"

/// What the section `supervisors` of a configuration means for a node's tree. Pure.
namespace cafnode::control {

using supervisor_profiles = std::vector<supervision::supervisor_profile>;

[[nodiscard]] std::vector<supervision::tuning_rule> tuning_rules_of(const conf::node_config& config);

/// `running`, and the supervisors of the exchanges and connections that `config` can bring to a node in `region`.
[[nodiscard]] supervisor_profiles with_configured(supervisor_profiles running, const conf::node_config& config,
                                                  const std::string& region);

[[nodiscard]] std::vector<planned_tuning> plan_tunings(const conf::node_config& config,
                                                       const supervisor_profiles& supervisors);

/// The first strategy in `after` that is not safe and was not in `before`, with the reason; empty if there is none.
[[nodiscard]] std::string why_strategy_is_unsafe(const conf::node_config& before, const conf::node_config& after,
                                                 const supervisor_profiles& supervisors);

/// Says which of `changes` gives a value to a name that selects nothing, or lets a single crash do great harm; empty
/// if none does. `tunings` may come from several nodes.
[[nodiscard]] std::string why_tuning_needs_force(const std::vector<planned_tuning>& tunings,
                                                 const std::vector<conf::change>& changes);

} // namespace cafnode::control
