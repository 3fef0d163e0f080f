#include "supervisors/tuning_rules.hpp"

#include "runtime/base/actor_names.hpp"

#include <algorithm>
#include <tuple>

namespace cafnode::supervision {

namespace {

const supervisor_group* group_named(std::string_view name) {
  const auto* found = std::ranges::find(supervisor_groups, name, &supervisor_group::name);
  return found == supervisor_groups.end() ? nullptr : found;
}

auto specificity(const tuning_rule* rule) {
  const std::string_view name = rule->name;
  return std::tuple{name != "all", group_named(name) == nullptr, name.find('*') == std::string_view::npos, name.size(),
                    name};
}

template<class Value>
void override_with(std::optional<Value>& value, const std::optional<Value>& given) {
  if (given)
    value = given;
}

} // namespace

bool selects(std::string_view name, const supervisor_profile& supervisor) {
  if (const auto* group = group_named(name))
    return group->role.empty() || group->role == supervisor.role;
  return base::names_actor(name, supervisor.path);
}

std::string strategy_refusal(const supervisor_profile& supervisor, strategy wanted) {
  if (wanted == supervisor.planned)
    return {};
  if (wanted == strategy::simple_one_for_one || supervisor.planned == strategy::simple_one_for_one)
    return "instances of a template and named children cannot be changed into each other";
  if (supervisor.planned == strategy::one_for_all)
    return "its children share state, so none may outlive another";
  if (wanted == strategy::one_for_one)
    return "its later children depend on the earlier ones, and would go on with one that has ended";
  return supervisor.strategy_fixed_because;
}

tuning tuning_for(const std::vector<tuning_rule>& rules, const supervisor_profile& supervisor) {
  std::vector<const tuning_rule*> selecting;
  for (const auto& rule : rules)
    if (selects(rule.name, supervisor))
      selecting.push_back(&rule);
  std::ranges::sort(selecting, {}, specificity);
  tuning merged;
  for (const auto* rule : selecting) {
    const auto& given = rule->settings;
    if (given.strategy && strategy_refusal(supervisor, *given.strategy).empty())
      merged.strategy = given.strategy;
    override_with(merged.intensity, given.intensity);
    override_with(merged.period, given.period);
    override_with(merged.backoff_first, given.backoff_first);
    override_with(merged.backoff_cap, given.backoff_cap);
    override_with(merged.jitter_percent, given.jitter_percent);
  }
  return merged;
}

} // namespace cafnode::supervision
