#include "control/orders/key_exits.hpp"

#include "actors/risk/holdings.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/orders/order_finder.hpp"
#include "control/pools/pool_orders.hpp"
#include "runtime/net/signing.hpp"

#include <fmt/format.h>

namespace cafnode::control {

namespace {

/// Of the target's whole pool.
risk::holder_sizes sizes_behind(const node_views& views, const std::string& target) {
  risk::holder_sizes sizes;
  const auto holders = order_holders(views);
  const auto named = std::ranges::find(holders, target, &order_holder::connection);
  const auto& pool = named == holders.end() || named->pool.empty() ? target : named->pool;
  for (const auto& each : holders)
    if (each.orders && each.is_called(pool))
      each.orders->read([&sizes](const orders::ledger& book) { risk::add_sizes(sizes, book); });
  risk::add_sizes(sizes, *views.risk->rules(), pool);
  return sizes;
}

} // namespace

std::optional<api_fault> assign_to_key(const node_views& views, const std::string& target,
                                       session::place_order& order) {
  constexpr std::size_t id_bytes = 6;
  const auto& key = order.origin.key;
  if (auto behind = not_read_yet(views, {}))
    return behind;
  if (!views.risk || !views.risk->rules()->keys().contains(key))
    return api_fault{404, "not_found", "no key has the name " + key, "`cafctl key ls` shows them"};
  order.id = orders::keyed_id(order.id.empty() ? "operator-" + net::random_hex(id_bytes) : order.id, key);
  if (!order.partner.empty() && !orders::is_keyed_id(order.partner))
    order.partner = orders::keyed_id(order.partner, key);
  const auto size = sizes_behind(views, target)[{order.instrument, key}];
  // A request that is repeated may have closed the position itself.
  if (order.amount <= risk::closable(size, order.side) || find_order(views, {}, order.id))
    return std::nullopt;
  return api_fault{409, "conflict",
                   fmt::format("the key {} holds {} {}, and this order would not just close that: nothing was sent",
                               key, size.to_string(), risk::position_name(order.instrument, target)),
                   "`cafctl account show` shows the positions"};
}

std::string keyless_warning(const node_views& views, const std::string& target, const session::place_order& order) {
  if (!views.risk || views.risk->rules()->keys().empty())
    return {};
  base::numeric keyless;
  std::string holder_key;
  for (const auto& [holder, size] : sizes_behind(views, target)) {
    const auto& [instrument, key] = holder;
    const auto room = instrument == order.instrument ? risk::closable(size, order.side) : base::numeric{};
    keyless += key.empty() ? room : -room;
    if (holder_key.empty() && room > base::numeric{})
      holder_key = key;
  }
  if (holder_key.empty() || order.amount <= keyless)
    return {};
  return fmt::format("this order belongs to no key, so what it closes still counts for a key such as {0}: place such "
                     "orders with `--key {0}`, or use `cafctl position set` once it has traded",
                     holder_key);
}

} // namespace cafnode::control
