#pragma once

#include "supervisors/tuning.hpp"

#include <array>
#include <string>
#include <string_view>
#include <vector>

/// Which of an operator's settings count for a supervisor. Pure.
namespace cafnode::supervision {

struct tuning_rule {
  std::string name; // one of `supervisor_groups`, or an actor's name as in runtime/base/actor_names.hpp
  tuning settings;
};

/// What the rules need to know of a supervisor's plan.
struct supervisor_profile {
  std::string path;
  std::string role{};
  strategy planned = strategy::one_for_one;
  std::string strategy_fixed_because{};
};

/// A name for all supervisors of a role.
struct supervisor_group {
  std::string_view name;
  std::string_view role; // empty: any
};

inline constexpr std::array<supervisor_group, 4> supervisor_groups{
    {{"all", ""}, {"root", "root"}, {"exchanges", "exchange"}, {"connections", "connection"}}};

[[nodiscard]] bool selects(std::string_view name, const supervisor_profile& supervisor);

/// Why `wanted` is not safe for this supervisor; empty if it is.
[[nodiscard]] std::string strategy_refusal(const supervisor_profile& supervisor, strategy wanted);

/// Value by value, the most specific rule wins: a name, then a pattern, then a group, then `all`; among equals the
/// longer one. A strategy that is not safe is left out.
[[nodiscard]] tuning tuning_for(const std::vector<tuning_rule>& rules, const supervisor_profile& supervisor);

} // namespace cafnode::supervision
