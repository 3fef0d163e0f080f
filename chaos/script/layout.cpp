#include "chaos/script/layout.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/run_plan.hpp"
#include "chaos/script/node_targets.hpp"
#include "chaos/script/stage_plan.hpp"
#include "chaos/ways/way_map.hpp"
#include "runtime/base/actor_names.hpp"
#include "runtime/consensus/group/node_role.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

namespace cafnode::chaos {

namespace {

bool is_all(std::string_view target) {
  return target.empty() || target == "all";
}

template<class Means>
std::vector<std::string> those(const std::vector<std::string>& names, Means means) {
  std::vector<std::string> found;
  std::ranges::copy_if(names, std::back_inserter(found), means);
  return found;
}

/// Of a cluster. What belongs to a pool may be on any node.
template<class Means>
std::vector<std::string> placed(const std::vector<std::string>& names, std::string_view target, const layout& there,
                                Means means) {
  const auto wanted = split_target(target);
  const auto nodes = nodes_possibly_meant(wanted.nodes, there.cluster.empty() ? there.planned : there.cluster);
  return those(names, [&](const std::string& name) {
    const auto [node, rest] = split_target(name);
    const bool is_there = node.empty() ? !nodes.empty() : std::ranges::count(nodes, node) != 0;
    return is_there && means(wanted.rest, rest.substr(rest.starts_with('/') ? 1 : 0));
  });
}

/// As a node decides it: a wildcard that matches actors of connections or pools spares all others.
std::vector<std::string> struck_actors(std::string_view target, const layout& there) {
  const auto& nodes = there.cluster.empty() ? there.planned : there.cluster;
  const auto named = there.cluster.empty() && there.nodes.size() < 2
                         ? those(there.actors, [target](const std::string& path) { return means_actor(target, path); })
                         : placed(there.actors, target, there, means_actor);
  const auto trading = those(named, [&nodes](const std::string& actor) {
    const auto path = local_path(actor);
    return is_at_or_below(path, supervisor_of(sessions_path)) ||
           std::ranges::any_of(nodes, [path](const seen_node& node) { return is_at_or_below(path, node.region); });
  });
  const bool is_broad = is_all(split_target(target).rest) || target.find('*') != std::string_view::npos;
  return is_broad && !trading.empty() ? trading : named;
}

/// A node's actors, but for those of its connections. A test compares them with the real trees.
std::vector<std::string> planned_services(const script_stage& stage, std::string_view region) {
  std::vector<std::string> paths{std::string{region}};
  if (stage.pool)
    paths.push_back(fmt::format("{}/{}", region, conf::word_of(stage.venue)));
  if (stage.nodes > 1)
    paths.insert(paths.end(), {"cluster", "cluster/agent", "cluster/config", "cluster/failovers", "cluster/log",
                               "cluster/pools", "cluster/pools/keeper", "cluster/pools/placement",
                               "cluster/pools/placement/controller", "cluster/pools/sessions", "egress/shares"});
  paths.insert(paths.end(),
               {"egress", "egress/checker", "egress/supplier", "services", "services/config_keeper", "services/gateway",
                "services/gateway/connections", "services/gateway/order_dispatcher", "services/gateway/server",
                "services/programs", "services/trading", "services/trading/lease_monitor",
                "services/trading/order_dispatcher", "services/trading/position_guard"});
  if (stage.has_program)
    for (const std::string_view child : {"", "/process"})
      paths.push_back(fmt::format("services/programs/{}{}", stage_program, child));
  paths.push_back(fmt::format("services/gateway/connections/{}.market_data", conf::word_of(stage.venue)));
  return paths;
}

std::vector<std::string> struck_in_cluster(const fault_order& order, aim at, const layout& there) {
  if (at == aim::connection || at == aim::exchange)
    return placed(there.connections, order.target, there, means_connection);
  if (is_all(order.target))
    return there.nodes;
  const bool is_known = at == aim::link ? !partition_of(order.target, there.cluster, false).empty()
                                        : !nodes_possibly_meant(order.target, there.cluster).empty();
  return is_known ? std::vector{order.target} : std::vector<std::string>{};
}

} // namespace

std::vector<std::string> proxy_names(const script_stage& stage) {
  std::vector<std::string> names;
  while (names.size() < stage.proxies)
    names.push_back(fmt::format("proxy-{}", names.size() + 1));
  return names;
}

std::vector<std::string> proxy_targets(const layout& there) {
  auto names = there.proxies;
  if (names.empty())
    return names;
  names.insert(names.end(), {"active", "random"});
  names.insert(names.end(), there.connections.begin(), there.connections.end());
  return names;
}

layout layout_of(const script_stage& stage) {
  const auto plan = plan_of(stage, 1);
  layout there;
  there.nodes = node_names(plan);
  there.proxies = proxy_names(stage);
  const auto on_node = [&stage](const std::string& node, const std::string& path) {
    return stage.nodes > 1 ? fmt::format("{}:/{}", node, path) : path;
  };
  for (const auto& node : plan.nodes) {
    there.planned.push_back({node.name, std::string{region_names[node.region]}});
    for (const auto& path : planned_services(stage, region_names[node.region]))
      there.actors.push_back(on_node(node.name, path));
  }
  const auto exchange_path = on_node(there.nodes.front(), fmt::format("tokyo/{}", conf::word_of(stage.venue)));
  if (!stage.pool)
    there.actors.push_back(exchange_path);
  for (std::size_t i = 0; i < stage.connections; ++i) {
    there.connections.push_back(stage.pool ? pool_connection(i) : connection_name(i));
    const auto path =
        fmt::format("{}/{}", stage.pool ? std::string{sessions_path} : exchange_path, there.connections.back());
    there.actors.push_back(path);
    for (const std::string_view child : {"exchange_client", "heartbeat_manager", "order_gate"})
      there.actors.push_back(fmt::format("{}/{}", path, child));
  }
  return there;
}

bool means_connection(std::string_view target, std::string_view name) {
  return is_all(target) || base::matches_path(target, name) || base::matches_path(target, split_target(name).rest);
}

bool is_of_role(const script_check& what) {
  return what.subject == looks_at::node && std::ranges::count(consensus::role_words, what.state) != 0;
}

bool means_view(const script_check& what, std::string_view view) {
  const auto sign = view.find('>');
  return means_connection(what.of, view.substr(0, sign)) && means_connection(what.name, view.substr(sign + 1));
}

std::vector<std::string> struck_by(const fault_order& order, const layout& there) {
  const auto* kind = find_fault_kind(order.type);
  if (kind == nullptr)
    return {};
  if (!there.cluster.empty() && kind->at != aim::proxy && kind->at != aim::actor)
    return struck_in_cluster(order, kind->at, there);
  if (order.target == "home" && there.nodes.size() > 1 && (kind->at == aim::node || kind->at == aim::link))
    return {order.target};
  switch (kind->at) {
  case aim::actor:
    return struck_actors(order.target, there);
  case aim::node:
    if (there.nodes.size() > 1 &&
        (order.target == "master" || order.target == "hedge" || std::ranges::count(region_names, order.target) != 0))
      return {order.target};
    return those(there.nodes, [&](const std::string& name) { return is_all(order.target) || order.target == name; });
  case aim::link:
    return names_of(ways_named(order.target, there.nodes), there.nodes);
  case aim::proxy:
    return is_all(order.target)
               ? there.proxies
               : those(proxy_targets(there), [&](const std::string& name) { return order.target == name; });
  case aim::connection:
  case aim::exchange:
    return those(there.connections,
                 [&](const std::string& name) { return is_all(order.target) || order.target == name; });
  }
  return {};
}

} // namespace cafnode::chaos
