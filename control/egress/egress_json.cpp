#include "control/egress/egress_json.hpp"

#include "control/egress/egress_summary.hpp"
#include "control/generated/dashboard.hpp"
#include "control/generated/egress.hpp"
#include "control/generated/node.hpp"

#include <algorithm>
#include <map>

namespace cafnode::control {

namespace {

api::proxy describe_proxy(const egress::route_view* route) {
  return {.id = route->id,
          .group = route->group,
          .exchange = route->exchange,
          .type = conf::words_of(route->type).at(static_cast<std::size_t>(route->type)),
          .endpoint = route->endpoint,
          .address = route->address,
          .role = conf::words_of(route->role).at(static_cast<std::size_t>(route->role)),
          .residential = route->is_residential,
          .listed = route->is_listed,
          .state = to_string(route->state),
          .cause = route->cause,
          .left_ms = route->left_ms,
          .active = !route->connections.empty(),
          .check_due = route->is_check_due,
          .score = api::proxy_score{.total = route->score.total,
                                    .latency = route->score.latency,
                                    .success = route->score.success,
                                    .budget = route->score.budget},
          .latency_us = route->latency_us,
          .success_permille = route->success_permille,
          .requests = route->requests,
          .failures = route->failures,
          .checks = route->checks,
          .budget_used_permille = route->budget_used_permille,
          .sockets = route->sockets,
          .sockets_max = route->sockets_max,
          .sockets_shared = route->sockets_shared,
          .requests_per_minute_max = route->requests_per_minute_max,
          .nodes = route->nodes,
          .connections = route->connections,
          .logins_accepted = route->logins_accepted,
          .logins_refused = route->logins_refused,
          .waiting_for_orders = route->waiting_for_orders};
}

api::proxy_group describe_proxy_group(const egress::group_view& group) {
  return {.name = group.name,
          .exchange = group.exchange,
          .size = group.size,
          .proxies = group.proxies,
          .ready = group.ready,
          .waiting = group.waiting,
          .rotations = group.rotations,
          .trouble = group.trouble,
          .list_trouble = group.list_trouble};
}

api::address_ban describe_ban(const egress::ban_view& ban) {
  return {.exchange = ban.exchange,
          .address = ban.address,
          .proxy = ban.proxy,
          .status = ban.status,
          .left_ms = ban.left_ms,
          .until = base::wall_time{std::chrono::milliseconds{ban.until_ms}},
          .cause = ban.cause};
}

api::shown_proxy describe_shown_proxy(const egress::route_view* route) {
  return {.id = route->id, .state = to_string(route->state), .active = !route->connections.empty()};
}

} // namespace

std::string egress_json(const egress::egress_view& view, std::size_t limit) {
  return api::to_json(api::egress_status{.share_percent = view.share_percent,
                                         .file = view.file,
                                         .file_trouble = view.file_trouble,
                                         .groups = api::list_of(view.groups, describe_proxy_group),
                                         .bans = api::list_of(view.bans, describe_ban),
                                         .total = view.routes.size(),
                                         .proxies = api::list_of(notable_routes(view, limit), describe_proxy)});
}

std::optional<api::proxy_counts> describe_proxy_counts(const egress::egress_view& view,
                                                       std::optional<std::string_view> exchange) {
  std::size_t groups = 0, waiting = 0;
  bool is_serving = true;
  for (const auto& group : view.groups)
    if (!exchange || group.exchange == *exchange) {
      ++groups;
      waiting += group.waiting;
      is_serving = is_serving && (group.trouble.empty() || group.exchange.empty());
    }
  if (groups == 0)
    return std::nullopt;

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
  const auto count = [&proxies](bool standing::*flag) {
    return std::ranges::count_if(proxies, [flag](const auto& each) { return each.second.*flag; });
  };
  return api::proxy_counts{.proxies = proxies.size(),
                           .ready = count(&standing::is_ready),
                           .active = count(&standing::is_active),
                           .waiting = waiting,
                           .serving = is_serving,
                           .failing = count(&standing::is_failing)};
}

std::optional<api::link_proxies> describe_link_proxies(const egress::egress_view& view, std::string_view exchange) {
  const auto counts = describe_proxy_counts(view, exchange);
  if (!counts)
    return std::nullopt;
  return api::link_proxies{
      .base = *counts, .shown = api::list_of(notable_routes(view, proxies_on_map_max, exchange), describe_shown_proxy)};
}

} // namespace cafnode::control
