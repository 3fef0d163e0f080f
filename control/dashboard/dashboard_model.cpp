#include "control/dashboard/dashboard_model.hpp"

#include "control/dashboard/json_access.hpp"
#include "runtime/base/json_text.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <initializer_list>
#include <string_view>
#include <utility>

namespace cafnode::control {

namespace {

boost::json::object pick(const boost::json::value& from, std::initializer_list<std::string_view> names) {
  boost::json::object picked;
  for (const auto name : names)
    picked[name] = json_access::member(from, name);
  return picked;
}

bool is_heard_node(const boost::json::value& node) {
  const auto state = json_access::text(node, "state");
  return state == "up" || state == "draining";
}

const node_summary& summary_of(const dashboard_parts& parts, const boost::json::value& node) {
  static const node_summary none;
  const auto found = parts.summaries.find(json_access::text(node, "name"));
  return found != parts.summaries.end() ? found->second : none;
}

/// Null if the node has not answered lately.
const boost::json::value& current_summary(const dashboard_parts& parts, const boost::json::value& node) {
  static const boost::json::value none;
  const auto& summary = summary_of(parts, node);
  return summary.is_current && is_heard_node(node) ? summary.body : none;
}

/// A node that has never answered, being dead or of an older release, is placed by its region's name.
boost::json::value node_location(const dashboard_parts& parts, const boost::json::value& node) {
  if (const auto& summary = summary_of(parts, node).body; summary.is_object())
    return json_access::member(summary, "location");
  conf::node_config by_region;
  by_region.region = json_access::text(node, "region");
  return boost::json::parse(location_json(conf::location_of(by_region)));
}

boost::json::value node_health_of(const dashboard_parts& parts, const boost::json::value& node) {
  if (!is_heard_node(node))
    return nullptr;
  auto health =
      pick(json_access::member(node, "health"), {"cpu_permille", "memory_permille", "disk_permille", "connections",
                                                 "live", "failed", "lateness_us", "clock_error_us"});
  const auto& summary = current_summary(parts, node);
  if (!summary.is_object())
    return health;
  std::int64_t connections = 0, live = 0;
  for (const auto& exchange : json_access::list(summary, "exchanges")) {
    connections += json_access::number(exchange, "connections");
    live += json_access::number(exchange, "live");
  }
  health["connections"] = connections;
  health["live"] = live;
  if (parts.master.is_null()) // no gossip measures it
    for (const auto* name : {"cpu_permille", "memory_permille"})
      health[name] = json_access::member(summary, name);
  return health;
}

/// In pools the log knows a node's orders, also while that node does not answer.
boost::json::object node_orders(const dashboard_parts& parts, const boost::json::value& node) {
  const auto& own = json_access::member(current_summary(parts, node), "orders");
  auto open = json_access::number(own, "own_open");
  auto in_doubt = json_access::number(own, "own_in_doubt");
  for (const auto& pool : json_access::list(parts.pools, "pools"))
    for (const auto& connection : json_access::list(pool, "connections"))
      if (json_access::member(connection, "node") == json_access::member(node, "name")) {
        open += json_access::number(connection, "open");
        in_doubt += json_access::number(connection, "in_doubt");
      }
  auto orders = pick(own, {"sent", "fills", "own_fills", "pool_fills", "deserted"});
  orders["open"] = own.is_object() ? boost::json::value(open) : nullptr;
  orders["in_doubt"] = own.is_object() ? boost::json::value(in_doubt) : nullptr;
  orders["known_open"] = open;
  orders["known_in_doubt"] = in_doubt;
  return orders;
}

/// Each trend once, whichever pools it concerns.
boost::json::array node_forecasts(const dashboard_parts& parts, const boost::json::value& node) {
  boost::json::array all;
  const auto add = [&all](const boost::json::value& one) {
    const auto has_its_trend = [&one](const boost::json::value& each) {
      return pick(each, {"trend", "exchange"}) == pick(one, {"trend", "exchange"});
    };
    if (std::ranges::none_of(all, has_its_trend))
      all.push_back(pick(one, {"trend", "exchange", "seconds_left", "action", "text"}));
  };
  for (const auto& pool : json_access::list(parts.pools, "pools"))
    for (const auto& each : json_access::list(pool, "nodes"))
      if (json_access::member(each, "name") == json_access::member(node, "name"))
        std::ranges::for_each(json_access::list(each, "forecasts"), add);
  return all;
}

boost::json::object node_entry(const dashboard_parts& parts, const boost::json::value& node) {
  const auto& summary = current_summary(parts, node);
  auto entry = pick(node, {"name", "region", "address", "version", "state", "self", "incarnation", "role", "suffrage"});
  if (parts.master.is_null())
    entry["role"] = "MASTER";
  entry["location"] = node_location(parts, node);
  entry["answers"] = summary.is_object();
  entry["status"] = json_access::member(summary, "state");
  entry["why"] = json_access::list(summary, "why");
  entry["alarm"] = json_access::member(summary, "alarm");
  entry["started"] = json_access::member(summary, "started");
  entry["chaos_allowed"] = json_access::member(summary, "chaos_allowed") == true;
  entry["clock_ahead_us"] = json_access::member(json_access::member(node, "link"), "clock_ahead_us");
  if (const auto& egress = json_access::member(summary, "egress"); egress.is_object())
    entry["egress"] = egress;
  entry["health"] = node_health_of(parts, node);
  entry["orders"] = node_orders(parts, node);
  entry["forecasts"] = node_forecasts(parts, node);
  entry["links"] = is_heard_node(node) ? json_access::list(node, "sees") : boost::json::array{};
  return entry;
}

boost::json::array exchange_entries(const dashboard_parts& parts) {
  std::map<std::string, boost::json::object> by_name;
  for (const auto& node : json_access::list(parts.nodes, "nodes")) {
    const bool is_current = current_summary(parts, node).is_object();
    const auto& summary = summary_of(parts, node).body;
    const bool is_by_gossip = !summary.is_object() && is_heard_node(node);
    for (const auto& seen :
         json_access::list(is_by_gossip ? json_access::member(node, "health") : summary, "exchanges")) {
      auto& entry = by_name[json_access::text(seen, "name")];
      for (const auto* name : {"name", "venue", "location"})
        if (entry[name].is_null())
          entry[name] = json_access::member(seen, name);
      auto link = pick(is_current || is_by_gossip ? seen : nullptr, {"connections", "live", "round_trip_us"});
      link["node"] = json_access::member(node, "name");
      if (const auto& egress = json_access::member(seen, "egress"); is_current && egress.is_object())
        link["egress"] = egress;
      auto& links = entry["links"];
      (links.is_array() ? links.get_array() : links.emplace_array()).push_back(std::move(link));
    }
  }
  boost::json::array entries;
  for (auto& [name, entry] : by_name)
    entries.push_back(std::move(entry));
  return entries;
}

boost::json::object pool_entry(const boost::json::value& pool) {
  auto entry =
      pick(pool, {"name", "state", "account", "home", "total_connections", "healthy_connections", "open", "in_doubt"});
  boost::json::array connections; // apart, since each look-up in `entry` may move its members
  for (const auto& each : json_access::list(pool, "connections"))
    connections.push_back(pick(each, {"name", "state", "node", "open", "in_doubt", "to_place_again"}));
  if (entry["state"] == "unknown") { // this node is cut off from the log, so its copy may be old
    entry["healthy_connections"] = nullptr;
    for (auto& each : connections)
      each.get_object()["state"] = "unknown";
  }
  entry["connections"] = std::move(connections);
  return entry;
}

boost::json::object cluster_entry(const dashboard_parts& parts) {
  auto entry = pick(parts.master, {"master", "epoch", "why_not", "backend", "etcd"});
  for (const auto* name : {"clustered", "insecure", "trouble"})
    entry[name] = json_access::member(parts.nodes, name);
  for (const auto& node : json_access::list(parts.nodes, "nodes"))
    if (json_access::member(node, "self") == true)
      entry["node"] = json_access::member(node, "name");
  if (parts.master.is_null())
    entry["master"] = json_access::text(entry, "node");
  return entry;
}

} // namespace

boost::json::object build_dashboard(const dashboard_parts& parts) {
  boost::json::array nodes, pools;
  for (const auto& node : json_access::list(parts.nodes, "nodes"))
    nodes.push_back(node_entry(parts, node));
  for (const auto& pool : json_access::list(parts.pools, "pools"))
    pools.push_back(pool_entry(pool));
  return {{"cluster", cluster_entry(parts)},
          {"nodes", std::move(nodes)},
          {"exchanges", exchange_entries(parts)},
          {"pools", std::move(pools)}};
}

state_table::rows dashboard_rows(const boost::json::object& dashboard) {
  state_table::rows rows{{"cluster", serialize(dashboard.at("cluster"))}};
  for (const auto* list : {"nodes", "exchanges", "pools"})
    for (const auto& entry : dashboard.at(list).get_array())
      rows.emplace(fmt::format("{}/{}", list, json_access::text(entry, "name")), serialize(entry));
  return rows;
}

std::string location_json(const std::optional<conf::location>& where) {
  if (!where)
    return "null";
  return fmt::format(R"({{"name":{},"latitude":{:.3f},"longitude":{:.3f}}})",
                     where->name.empty() ? "null" : base::json_string(where->name), where->latitude_millideg / 1000.0,
                     where->longitude_millideg / 1000.0);
}

} // namespace cafnode::control
