#include "control/strategies/scope_checks.hpp"

#include "actors/risk/risk_board.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/request_reader.hpp"

#include <fmt/format.h>

namespace cafnode::control {

api_fault no_rules_here() {
  return {501, "not_implemented", "this node has no keys, limits or halts", {}};
}

std::optional<api_fault> why_no_pool(const node_views& views, const std::string& name, bool is_for_key) {
  for (const auto& each : order_holders(views)) {
    if (each.pool == name)
      return std::nullopt;
    if (each.connection != name)
      continue;
    if (!each.pool.empty())
      return bad_request(fmt::format("{} is a connection of the pool {}", name, each.pool), "name the pool");
    if (is_for_key && views.pools)
      return bad_request(
          fmt::format("{} is a connection of this node's own, and in a cluster strategies trade through pools", name),
          "`cafctl pool ls` shows them");
    return std::nullopt;
  }
  if (auto behind = not_read_yet(views, name))
    return behind;
  return api_fault{404, "not_found", "no pool, and no connection of this node's own, has the name " + name,
                   "`cafctl pool ls` and `conn ls` show the names"};
}

std::optional<api_fault> why_no_scope(const node_views& views, const std::string& scope) {
  const auto rules = views.risk->rules();
  if (rules->limits().contains(scope) || rules->halts().contains(scope) || scope == risk::all_scope)
    return std::nullopt;
  const auto name = scope.substr(scope.find(':') + 1);
  if (scope.starts_with(risk::pool_prefix))
    return why_no_pool(views, name, false);
  if (rules->keys().contains(name))
    return std::nullopt;
  return not_read_yet(views, {}).value_or(
      api_fault{404, "not_found", "no key has the name " + name, "`cafctl key ls` shows them"});
}

} // namespace cafnode::control
