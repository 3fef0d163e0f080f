#include "control/orders/key_exits.hpp"

#include "actors/orders/exit_room.hpp"
#include "actors/risk/account_board.hpp"
#include "actors/risk/holdings.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/risk/trading_state.hpp"
#include "control/orders/order_finder.hpp"
#include "control/pools/pool_orders.hpp"
#include "runtime/net/signing.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace cafnode::control {

namespace {

std::string pool_behind(const node_views& views, const std::string& target) {
  const auto holders = order_holders(views);
  const auto named = std::ranges::find(holders, target, &order_holder::connection);
  return named == holders.end() || named->pool.empty() ? target : named->pool;
}

/// Of the target's whole pool.
risk::holder_sizes sizes_behind(const node_views& views, const std::string& target) {
  const auto pool = pool_behind(views, target);
  const auto records = is_pooled(views, pool) ? pool_records(views) : views.records;
  return orders::on_trading_thread(
      [&] { return records ? risk::sizes_of(records->positions(), pool) : risk::holder_sizes{}; });
}

/// During an upgrade only the view of the accounts has a key's share of a liquidation.
base::numeric size_of(const node_views& views, const std::string& target, const risk::holder_name& holder) {
  const auto pool = pool_behind(views, target);
  const auto rules = views.risk->rules();
  if (const auto* entry = rules->positions().find(risk::key_scope(holder.second), pool, holder.first);
      entry != nullptr && !entry->is_certain)
    for (const auto& key : views.risk->accounts().view({holder.second, {pool}}).keys)
      for (const auto& row : key.positions)
        if (row.instrument == holder.first)
          return row.size;
  return sizes_behind(views, target)[holder];
}

std::optional<api_fault> why_beyond_key(const node_views& views, const std::string& target,
                                        const risk::holder_name& holder, venues::side side, base::numeric amount) {
  const auto size = size_of(views, target, holder);
  if (amount <= risk::closable(size, side))
    return std::nullopt;
  return api_fault{409, "conflict",
                   fmt::format("the key {} holds {} {}, and this order would not just close that: nothing was sent",
                               holder.second, size.to_string(), risk::position_name(holder.first, target)),
                   "`cafctl account show` shows the positions, and `cafctl position set` corrects one"};
}

void use_ids_of_key(session::place_order& order) {
  constexpr std::size_t id_bytes = 6;
  const auto& key = order.origin.key;
  order.id = orders::keyed_id(order.id.empty() ? "operator-" + net::random_hex(id_bytes) : order.id, key);
  if (!order.partner.empty() && !orders::is_keyed_id(order.partner))
    order.partner = orders::keyed_id(order.partner, key);
}

/// What the account of that pool holds outside its pools.
base::numeric outside_of(const node_views& views, const std::string& pool, const std::string& instrument) {
  const auto rules = views.risk->rules();
  for (const auto& [place, entry] : rules->positions().outside())
    if (place.second == instrument && std::ranges::contains(entry.pools, pool))
      return rules->positions().outside_size(place, {pool});
  return {};
}

} // namespace

std::optional<api_fault> assign_to_key(const node_views& views, const std::string& target,
                                       session::place_order& order) {
  const auto& key = order.origin.key;
  if (auto behind = not_read_yet(views, {}))
    return behind;
  if (!views.risk || !views.risk->rules()->keys().contains(key))
    return api_fault{404, "not_found", "no key has the name " + key, "`cafctl key ls` shows them"};
  use_ids_of_key(order);
  const auto fault = why_beyond_key(views, target, {order.instrument, key}, order.side, order.amount);
  // A request that is repeated may have closed the position itself.
  return fault && !find_order(views, {}, order.id) ? fault : std::nullopt;
}

std::optional<api_fault> why_not_raised(const node_views& views, const std::string& target, const std::string& name,
                                        base::numeric amount) {
  const auto found = find_order(views, target, name);
  if (!found || !views.risk)
    return std::nullopt;
  const auto& [holder, one] = found.value();
  if (one.origin.key.empty() || !one.asked.trigger || !one.asked.reduce_only || amount <= one.amount)
    return std::nullopt;
  return why_beyond_key(views, pool_behind(views, holder.connection), {one.asked.instrument, one.origin.key},
                        one.asked.side, amount - one.filled);
}

std::optional<api_fault> assign_to_holder(const node_views& views, const std::string& target,
                                          session::place_order& order) {
  if (!views.risk || views.risk->rules()->keys().empty())
    return std::nullopt;
  std::vector<std::string> keys;
  orders::side_holders holders{{}, order.side};
  holders.add({}, outside_of(views, pool_behind(views, target), order.instrument));
  for (const auto& [holder, size] : sizes_behind(views, target))
    if (holder.first == order.instrument) {
      holders.add(holder.second, size);
      if (!holder.second.empty() && risk::closable(size, order.side) > base::numeric{})
        keys.push_back(holder.second);
    }
  // A repeated request and the second exit of a pair keep their holder, whose position may have changed since.
  std::optional<std::string> key;
  for (const auto& id : {order.partner, order.id})
    if (const auto name = ledger_name(views, id); !id.empty())
      if (const auto known = find_order(views, {}, name); known && known.value().order.id == name)
        key = known.value().order.origin.key;
  if (!key && !keys.empty() && order.amount > holders.own()) {
    if (keys.size() > 1 || !holders.own().is_zero())
      return api_fault{409, "conflict",
                       fmt::format("several hold {}, and this order names none of them: nothing was sent",
                                   risk::position_name(order.instrument, target)),
                       fmt::format("say whose position it closes: `--key {}`", fmt::join(keys, "` or `--key "))};
    key = keys.front();
  }
  if (key && !key->empty()) {
    order.origin.key = *key;
    order.origin.is_by_operator = true;
    use_ids_of_key(order);
  }
  return std::nullopt;
}

} // namespace cafnode::control
