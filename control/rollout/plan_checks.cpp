#include "control/rollout/plan_checks.hpp"

#include "conf/assignment.hpp"
#include "conf/scalar.hpp"
#include "control/dashboard/json_access.hpp"
#include "control/push/tuning_plan.hpp"

#include <boost/json/parse.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::control::rollout {

namespace {

boost::json::value parse_plan(std::string_view json) {
  boost::json::error_code ignored;
  return boost::json::parse(json, ignored);
}

std::vector<conf::assignment> assignments_in(std::string_view settings) {
  auto parsed = conf::parse_assignments(settings);
  return parsed ? std::move(parsed).value() : std::vector<conf::assignment>{};
}

std::set<std::string> changed_paths(const boost::json::value& plan) {
  std::set<std::string> paths;
  for (const auto* list : {"node_changes", "after_restart"})
    for (const auto& change : json_access::list(plan, list))
      paths.insert(json_access::text(change, "path"));
  for (const auto* list : {"children", "pools"})
    for (const auto& entry : json_access::list(plan, list))
      for (const auto& why : json_access::list(entry, "why"))
        if (const auto* line = why.if_string(); line != nullptr && line->starts_with("exchanges."))
          paths.emplace(std::string_view{*line}.substr(0, line->find_first_of(": ")));
  return paths;
}

} // namespace

std::string why_tunings_need_force(std::span<const trial_result> results) {
  std::vector<planned_tuning> tunings;
  std::vector<conf::change> changes;
  for (const auto& each : results) {
    if (each.answer && each.answer->verdict != verdict::ack)
      return {}; // that node may have the supervisor
    const auto plan = parse_plan(each.answer ? each.answer->plan : "");
    for (const auto& rule : json_access::list(plan, "tunings"))
      tunings.push_back({json_access::text(rule, "name"),
                         static_cast<std::size_t>(json_access::number(rule, "supervisors")),
                         json_access::text(rule, "nearest")});
    for (const auto& change : json_access::list(plan, "node_changes")) {
      changes.emplace_back().path = json_access::text(change, "path");
      changes.back().after = json_access::text(change, "after");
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
  for (const auto& path : changed_paths(parse_plan(plan)))
    if (std::ranges::none_of(all, [&path](const auto& wanted) { return conf::explains_change(wanted, path); }))
      return fmt::format("{} would change too, since the node was changed locally or its file was edited: set that key "
                         "as well, or undo the local change with `cafctl config rollback VERSION` at that node",
                         path);
  return {};
}

} // namespace cafnode::control::rollout
