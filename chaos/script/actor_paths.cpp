#include "chaos/script/actor_paths.hpp"

#include "chaos/script/node_targets.hpp"
#include "runtime/base/actor_names.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

std::string_view without_last_slash(std::string_view target) {
  return target.size() > 1 && target.ends_with('/') ? target.substr(0, target.size() - 1) : target;
}

} // namespace

std::string_view local_path(std::string_view actor) {
  const auto path = split_target(actor).rest;
  return path.substr(path.starts_with('/') ? 1 : 0);
}

std::string_view supervisor_of(std::string_view actor) {
  return local_path(actor).find('/') == std::string_view::npos ? std::string_view{} : actor.substr(0, actor.rfind('/'));
}

bool is_at_or_below(std::string_view actor, std::string_view ancestor) {
  return actor.starts_with(ancestor) && (actor.size() == ancestor.size() || actor[ancestor.size()] == '/');
}

bool is_pooled(std::string_view actor) {
  const auto path = local_path(actor);
  return path != sessions_path && is_at_or_below(path, sessions_path);
}

std::string_view stable_name(std::string_view actor) {
  return is_pooled(actor) ? local_path(actor) : actor;
}

std::string exact_target(std::string_view actor) {
  return fmt::format("{}{}", split_target(actor).nodes.empty() ? "/" : "", actor);
}

std::string pattern_of(std::string_view target) {
  const auto [nodes, name] = split_target(without_last_slash(target));
  const auto node_part = nodes.empty() ? std::string{} : fmt::format("{}:/", nodes);
  if (name.empty() || name == "all")
    return node_part + "**";
  const bool is_whole = name.starts_with('/') || name.starts_with("**");
  return fmt::format("{}{}{}", node_part, is_whole ? "" : "**/", local_path(name));
}

bool means_actor(std::string_view target, std::string_view actor) {
  const auto [nodes, name] = split_target(without_last_slash(target));
  if (!nodes.empty() && !base::matches_path(nodes, split_target(actor).nodes))
    return false;
  if (name.empty() || name == "all")
    return true;
  return name.starts_with('/') ? base::matches_path(name.substr(1), local_path(actor))
                               : base::names_actor(name, local_path(actor));
}

bool covers_actor(std::string_view target, std::string_view actor) {
  for (; !actor.empty(); actor = supervisor_of(actor))
    if (means_actor(target, actor))
      return true;
  return false;
}

void add_tree(sight& into, const seen_node& node, const std::vector<seen_actor>& tree, bool is_down) {
  into.regions.push_back(node.region);
  for (const auto& row : tree) {
    if (is_down && is_pooled(row.path))
      continue;
    auto& added = into.actors.emplace_back(row);
    added.path.insert(0, node.name + ":/");
    if (is_down)
      added.state = "gone";
  }
}

void place_event(told_event& happened, const std::string& region) {
  auto& what = happened.what;
  const auto field = std::ranges::find(what.fields, "supervisor", &observe::field::key);
  auto* supervisor = field == what.fields.end() ? nullptr : std::get_if<std::string>(&field->value);
  // A node may be named after its region.
  const bool is_of_node =
      what.kind.starts_with("node_") || what.kind.starts_with("forecast_") || what.kind == "role_changed";
  const bool has_path =
      !is_of_node && (is_at_or_below(what.subject, region) || is_at_or_below(what.subject, "cluster"));
  if (supervisor != nullptr)
    supervisor->insert(0, happened.node + ":/");
  if (supervisor != nullptr || has_path)
    what.subject.insert(0, happened.node + ":/");
}

} // namespace cafnode::chaos
