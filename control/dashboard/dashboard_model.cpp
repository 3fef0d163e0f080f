#include "control/dashboard/dashboard_model.hpp"

#include "control/generated/dashboard.hpp"
#include "control/generated/received/dashboard.hpp"
#include "control/generated/received/pools.hpp"
#include "runtime/exact_json/value.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <set>
#include <string_view>
#include <utility>

namespace cafnode::control {

namespace {

using listed_node = api::received<api::cluster_member>;
using sent_summary = api::received<api::node_summary>;

std::vector<listed_node> nodes_in(const dashboard_parts& parts) {
  return api::received<api::node_list>{parts.nodes}.nodes().get();
}

std::vector<api::received<api::pool>> pools_in(const dashboard_parts& parts) {
  return api::received<api::pool_list>{parts.pools}.pools().get();
}

bool is_heard_node(listed_node node) {
  const auto state = node.state().get();
  return state == "up" || state == "draining";
}

const node_summary& summary_of(const dashboard_parts& parts, listed_node node) {
  static const node_summary none;
  const auto found = parts.summaries.find(std::string{node.name().get()});
  return found != parts.summaries.end() ? found->second : none;
}

/// Null if the node has not answered lately.
sent_summary current_summary(const dashboard_parts& parts, listed_node node) {
  const auto& summary = summary_of(parts, node);
  return summary.is_current && is_heard_node(node) ? sent_summary{summary.body} : sent_summary{};
}

/// A node that has never answered is placed by its region's name.
api::member<api::or_null<api::place>> node_location(const dashboard_parts& parts, listed_node node) {
  if (const sent_summary summary{summary_of(parts, node).body}; summary.is_object())
    return summary.location();
  conf::node_config by_region;
  by_region.region = node.region().get();
  return api::if_any(conf::location_of(by_region), describe_place);
}

std::optional<api::cluster_node_health> node_health_of(const dashboard_parts& parts, listed_node node) {
  if (!is_heard_node(node))
    return std::nullopt;
  const auto gossip = node.health();
  api::cluster_node_health health{.cpu_permille = gossip.cpu_permille(),
                                  .memory_permille = gossip.memory_permille(),
                                  .disk_permille = gossip.disk_permille(),
                                  .connections = gossip.connections(),
                                  .live = gossip.live(),
                                  .failed = gossip.failed(),
                                  .lateness_us = gossip.lateness_us(),
                                  .clock_error_us = gossip.clock_error_us()};
  const auto summary = current_summary(parts, node);
  if (!summary.is_object())
    return health;
  std::int64_t connections = 0, live = 0;
  for (const auto exchange : summary.exchanges().get()) {
    connections += exchange.connections().get();
    live += exchange.live().get();
  }
  health.connections = connections;
  health.live = live;
  if (parts.master.is_null()) { // no gossip measures it
    health.cpu_permille = summary.cpu_permille();
    health.memory_permille = summary.memory_permille();
  }
  return health;
}

/// In pools the log knows a node's orders, also while that node does not answer.
api::cluster_node_orders node_orders(const dashboard_parts& parts, listed_node node) {
  const auto own = current_summary(parts, node).orders();
  auto open = own.own_open().get();
  auto in_doubt = own.own_in_doubt().get();
  for (const auto pool : pools_in(parts))
    for (const auto connection : pool.connections().get())
      if (connection.node().get() == node.name().get()) {
        open += connection.open().get();
        in_doubt += connection.in_doubt().get();
      }
  return {.sent = own.sent(),
          .fills = own.fills(),
          .own_fills = own.own_fills(),
          .pool_fills = own.pool_fills(),
          .deserted = own.deserted(),
          .open = api::only_if(own.is_object(), open),
          .in_doubt = api::only_if(own.is_object(), in_doubt),
          .known_open = open,
          .known_in_doubt = in_doubt};
}

/// Each trend once, whichever pools it concerns.
api::list<api::forecast> node_forecasts(const dashboard_parts& parts, listed_node node) {
  api::list<api::forecast> all;
  std::set<std::pair<std::string_view, std::string_view>> trends;
  const auto add = [&all, &trends](api::received<api::pool_forecast> one) {
    if (trends.emplace(one.trend().get(), one.exchange().get()).second)
      all.add(api::forecast{.trend = one.trend(),
                            .exchange = one.exchange(),
                            .seconds_left = one.seconds_left(),
                            .action = one.action(),
                            .text = one.text()});
  };
  for (const auto pool : pools_in(parts))
    for (const auto each : pool.nodes().get())
      if (each.name().get() == node.name().get())
        std::ranges::for_each(each.forecasts().get(), add);
  return all;
}

api::cluster_node node_entry(listed_node node, const dashboard_parts& parts) {
  const auto summary = current_summary(parts, node);
  api::cluster_node entry{.name = node.name(),
                          .region = node.region(),
                          .address = node.address(),
                          .version = node.version(),
                          .state = node.state(),
                          .self = node.self(),
                          .incarnation = node.incarnation(),
                          .role = node.role(),
                          .suffrage = node.suffrage(),
                          .location = node_location(parts, node),
                          .answers = summary.is_object(),
                          .status = summary.state(),
                          .why = summary.why().get(),
                          .alarm = summary.alarm(),
                          .started = summary.started(),
                          .chaos_allowed = summary.chaos_allowed().get(),
                          .clock_ahead_us = node.link().clock_ahead_us(),
                          .egress = api::only_if(summary.egress().is_object(), summary.egress()),
                          .health = node_health_of(parts, node),
                          .orders = node_orders(parts, node),
                          .forecasts = node_forecasts(parts, node),
                          .links = (is_heard_node(node) ? node : listed_node{}).sees().get()};
  if (parts.master.is_null())
    entry.role = "MASTER";
  return entry;
}

api::list<api::exchange> exchange_entries(const dashboard_parts& parts) {
  struct gathered {
    api::received<api::text> venue;
    api::received<api::place> location;
    api::list<api::exchange_link> links;
  };

  std::map<std::string_view, gathered> by_name;
  for (const auto node : nodes_in(parts)) {
    const bool is_current = current_summary(parts, node).is_object();
    const sent_summary summary{summary_of(parts, node).body};
    if (!summary.is_object() && is_heard_node(node))
      for (const auto gossip : node.health().exchanges().get())
        by_name[gossip.name().get()].links.add(api::exchange_link{.node = node.name(),
                                                                  .connections = std::nullopt,
                                                                  .live = std::nullopt,
                                                                  .round_trip_us = gossip.round_trip_us(),
                                                                  .egress = std::nullopt});
    for (const auto seen : summary.exchanges().get()) {
      auto& entry = by_name[seen.name().get()];
      if (entry.venue.is_null())
        entry.venue = seen.venue();
      if (entry.location.is_null())
        entry.location = seen.location();
      const auto now = is_current ? seen : api::received<api::node_summary_exchange>{};
      entry.links.add(api::exchange_link{.node = node.name(),
                                         .connections = now.connections(),
                                         .live = now.live(),
                                         .round_trip_us = now.round_trip_us(),
                                         .egress = api::only_if(now.egress().is_object(), now.egress())});
    }
  }
  api::list<api::exchange> entries;
  for (const auto& [name, entry] : by_name)
    entries.add(api::exchange{.name = name, .venue = entry.venue, .location = entry.location, .links = entry.links});
  return entries;
}

api::pool_summary pool_entry(api::received<api::pool> pool) {
  const bool is_known = pool.state().get() != "unknown"; // else this node is cut off, and its copy may be old
  const auto connection = [is_known](api::received<api::pool_connection_detail> each) {
    return api::pool_connection{.name = each.name(),
                                .state = is_known ? each.state().get() : "unknown",
                                .node = each.node(),
                                .open = each.open(),
                                .in_doubt = each.in_doubt(),
                                .to_place_again = each.to_place_again()};
  };
  return {.name = pool.name(),
          .state = pool.state(),
          .account = pool.account(),
          .home = pool.home(),
          .total_connections = pool.total_connections(),
          .healthy_connections = api::only_if(is_known, pool.healthy_connections()),
          .open = pool.open(),
          .in_doubt = pool.in_doubt(),
          .connections = api::list_of(pool.connections().get(), connection)};
}

api::cluster cluster_entry(const dashboard_parts& parts) {
  const api::received<api::master_status> log{parts.master};
  const api::received<api::node_list> members{parts.nodes};
  std::string_view self;
  for (const auto node : nodes_in(parts))
    if (node.self().get())
      self = node.name().get();
  api::cluster entry{.node = self,
                     .master = log.master(),
                     .epoch = log.epoch(),
                     .why_not = log.why_not(),
                     .backend = log.backend(),
                     .etcd = log.etcd(),
                     .clustered = members.clustered(),
                     .insecure = members.insecure(),
                     .trouble = members.trouble()};
  if (log.is_null())
    entry.master = self;
  return entry;
}

} // namespace

exact_json::value build_dashboard(const dashboard_parts& parts) {
  const api::dashboard whole{.cluster = cluster_entry(parts),
                             .nodes = api::list_of(nodes_in(parts), node_entry, parts),
                             .exchanges = exchange_entries(parts),
                             .pools = api::list_of(pools_in(parts), pool_entry),
                             .at_ms = parts.at_ms};
  auto parsed = exact_json::parse_or_null(api::to_json(whole));
  if (parsed.is_null() && !parts.summaries.empty()) // another node's summary is nested too deeply
    return build_dashboard({parts.nodes, parts.master, parts.pools, {}, parts.at_ms});
  return parsed;
}

state_table::rows dashboard_rows(const exact_json::value& dashboard) {
  state_table::rows rows{{"cluster", dashboard["cluster"].written()}};
  for (const auto* list : {"nodes", "exchanges", "pools"})
    for (const auto& entry : dashboard[list].list())
      rows.emplace(fmt::format("{}/{}", list, entry["name"].string()), entry.written());
  return rows;
}

api::place describe_place(const conf::location& where) {
  return {.name = api::unless_empty(where.name),
          .latitude = api::thousandths{where.latitude_millideg},
          .longitude = api::thousandths{where.longitude_millideg}};
}

} // namespace cafnode::control
