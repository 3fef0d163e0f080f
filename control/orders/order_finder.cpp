#include "control/orders/order_finder.hpp"

#include "actors/orders/order_names.hpp"
#include "actors/orders/trading_thread.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/pools/pool_orders.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <utility>

namespace cafnode::control {

namespace {

/// Who has an order of this id that waits for the rate budget; none: nobody.
std::optional<order_holder> holder_of_waiting(const std::vector<order_holder>& holders, const std::string& name) {
  for (const auto& each : holders)
    if (each.record && each.record->is_waiting(name))
      return each;
  return std::nullopt;
}

/// A strategy knows its order by an ID that lacks the key. Gives the first few whole IDs that orders have.
std::vector<std::string> ids_with_keys(const node_views& views, const std::vector<order_holder>& holders,
                                       const std::string& name) {
  constexpr std::size_t names_max = 3;
  const auto rules = views.risk ? views.risk->rules() : std::make_shared<const risk::rule_book>();
  std::vector<std::string> names;
  for (const auto& each : rules->keys()) {
    const auto id = orders::keyed_id(name, each.first);
    const auto has_it = [&id](const order_holder& holder) {
      return holder.orders &&
             holder.orders->read([&id](const orders::ledger& book) { return book.number_of_id(id); }) != 0;
    };
    if (names.size() < names_max && std::ranges::any_of(holders, has_it))
      names.push_back(id);
  }
  return names;
}

std::string hint_for_missing(const node_views& views, const std::vector<order_holder>& holders,
                             const std::string& name) {
  const auto names = ids_with_keys(views, holders, name);
  return names.empty() ? "cafctl order ls --all shows what there is"
                       : fmt::format("a strategy's order is named ID@KEY: did you mean {}?", fmt::join(names, " or "));
}

/// An operator's exit may have got a key without asking for it. The operator still knows it by the bare ID. Those that
/// are over count only if none is live.
std::set<std::string> ids_of_operators_exits(const node_views& views, const std::string& name) {
  const auto rules = views.risk && !name.empty() && !orders::is_keyed_id(name) ? views.risk->rules() : nullptr;
  if (!rules || rules->keys().empty() || find_order(views, {}, name))
    return {};
  std::set<std::string> live;
  std::set<std::string> over;
  for (const auto& holder : order_holders(views))
    for (const auto& [key, rights] : rules->keys())
      if (const auto order = holder.orders ? holder.orders->find(orders::keyed_id(name, key)) : std::nullopt;
          order && order->origin.is_by_operator)
        (orders::is_settled(*order) ? over : live).insert(order->id);
  return live.empty() ? over : live;
}

} // namespace

reading<held_order> find_order(const node_views& views, const std::string& connection, const std::string& name) {
  if (!orders::is_trading_thread()) // once, and not for each ledger
    return orders::on_trading_thread([&] { return find_order(views, connection, name); });
  auto holders = order_holders(views);
  const auto behind = not_read_yet(views, connection);
  if (!connection.empty()) {
    std::erase_if(holders, [&](const order_holder& each) { return !each.is_called(connection); });
    if (holders.empty())
      return base::failure{behind.value_or(no_such_connection(connection))};
  }
  const auto waiting = holder_of_waiting(holders, name);
  std::optional<held_order> found;
  for (auto& holder : holders) {
    auto one = holder.orders ? holder.orders->find(name) : std::nullopt;
    if (!one || (waiting && one->id != name)) // the user's ID wins over the exchange's, also while its order waits
      continue;
    if (holder.orders->read([&name](const orders::ledger& book) { return orders::is_ambiguous(book, name); }))
      return base::failure{api_fault{
          409, "ambiguous", fmt::format("orders on several instruments have the exchange's id {}", shown(name)),
          "name the order by its own id or its label"}};
    if (found) // exchanges number their orders each by itself
      return base::failure{api_fault{409, "ambiguous",
                                     fmt::format("{} and {} both have an order that is called {}",
                                                 found->holder.connection, holder.connection, shown(name)),
                                     "say which connection is meant"}};
    found = held_order{std::move(holder), std::move(*one)};
  }
  for (const auto& whole : find_distributed(views, connection, name))
    if (std::exchange(found, whole))
      return base::failure{api_fault{
          409, "ambiguous",
          fmt::format("{} is not the only one with an order that is called {}", whole.holder.connection, shown(name)),
          "say which connection is meant"}};
  if (behind && (found ? !found->holder.pool.empty() : !waiting))
    return base::failure{*behind};
  if (!found && waiting)
    return base::failure{api_fault{409, "waiting",
                                   fmt::format("the order '{}' of {} waits for the account's rate budget: nothing was "
                                               "sent yet",
                                               shown(name), waiting->connection),
                                   "ask again in a second; `cafctl order cancel` takes it back"}};
  if (!found)
    return base::failure{api_fault{404, "not_found",
                                   fmt::format("no order has the id, the label or the exchange's id '{}'", shown(name)),
                                   hint_for_missing(views, holders, name)}};
  return std::move(*found);
}

reading<held_order> find_order_to_show(const node_views& views, const std::string& connection,
                                       const std::string& name) {
  auto found = find_order(views, connection, name);
  if (found || found.fault().code != "not_found")
    return found;
  const auto find_unnamed = [&name](const orders::ledger& book) { return book.find_unnamed(name); };
  for (auto& holder : order_holders(views))
    if (holder.orders && (connection.empty() || holder.is_called(connection)))
      if (auto one = holder.orders->read(find_unnamed))
        return held_order{std::move(holder), std::move(*one)};
  return found;
}

std::optional<reading<held_order>> find_order_of_any_key(const node_views& views, const std::string& connection,
                                                         const std::string& name) {
  const auto ids = orders::on_trading_thread([&] { return ids_with_keys(views, order_holders(views), name); });
  if (ids.empty())
    return std::nullopt;
  if (ids.size() == 1)
    return find_order(views, connection, ids.front());
  return reading<held_order>{base::failure{
      api_fault{409,
                "ambiguous",
                fmt::format("several keys have an order {}: name {}", shown(name), fmt::join(ids, " or ")),
                {}}}};
}

std::optional<api_fault> why_ambiguous(const node_views& views, const std::string& name) {
  const auto ids = orders::on_trading_thread([&] { return ids_of_operators_exits(views, name); });
  if (ids.size() < 2)
    return std::nullopt;
  return api_fault{409, "conflict", fmt::format("several keys have an order {}: nothing was sent", name),
                   fmt::format("did you mean {}?", fmt::join(ids, " or "))};
}

std::string ledger_name(const node_views& views, const std::string& name) {
  if (std::ranges::count(name, '.') != 2) {
    const auto ids = orders::on_trading_thread([&] { return ids_of_operators_exits(views, name); });
    return ids.size() == 1 ? *ids.begin() : name;
  }
  for (const auto& holder : order_holders(views)) {
    if (!holder.orders || !name.starts_with(holder.connection + "."))
      continue;
    const auto one = holder.orders->find(
        holder.orders->read([&name](const orders::ledger& book) { return book.labels().first_label(name); }));
    if (one && orders::is_keyed_id(one->id))
      return one->id;
  }
  return name;
}

reading<held_order> find_order_in_care(const node_views& views, const std::string& connection,
                                       const std::string& name) {
  auto found = find_order(views, connection, name);
  if (!found && found.fault().code == "waiting")
    if (auto holder = holder_of_waiting(order_holders(views), name))
      return held_order{std::move(*holder), {}};
  if (found && found.value().holder.is_gone())
    return base::failure{
        api_fault{409, "no_connection",
                  fmt::format("{} was taken out of the configuration, and nobody looks after its orders",
                              found.value().holder.connection),
                  has_stand_in(views, found.value().holder)
                      ? "`cafctl order cancel` cancels it through another connection of its account"
                      : "cancel it at the exchange, or add the connection to the configuration again"}};
  return found;
}

std::vector<const order_holder*> holders_with_orders(const std::vector<order_holder>& holders) {
  return orders::on_trading_thread([&holders] {
    std::vector<const order_holder*> found;
    for (const auto& holder : holders)
      if (holder.orders && (!holder.orders->book().live().empty() || holder.orders->book().ended().size() != 0))
        found.push_back(&holder);
    return found;
  });
}

} // namespace cafnode::control
