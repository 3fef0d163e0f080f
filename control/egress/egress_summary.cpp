#include "control/egress/egress_summary.hpp"

#include "actors/egress/board.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::control {

namespace {

constexpr std::size_t egress_troubles_max = 8;

/// Lower is more worth showing.
int rank_of_route(const egress::route_view& route) {
  using egress::proxy_state;
  if (!route.connections.empty())
    return 0;
  if (route.state == proxy_state::banned || route.state == proxy_state::refused || !route.logins_refused.empty())
    return 1;
  const bool is_new = route.state == proxy_state::checking && route.cause.empty();
  return route.state == proxy_state::ready || is_new ? 3 : 2;
}

/// A group's trouble without the words that only say that it cannot serve.
std::string_view causes_of(const egress::group_view& group) {
  const auto opening = fmt::format("no proxy of the group {} can serve: ", group.name);
  return std::string_view{group.trouble}.substr(group.trouble.starts_with(opening) ? opening.size() : 0);
}

void add_route_troubles(std::vector<std::string>& all, const egress::route_view& route,
                        const egress::egress_view& view) {
  const bool is_told = std::ranges::any_of(
      view.bans, [&route](const auto& ban) { return ban.proxy == route.id && ban.exchange == route.exchange; });
  if (!is_told && (route.state == egress::proxy_state::banned || route.state == egress::proxy_state::refused))
    all.push_back(fmt::format("{} has {} the address {} of proxy {}{}{}", route.exchange, to_string(route.state),
                              route.address, route.id, route.cause.empty() ? "" : ": ", route.cause));
  if (!route.logins_refused.empty())
    all.push_back(fmt::format("{} refuses the key of {} through proxy {}", route.exchange, route.logins_refused.front(),
                              route.id));
}

} // namespace

egress::egress_view view_of(const egress::board* board) {
  return board != nullptr ? board->view() : egress::egress_view{};
}

bool has_egress(const egress::egress_view& view) {
  return !view.routes.empty() || !view.groups.empty() || !view.file.empty();
}

std::vector<const egress::route_view*> notable_routes(const egress::egress_view& view, std::size_t limit,
                                                      std::optional<std::string_view> exchange) {
  std::vector<const egress::route_view*> routes;
  for (const auto& route : view.routes)
    if (!exchange || route.exchange == *exchange)
      routes.push_back(&route);
  if (routes.size() <= limit)
    return routes;
  std::ranges::stable_sort(routes, {}, [](const auto* route) { return rank_of_route(*route); });
  routes.resize(limit);
  std::ranges::sort(routes);
  return routes;
}

std::vector<std::string> egress_troubles(const egress::egress_view& view) {
  std::vector<std::string> all;
  for (const auto& ban : view.bans)
    all.push_back(ban.cause);
  for (const auto& group : view.groups)
    if (!group.trouble.empty() && !group.exchange.empty())
      all.push_back(fmt::format("proxy group {} cannot serve {}: {}", group.name, group.exchange, causes_of(group)));
  if (!view.file_trouble.empty())
    all.push_back("the file of proxies is not usable: " + view.file_trouble);
  std::set<std::string_view> reported; // a group has a row for each exchange, and one list
  for (const auto& group : view.groups)
    if (!group.list_trouble.empty() && reported.insert(group.name).second)
      all.push_back(fmt::format("the list of proxy group {} needs attention: {}", group.name, group.list_trouble));
  for (const auto& route : view.routes)
    add_route_troubles(all, route, view);
  if (const auto count = all.size(); count > egress_troubles_max) {
    all.resize(egress_troubles_max - 1);
    all.push_back(fmt::format("and {} more about proxies: see `cafctl egress ls`", count - all.size()));
  }
  return all;
}

std::map<std::string, std::string> proxies_by_connection(const egress::egress_view& view) {
  std::map<std::string, std::string> proxies;
  for (const auto& route : view.routes)
    for (const auto& connection : route.connections)
      proxies.emplace(connection, route.id);
  return proxies;
}

} // namespace cafnode::control
