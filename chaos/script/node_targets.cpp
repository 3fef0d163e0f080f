#include "chaos/script/node_targets.hpp"

#include "runtime/base/spelling.hpp"

#include <algorithm>

namespace cafnode::chaos {

namespace {

std::vector<std::string> select(std::string_view selector, const std::vector<seen_node>& cluster, bool is_now) {
  const auto wanted = base::to_lower(selector);
  if (const auto named = std::ranges::find(cluster, wanted, &seen_node::name); named != cluster.end())
    return {named->name};
  const bool is_role = wanted == "master" || wanted == "hedge" || wanted == "home";
  std::vector<std::string> names;
  for (const auto& each : cluster)
    if (is_role ? !is_now || (names.empty() &&
                              (wanted == "home" ? each.has_home : base::equal_ignoring_case(each.role, wanted)))
                : wanted.empty() || wanted == "all" || wanted == each.region)
      names.push_back(each.name);
  return names;
}

} // namespace

placed_target split_target(std::string_view target) {
  const auto sign = target.find_first_of(":/");
  if (sign == std::string_view::npos || target[sign] != ':')
    return {{}, target};
  return {target.substr(0, sign), target.substr(sign + 1)};
}

std::vector<std::string> nodes_meant(std::string_view selector, const std::vector<seen_node>& cluster) {
  return select(selector, cluster, true);
}

std::vector<std::string> nodes_possibly_meant(std::string_view selector, const std::vector<seen_node>& cluster) {
  return select(selector, cluster, false);
}

partition partition_of(std::string_view target, const std::vector<seen_node>& cluster, bool is_now) {
  const auto sign = target.find_first_of("+>");
  const bool has_two_sides = sign != std::string_view::npos;
  const auto near = select(target.substr(0, sign), cluster, is_now);
  const auto far = select(has_two_sides ? target.substr(sign + 1) : "all", cluster, is_now);
  const bool keeps_near_together = !has_two_sides && near.size() < cluster.size();
  partition apart;
  for (const auto& one : near)
    for (const auto& other : far)
      if (one != other && !(keeps_near_together && std::ranges::count(near, other) != 0)) {
        apart[one].insert(other);
        apart[other].insert(one);
      }
  return apart;
}

} // namespace cafnode::chaos
