#include "chaos/remote/cluster_sight.hpp"

#include "chaos/script/node_targets.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace cafnode::chaos {

namespace {

/// By name, the phases of the pool connections that this node runs. One takes no orders before its pool says so.
void add_pool_phases(const node_snapshot& node, std::map<std::string, std::string>& phases) {
  std::map<std::string_view, std::string_view> states;
  for (const auto& pool : node.pools)
    for (const auto& slot : pool.connections)
      states[slot.name] = slot.state;
  for (const auto& each : node.seen.connections)
    if (const auto state = states.find(each.name); state != states.end() && phases[each.name] != "live")
      phases[each.name] =
          each.phase == "live" && state->second != "live" && state->second != "moving" ? "reconciling" : each.phase;
}

void add_pools(const std::vector<node_snapshot>& nodes, sight& into) {
  std::map<std::string, std::string> phases;
  for (const auto& node : nodes)
    if (node.answers)
      add_pool_phases(node, phases);
  for (const auto& pool : pools_of(nodes)) {
    into.orders_in_doubt += pool.unsettled;
    for (const auto& slot : pool.connections) {
      const bool is_presumed_live =
          slot.state == "live" && std::ranges::any_of(nodes, [&slot](const node_snapshot& each) {
            return each.node.name == slot.node && !each.answers && !each.is_down;
          });
      const auto path = fmt::format("{}/{}", sessions_path, slot.name);
      into.connections.push_back(
          {slot.name, path, phases.try_emplace(slot.name, is_presumed_live ? "live" : "closed").first->second});
    }
  }
}

void add_own(const node_snapshot& node, sight& into) {
  const auto& name = node.node.name;
  for (const auto& each : node.seen.connections)
    if (!is_pooled(each.path))
      into.connections.push_back(
          {name + ":" + each.name, name + ":/" + each.path, node.is_down ? "closed" : each.phase});
  add_tree(into, node.node, node.seen.actors, node.is_down);
}

} // namespace

const std::vector<seen_pool>& pools_of(const std::vector<node_snapshot>& nodes) {
  const auto found =
      std::ranges::find_if(nodes, [](const node_snapshot& each) { return each.answers && !each.pools.empty(); });
  return (found == nodes.end() ? nodes.front() : *found).pools;
}

sight cluster_sight(const std::vector<node_snapshot>& nodes) {
  if (nodes.front().members.empty())
    return nodes.front().answers ? nodes.front().seen : sight{};
  sight all;
  for (const auto& node : nodes)
    all.cluster.push_back(node.node);
  for (const auto& node : nodes) {
    add_own(node, all);
    if (!node.answers)
      continue;
    all.nodes.push_back(node.node.name);
    all.orders_in_doubt += node.seen.orders_in_doubt;
    all.orders_open += node.answers ? node.seen.orders_open : 0;
    all.faults += node.seen.faults;
    for (const auto& view : node.seen.members)
      if (std::ranges::count(all.cluster, view.node, &seen_node::name) != 0)
        all.members.push_back(view);
    for (const auto& [name, value] : node.seen.metrics)
      all.metrics[name] += value;
  }
  add_pools(nodes, all);
  return all;
}

} // namespace cafnode::chaos
