#include "chaos/script/remote_rules.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/script/check_script.hpp"
#include "chaos/script/node_targets.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

namespace cafnode::chaos {

namespace {

constexpr std::chrono::minutes partition_max{9}; // a node's lease has to outlast it

struct refusal {
  std::string why;
  std::string hint;
};

void tie_to_first_node(fault_order& order, const layout& there, const remote_terms& terms) {
  const auto* kind = find_fault_kind(order.type);
  const bool is_all = order.target.empty() || order.target == "all";
  const bool names_pool = std::ranges::any_of(
      terms.pools, [&order](const std::string& pool) { return order.target.find(pool + "-") != std::string::npos; });
  if (kind->at == aim::node && is_all)
    order.target = there.nodes.front();
  else if ((kind->at == aim::actor || kind->at == aim::connection) && !names_pool &&
           split_target(order.target).nodes.empty())
    order.target = there.nodes.front() + ":" + (is_all ? "all" : order.target);
}

bool is_injected_by_simulator(const script_fault& fault) {
  const auto at = find_fault_kind(fault.what.type)->at;
  return (at == aim::exchange || at == aim::connection) && fault.what.type != "move_connection";
}

std::optional<refusal> why_no_link_fault(const script_fault& fault) {
  const auto& order = fault.what;
  if (order.type != "net_cut")
    return refusal{order.type + " cannot be injected into a running cluster: it needs a proxy between the nodes",
                   "net_cut works there; `caf-chaos shim` does the rest by hand"};
  if (order.target.find('>') != std::string::npos)
    return refusal{"a running node can cut a link only in both directions", "write A+B, or A alone"};
  if (order.lasts > partition_max)
    return refusal{"net_cut lasts 9m at most in a running cluster: nobody can reach a node to end it early", {}};
  return std::nullopt;
}

std::optional<refusal> why_not_remote(const script_fault& fault, const layout& there, const remote_terms& terms) {
  const auto& order = fault.what;
  const auto at = find_fault_kind(order.type)->at;
  if (at == aim::link)
    return why_no_link_fault(fault);
  if (order.type == "disk_fills")
    return refusal{"disk_fills fills only disks that this runner has made", "use disk_full"};
  if (order.type == "stop_node" && !terms.is_one_node)
    return refusal{"stop_node cannot be undone from here: a service manager does not restart a node that stops cleanly",
                   "use kill_node or drain_node"};
  const auto struck = struck_by(order, there);
  const auto is_own = [&there](const std::string& name) {
    return there.cluster.empty() || !split_target(name).nodes.empty();
  };
  if (order.type == "move_connection" && !struck.empty() && std::ranges::all_of(struck, is_own))
    return refusal{"only the connection of a pool can be moved", {}};
  if (is_injected_by_simulator(fault) && !terms.has_exchange)
    return refusal{order.type + " is injected by the simulator", "add --exchange HOST:PORT, its control API"};
  return std::nullopt;
}

std::vector<std::string> nodes_reached(const fault_order& order, const layout& there) {
  const auto at = find_fault_kind(order.type)->at;
  if (at == aim::node)
    return nodes_possibly_meant(order.target, there.cluster);
  if (at == aim::exchange || order.type == "move_connection")
    return there.nodes;
  std::vector<std::string> nodes;
  if (at == aim::link) {
    for (const auto& [node, peers] : partition_of(order.target, there.cluster, false))
      nodes.push_back(node);
    return nodes;
  }
  for (const auto& name : struck_by(order, there)) {
    const auto owner = split_target(name).nodes;
    if (owner.empty())
      return nodes_possibly_meant(split_target(order.target).nodes, there.cluster);
    nodes.emplace_back(owner);
  }
  return nodes;
}

bool stops_first_node(const fault_order& order, const layout& there) {
  return (order.type == "kill_node" || order.type == "freeze_node") &&
         (there.cluster.empty() ||
          std::ranges::count(nodes_meant(order.target, there.cluster), there.nodes.front()) != 0);
}

} // namespace

bool has_workload(const script& made) noexcept {
  return made.workload.per_minute > 0 || !made.workload.operations.empty();
}

bool needs_simulator(const script& made) {
  return has_workload(made) || std::ranges::any_of(faults_of(made), is_injected_by_simulator);
}

void adapt_to_remote(script& made, const layout& there, const remote_terms& terms) {
  made.is_on_running_cluster = true;
  auto& checks = made.steady.checks;
  if (made.steady.has_default_checks) {
    std::erase_if(checks, [&there](const script_check& one) {
      return one.subject == looks_at::node || (one.subject == looks_at::connection && there.connections.empty());
    });
    if (there.nodes.size() > 1) {
      auto& all_up = checks.emplace_back();
      all_up.id = "nodes-up";
      all_up.subject = looks_at::node;
      all_up.name = "all";
      all_up.state = "up";
    }
  }
  if (!terms.is_one_node || there.cluster.empty())
    return;
  for (auto& step : made.steps)
    for (auto& fault : step.faults)
      tie_to_first_node(fault.what, there, terms);
  for (auto& drawn : made.random.faults)
    tie_to_first_node(drawn.what.what, there, terms);
  if (made.sweep)
    tie_to_first_node(made.sweep->fault.what, there, terms);
}

void check_remote(const script& made, layout there, const remote_terms& terms, conf::fault_sink& sink) {
  using conf::fault_code;
  there.starts_again = !terms.is_one_node;
  there.is_running = true;
  check_script(made, there, "processes", sink);
  auto faults = faults_of(made);
  for (std::size_t drawn = 0; drawn < made.random.faults.size(); ++drawn)
    faults[faults.size() - made.random.faults.size() + drawn].what.lasts = made.random.faults[drawn].lasts.most;
  for (const auto& fault : faults) {
    if (auto refused = why_not_remote(fault, there, terms))
      sink.add(fault_code::contradiction, fault.where, {}, std::move(refused->why), std::move(refused->hint));
    else if (fault.what.type.starts_with("others_") && !terms.is_one_node && !has_workload(made))
      sink.add(fault_code::contradiction, fault.where, {},
               fault.what.type + " strikes only orders of the run, and there is no workload",
               "add `workload: {rate: 1/s}`");
    else if (fault.what.type == "kill_node" && there.starts_again)
      sink.add(fault_code::contradiction, fault.where, {},
               "the runner cannot start a killed node: its service manager has to",
               "the run fails unless the node is back within heal.within", conf::severity::warning);
  }
  for (const auto& step : made.steps)
    for (const auto& fault : step.faults)
      if (fault.what.type == "kill_node" && fault.what.target.empty() && there.nodes.size() > 1)
        sink.add(fault_code::contradiction, fault.where, {},
                 fmt::format("kill_node without a target would kill all {} nodes at once", there.nodes.size()),
                 "name a node, a region or a role, or write `target: all`");
  const auto stop =
      std::ranges::find_if(faults, [&there](const script_fault& each) { return stops_first_node(each.what, there); });
  if (stop != faults.end() && has_workload(made) && !terms.pools.empty())
    sink.add(fault_code::contradiction, stop->where, {},
             fmt::format("the workload goes through {}, which this fault stops: no orders are sent meanwhile",
                         there.nodes.front()),
             "to send orders during the failover, give --addr of a node that the script spares",
             conf::severity::warning);
  if (has_workload(made) && !terms.has_exchange)
    sink.add(fault_code::contradiction, {}, "workload", "a workload is checked against the simulator's log",
             "add --exchange HOST:PORT, its control API; or --no-workload, to send no orders");
  const bool has_own = std::ranges::any_of(there.connections, [&there](const std::string& name) {
    return there.cluster.empty() || split_target(name).nodes == there.nodes.front();
  });
  if (has_workload(made) && terms.pools.empty() && !has_own)
    sink.add(fault_code::contradiction, {}, "workload",
             fmt::format("there is no pool, and {} has no connection", there.nodes.front()),
             "talk to a node that has connections");
}

std::set<std::string> nodes_at_risk(const script& made, const layout& there, const remote_terms& terms) {
  if (there.cluster.empty() || (has_workload(made) && !terms.pools.empty()))
    return {there.nodes.begin(), there.nodes.end()};
  std::set<std::string> nodes{there.nodes.front()};
  for (const auto& fault : faults_of(made))
    for (auto& name : nodes_reached(fault.what, there))
      nodes.insert(std::move(name));
  return nodes;
}

} // namespace cafnode::chaos
