#include "control/push/tuning_plan.hpp"

#include "actors/pool/pool_inputs.hpp"
#include "actors/session/restart_scope.hpp"
#include "conf/scalar.hpp"
#include "conf/supervisor_keys.hpp"
#include "runtime/base/actor_names.hpp"
#include "supervisors/words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::control {

namespace {

std::optional<supervision::strategy> strategy_named(std::string_view word) {
  using supervision::strategy;
  for (const auto each : {strategy::one_for_one, strategy::rest_for_one, strategy::one_for_all})
    if (to_string(each) == word)
      return each;
  return std::nullopt;
}

/// While a child of these waits for its restart, orders, limits or the next push wait too.
constexpr std::array vital_supervisors{"cluster",  "cluster/pools",    "cluster/pools/placement",
                                       "services", "services/trading", "services/gateway"};
constexpr std::chrono::seconds vital_backoff_max{1};

std::string harm_of(const std::string& name, const conf::change& change) {
  if (change.path.ends_with(".intensity") && change.after == "0" && supervision::selects(name, {"root", "root"}))
    return change.path + "=0 ends the node at the first failure that reaches its root";
  const auto wait = conf::read_duration(change.after);
  if (!change.path.ends_with(".backoff.first") || !wait || wait.value() <= vital_backoff_max)
    return {};
  for (const auto* path : vital_supervisors)
    if (supervision::selects(name, {path}))
      return fmt::format("{} keeps an actor of {} down for up to {} after a single crash; for reconnects, set "
                         "supervisors.connections.backoff.first",
                         change.path, path, change.after);
  return {};
}

} // namespace

std::vector<supervision::tuning_rule> tuning_rules_of(const conf::node_config& config) {
  using span = std::optional<std::chrono::milliseconds>;
  std::vector<supervision::tuning_rule> rules;
  rules.reserve(config.supervisors.size());
  for (const auto& rule : config.supervisors)
    rules.push_back({rule.name,
                     {.strategy = strategy_named(rule.strategy),
                      .intensity = rule.intensity,
                      .period = span{rule.period_ms},
                      .backoff_first = span{rule.backoff_first_ms},
                      .backoff_cap = span{rule.backoff_cap_ms},
                      .jitter_percent = rule.jitter_percent}});
  return rules;
}

supervisor_profiles with_configured(supervisor_profiles running, const conf::node_config& config,
                                    const std::string& region) {
  std::set<std::string> paths;
  for (const auto& each : running)
    paths.insert(each.path);
  const auto add = [&](supervision::supervisor_profile profile) {
    if (paths.insert(profile.path).second)
      running.push_back(std::move(profile));
  };
  for (const auto& exchange : config.exchanges) {
    const auto path = fmt::format("{}/{}", region, exchange.name);
    add({path, "exchange", supervision::strategy::one_for_one, std::string{session::connections_restart_alone}});
    for (const auto& entry : exchange.connections)
      for (std::uint32_t number = 1; number <= entry.count; ++number)
        add({fmt::format("{}/{}{}", entry.is_pool ? pool::sessions_path : std::string_view{path}, entry.name,
                         entry.is_pool || entry.count > 1 ? fmt::format("-{}", number) : ""),
             "connection", supervision::strategy::rest_for_one});
  }
  return running;
}

std::vector<planned_tuning> plan_tunings(const conf::node_config& config, const supervisor_profiles& supervisors) {
  std::vector<std::string> names;
  names.reserve(supervision::supervisor_groups.size() + supervisors.size());
  for (const auto& group : supervision::supervisor_groups)
    names.emplace_back(group.name);
  for (const auto& each : supervisors)
    names.push_back(each.path);
  std::vector<planned_tuning> planned;
  for (const auto& rule : config.supervisors) {
    const auto count =
        std::ranges::count_if(supervisors, [&rule](const auto& each) { return selects(rule.name, each); });
    planned.push_back({rule.name, static_cast<std::size_t>(count),
                       count == 0 ? base::resolve_actor_name(rule.name, names).nearest : ""});
  }
  return planned;
}

std::string why_strategy_is_unsafe(const conf::node_config& before, const conf::node_config& after,
                                   const supervisor_profiles& supervisors) {
  for (const auto& rule : after.supervisors) {
    const auto wanted = strategy_named(rule.strategy);
    const auto old = std::ranges::find(before.supervisors, rule.name, &conf::supervisor_rule::name);
    if (!wanted || (old != before.supervisors.end() && old->strategy == rule.strategy))
      continue;
    for (const auto& each : supervisors)
      if (const auto why = selects(rule.name, each) ? strategy_refusal(each, *wanted) : ""; !why.empty())
        return fmt::format("supervisors.{}.strategy: {} is not safe for {}, which is {}: {}", rule.name, rule.strategy,
                           each.role == "connection" ? "a connection" : each.path, to_string(each.planned), why);
  }
  return {};
}

std::string why_tuning_needs_force(const std::vector<planned_tuning>& tunings,
                                   const std::vector<conf::change>& changes) {
  std::map<std::string, planned_tuning> totals;
  for (const auto& each : tunings) {
    auto& total = totals[each.name];
    total.supervisors += each.supervisors;
    if (total.nearest.empty())
      total.nearest = each.nearest;
  }
  for (const auto& [name, total] : totals) {
    const auto sets_it = [prefix = fmt::format("supervisors.{}.", name)](const conf::change& each) {
      return each.path.starts_with(prefix) && each.after != conf::unset_supervisor_value;
    };
    if (total.supervisors == 0 && std::ranges::any_of(changes, sets_it))
      return fmt::format("'{}' matches no supervisor: {}", name,
                         total.nearest.empty() ? "`cafctl sup tree` shows them"
                                               : fmt::format("did you mean '{}'?", total.nearest));
    for (const auto& each : changes)
      if (auto harm = sets_it(each) ? harm_of(name, each) : ""; !harm.empty())
        return harm;
  }
  return {};
}

} // namespace cafnode::control
