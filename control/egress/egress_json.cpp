#include "control/egress/egress_json.hpp"

#include "control/egress/egress_summary.hpp"

#include <algorithm>
#include <map>

namespace cafnode::control {

namespace {

void write_name_list(json_writer& out, std::string_view key, const std::vector<std::string>& names) {
  out.key(key).open_array();
  for (const auto& name : names)
    out.value(name);
  out.close_array();
}

void write_proxy(json_writer& out, const egress::route_view& route) {
  out.open_object().field("id", route.id).field("group", route.group).field("exchange", route.exchange);
  out.field("type", conf::words_of(route.type).at(static_cast<std::size_t>(route.type)));
  out.field("endpoint", route.endpoint).field("address", route.address);
  out.field("role", conf::words_of(route.role).at(static_cast<std::size_t>(route.role)));
  out.field("residential", route.is_residential).field("listed", route.is_listed);
  out.field("state", to_string(route.state)).field("cause", route.cause).field("left_ms", route.left_ms);
  out.field("active", !route.connections.empty()).field("check_due", route.is_check_due);
  out.key("score").open_object().field("total", route.score.total).field("latency", route.score.latency);
  out.field("success", route.score.success).field("budget", route.score.budget).close_object();
  out.field("latency_us", route.latency_us).field("success_permille", route.success_permille);
  out.field("requests", route.requests).field("failures", route.failures).field("checks", route.checks);
  out.field("budget_used_permille", route.budget_used_permille).field("sockets", route.sockets);
  out.field("sockets_max", route.sockets_max).field("sockets_shared", route.sockets_shared);
  out.field("requests_per_minute_max", route.requests_per_minute_max).field("nodes", route.nodes);
  write_name_list(out, "connections", route.connections);
  write_name_list(out, "logins_accepted", route.logins_accepted);
  write_name_list(out, "logins_refused", route.logins_refused);
  write_name_list(out, "waiting_for_orders", route.waiting_for_orders);
  out.close_object();
}

void write_proxy_group(json_writer& out, const egress::group_view& group) {
  out.open_object().field("name", group.name).field("exchange", group.exchange).field("size", group.size);
  out.field("proxies", group.proxies).field("ready", group.ready).field("waiting", group.waiting);
  out.field("rotations", group.rotations).field("trouble", group.trouble).field("list_trouble", group.list_trouble);
  out.close_object();
}

void write_address_ban(json_writer& out, const egress::ban_view& ban) {
  out.open_object().field("exchange", ban.exchange).field("address", ban.address).field("proxy", ban.proxy);
  out.field("status", std::uint32_t{ban.status}).field("left_ms", ban.left_ms);
  out.field("until", base::wall_time{std::chrono::milliseconds{ban.until_ms}}).field("cause", ban.cause).close_object();
}

void write_notable_proxies(json_writer& out, const egress::egress_view& view, std::string_view exchange) {
  out.key("shown").open_array();
  for (const auto* route : notable_routes(view, proxies_on_map_max, exchange)) {
    out.open_object().field("id", route->id).field("state", to_string(route->state));
    out.field("active", !route->connections.empty()).close_object();
  }
  out.close_array();
}

} // namespace

std::string egress_json(const egress::egress_view& view, std::size_t limit) {
  json_writer out;
  out.open_object().field("share_percent", view.share_percent).field("file", view.file);
  out.field("file_trouble", view.file_trouble).key("groups").open_array();
  for (const auto& group : view.groups)
    write_proxy_group(out, group);
  out.close_array().key("bans").open_array();
  for (const auto& ban : view.bans)
    write_address_ban(out, ban);
  out.close_array().field("total", view.routes.size()).key("proxies").open_array();
  for (const auto* route : notable_routes(view, limit))
    write_proxy(out, *route);
  return std::move(out.close_array().close_object()).take();
}

void write_egress_counts(json_writer& out, const egress::egress_view& view, std::optional<std::string_view> exchange) {
  std::size_t groups = 0, waiting = 0;
  bool is_serving = true;
  for (const auto& group : view.groups)
    if (!exchange || group.exchange == *exchange) {
      ++groups;
      waiting += group.waiting;
      is_serving = is_serving && (group.trouble.empty() || group.exchange.empty());
    }
  if (groups == 0)
    return;

  struct standing {
    bool is_ready = true, is_active = false, is_failing = false;
  };

  std::map<std::string_view, standing> proxies; // one that serves several exchanges counts once
  for (const auto* route : notable_routes(view, view.routes.size(), exchange)) {
    if (route->exchange.empty())
      continue;
    auto& proxy = proxies[route->id];
    proxy.is_ready = proxy.is_ready && route->state == egress::proxy_state::ready;
    proxy.is_active = proxy.is_active || !route->connections.empty();
    proxy.is_failing = proxy.is_failing || route->state == egress::proxy_state::ejected ||
                       (route->state == egress::proxy_state::checking && !route->cause.empty());
  }
  out.key("egress").open_object().field("proxies", proxies.size());
  out.field("ready", std::ranges::count_if(proxies, [](const auto& each) { return each.second.is_ready; }));
  out.field("active", std::ranges::count_if(proxies, [](const auto& each) { return each.second.is_active; }));
  out.field("waiting", waiting).field("serving", is_serving);
  out.field("failing", std::ranges::count_if(proxies, [](const auto& each) { return each.second.is_failing; }));
  if (exchange)
    write_notable_proxies(out, view, *exchange);
  out.close_object();
}

} // namespace cafnode::control
