#include "control/rollout/plan_checks.hpp"

#include "conf/assignment.hpp"
#include "conf/scalar.hpp"
#include "control/push/tuning_plan.hpp"
#include "runtime/exact_json/value.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::control::rollout {

namespace {

std::vector<conf::assignment> assignments_in(std::string_view settings) {
  auto parsed = conf::parse_assignments(settings);
  return parsed ? std::move(parsed).value() : std::vector<conf::assignment>{};
}

std::set<std::string> changed_paths(const exact_json::value& plan) {
  std::set<std::string> paths;
  for (const auto* list : {"node_changes", "after_restart"})
    for (const auto& change : plan[list].list())
      paths.insert(change["path"].string());
  for (const auto* list : {"children", "pools"})
    for (const auto& entry : plan[list].list())
      for (const auto& why : entry["why"].list())
        if (const auto& line = why.string(); line.starts_with("exchanges."))
          paths.insert(line.substr(0, line.find_first_of(": ")));
  return paths;
}

} // namespace

std::string why_tunings_need_force(std::span<const trial_result> results) {
  std::vector<planned_tuning> tunings;
  std::vector<conf::change> changes;
  for (const auto& each : results) {
    if (each.answer && each.answer->verdict != verdict::ack)
      return {}; // that node may have the supervisor
    const auto plan = exact_json::parse_or_null(each.answer ? each.answer->plan : "");
    for (const auto& rule : plan["tunings"].list())
      tunings.push_back(
          {rule["name"].string(), static_cast<std::size_t>(rule["supervisors"].integer()), rule["nearest"].string()});
    for (const auto& change : plan["node_changes"].list()) {
      changes.emplace_back().path = change["path"].string();
      changes.back().after = change["after"].string();
    }
  }
  return why_tuning_needs_force(tunings, changes);
}

std::string why_no_section(std::string_view settings, std::span<const member> members) {
  for (const auto& wanted : assignments_in(settings)) {
    std::vector<std::string_view> names;
    for (const auto& each : members)
      names.push_back(wanted.group == "nodes" ? each.name : each.region);
    if (wanted.group.empty() || std::ranges::count(names, wanted.section) != 0)
      continue;
    const auto meant = conf::nearest(wanted.section, names);
    return fmt::format("{} matches no node: {}", wanted.written,
                       meant.empty() ? "`cafctl node ls` shows them" : fmt::format("did you mean '{}'?", meant));
  }
  return {};
}

std::string why_more_changes(std::string_view settings, std::string_view plan) {
  const auto all = assignments_in(settings);
  for (const auto& path : changed_paths(exact_json::parse_or_null(plan)))
    if (std::ranges::none_of(all, [&path](const auto& wanted) { return conf::explains_change(wanted, path); }))
      return fmt::format("{} would change too, since the node was changed locally or its file was edited: set that key "
                         "as well, or undo the local change with `cafctl config rollback VERSION` at that node",
                         path);
  return {};
}

} // namespace cafnode::control::rollout
