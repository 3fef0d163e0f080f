#include "gateway/directory.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/order_stream.hpp"
#include "actors/pool/offer_board.hpp"
#include "actors/pool/pool_board.hpp"
#include "actors/risk/order_check.hpp"
#include "actors/session/depot.hpp"
#include "runtime/base/built_in_place.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::gateway {

namespace {

constexpr std::chrono::seconds directory_good_for{1}; // a node's own connections can change while it runs
constexpr std::size_t ended_read_max = 1'000;         // of one connection

std::optional<orders::order_view> view_in(const orders::kept_ledger& ledger, std::string_view name) {
  return ledger.read([&](const orders::ledger& book) -> std::optional<orders::order_view> {
    const auto one = book.peek(book.number_of(name));
    if (!one)
      return std::nullopt;
    const base::built_in_place view{[&] { return orders::view_of(*one, book.labels(), ledger.connection()); }};
    return std::optional<orders::order_view>{std::in_place, view};
  });
}

std::string home_connection(const std::string& pool) {
  return pool + "-" + std::to_string(pool::home_number);
}

std::optional<orders::order_view> view_by_order_id(const orders::kept_ledger& ledger, std::string_view order_id) {
  return view_in(ledger,
                 ledger.read([order_id](const orders::ledger& book) { return book.labels().first_label(order_id); }));
}

} // namespace

std::string trading_pool::account() const {
  return record ? record->account() : exchange->name + "/" + entry->account;
}

directory::directory(directory_inputs inputs) : inputs_{std::move(inputs)} {
  for (auto& each : std::exchange(inputs_.exchanges, {})) {
    const auto entries = std::exchange(each.connections, {});
    const auto exchange = std::make_shared<const conf::exchange_config>(std::move(each));
    for (const auto& entry : entries)
      if (entry.is_pool)
        cluster_pools_.push_back({entry.name, exchange, std::make_shared<const conf::connection_config>(entry)});
  }
}

void directory::read_pools() {
  const auto wanted = inputs_.pools->offers().wanted();
  pools_generation_ = wanted->generation;
  fresh_until_ = {};
  cluster_pools_.clear();
  for (const auto& each : wanted->offers)
    cluster_pools_.push_back({each.spec.name, each.each.exchange, each.each.entry});
}

void directory::refresh() {
  const auto now = inputs_.clock->now().steady;
  if (inputs_.pools && inputs_.pools->offers().generation() != pools_generation_)
    read_pools();
  const auto depot = now >= fresh_until_ ? inputs_.sessions.lock() : nullptr;
  if (!depot)
    return;
  fresh_until_ = now + directory_good_for;
  own_connections_.clear();
  exchanges_.clear();
  for (const auto& exchange : depot->wanted().exchanges) {
    exchanges_.push_back(exchange.config);
    for (const auto& each : exchange.connections)
      if (each.entry->auth.method != conf::auth_method::none)
        own_connections_.push_back({each.name, each.exchange, each.entry, inputs_.board->find(each.name)});
  }
  for (const auto& each : cluster_pools_)
    if (std::ranges::none_of(exchanges_, [&each](const auto& known) { return known->name == each.exchange->name; }))
      exchanges_.push_back(each.exchange);
}

std::vector<trading_pool> directory::pools_of(const risk::strategy_key& key) {
  refresh();
  const auto& all = inputs_.pools ? cluster_pools_ : own_connections_;
  if (key.pools.empty())
    return all;
  std::vector<trading_pool> named;
  for (const auto& name : key.pools)
    if (const auto found = std::ranges::find(all, name, &trading_pool::name); found != all.end())
      named.push_back(*found);
  return named;
}

base::result<trading_pool, std::string> directory::find_pool(const risk::strategy_key& key, std::string_view name) {
  refresh();
  const auto& all = inputs_.pools ? cluster_pools_ : own_connections_;
  if (name.empty() && !key.pools.empty())
    name = key.pools.front();
  if (!key.pools.empty() && std::ranges::count(key.pools, name) == 0)
    return base::failure{fmt::format("the key {} may use {}, and not {}", key.name, fmt::join(key.pools, ", "), name)};
  const auto found = name.empty() ? all.begin() : std::ranges::find(all, name, &trading_pool::name);
  if (found != all.end())
    return *found;
  if (!name.empty())
    return base::failure{
        fmt::format("this node's configuration has no {} {}", inputs_.pools ? "pool" : "connection", name)};
  return base::failure{
      std::string{inputs_.pools ? "in a cluster strategies trade through pools, and this node's configuration has none"
                                : "this node has no connection that logs in"}};
}

bool directory::may_get_pool(std::string_view name) const {
  return inputs_.pools && inputs_.pools->read([name](const pool::pool_picture& picture) {
    const auto* known = picture.tables().spec_named(name);
    return !picture.has_caught_up || (known != nullptr && known->name == name && known->count != 0);
  });
}

const std::vector<std::shared_ptr<const conf::exchange_config>>& directory::exchanges() {
  refresh();
  return exchanges_;
}

base::result<std::shared_ptr<const conf::exchange_config>, std::string>
directory::find_exchange(std::string_view name) {
  std::vector<std::string_view> names;
  for (const auto& each : exchanges()) {
    if (each->name == name || (name.empty() && exchanges_.size() == 1))
      return each;
    names.emplace_back(each->name);
  }
  return base::failure{fmt::format("{}; this node has {}",
                                   name.empty() ? "name the exchange" : fmt::format("there is no exchange {}", name),
                                   names.empty() ? "none" : fmt::to_string(fmt::join(names, ", ")))};
}

std::string directory::exchange_listing(const std::string& instrument) {
  std::vector<std::string> found;
  for (const auto& each : exchanges())
    if (const auto table = instruments(each->name); table && table->find(instrument) != nullptr)
      found.push_back(each->name);
  return found.size() == 1 ? found.front() : std::string{};
}

std::optional<trading_pool> directory::any_login(std::string_view exchange) {
  refresh();
  for (const auto* some : {&cluster_pools_, &own_connections_})
    for (const auto& each : *some)
      if (each.exchange->name == exchange)
        return each;
  return std::nullopt;
}

std::optional<trading_pool> directory::login_of(std::string_view account) {
  refresh();
  for (const auto& each : inputs_.pools ? cluster_pools_ : own_connections_)
    if (each.account() == account)
      return each;
  return std::nullopt;
}

/// One that has been read; null: there is none.
std::shared_ptr<const orders::instrument_book> directory::book_of(const std::string& exchange) const {
  const auto book_in = [&exchange](const auto& books) -> std::shared_ptr<const orders::instrument_book> {
    const auto found = books.find(exchange);
    return found == books.end() || !found->second->table() ? nullptr : found->second;
  };
  auto book = inputs_.pools
                  ? inputs_.pools->read([&](const pool::pool_picture& picture) { return book_in(picture.instruments); })
                  : nullptr;
  const auto depot = book ? nullptr : inputs_.sessions.lock();
  return depot ? book_in(depot->instruments()) : book;
}

std::shared_ptr<const orders::instrument_table> directory::instruments(const std::string& exchange) const {
  const auto book = book_of(exchange);
  return book ? book->table() : nullptr;
}

void directory::doubt_instruments(const std::string& exchange) const {
  if (const auto book = book_of(exchange))
    book->doubt();
}

std::shared_ptr<session::rate_budget> directory::budget_of(const trading_pool& pool) const {
  if (!pool.entry->is_pool) {
    const auto depot = inputs_.sessions.lock();
    return depot ? depot->budget_of(pool.name) : nullptr;
  }
  return inputs_.pools->read([&pool](const pool::pool_picture& picture) {
    const auto* found = pool::row_of(picture.budgets, pool.account());
    return found != nullptr ? *found : nullptr;
  });
}

std::shared_ptr<const orders::kept_ledger> directory::ledger_of(const std::string& connection) const {
  if (inputs_.pools)
    return inputs_.pools->read([&connection](const pool::pool_picture& picture) {
      return picture.tables().connections.contains(connection) ? picture.state.ledger(connection) : nullptr;
    });
  const auto record = inputs_.board->find(connection);
  return record ? record->orders() : nullptr;
}

std::vector<orders::intent> directory::stops_under_halt(const risk::rule_book& rules, const std::string& key) {
  std::vector<orders::intent> stops;
  const auto* rights = rules.halts().empty() ? nullptr : rules.find_key(key);
  if (rights == nullptr)
    return stops;
  for (const auto& pool : pools_of(*rights))
    for (const auto& connection :
         risk::check_unhalted(rules, pool.name, key) ? connections_of(pool.name) : std::vector<std::string>{})
      if (const auto ledger = ledger_of(connection))
        for (const auto& [number, order] : ledger->book().live())
          if (order.origin.is_by_operator && order.origin.key == key && order.asked.is_protective && order.is_wanted)
            stops.push_back(order);
  return stops;
}

std::optional<orders::order_view> directory::find_order(const std::string& pool, const std::string& keyed_id) const {
  const auto claimed_by = [&](const pool::pool_picture& picture) {
    const auto* claim = picture.tables().claim_of(pool, keyed_id);
    return claim != nullptr ? claim->connection : std::string{};
  };
  const auto ledger = ledger_of(inputs_.pools ? inputs_.pools->read(claimed_by) : pool);
  return ledger ? view_in(*ledger, keyed_id) : std::nullopt;
}

std::optional<orders::order_view> directory::find_unlogged(const std::string& pool, const std::string& keyed_id) const {
  const auto record = inputs_.pools ? inputs_.board->find(home_connection(pool)) : nullptr;
  const auto ledger = record ? record->orders() : nullptr;
  return ledger ? view_in(*ledger, keyed_id) : std::nullopt;
}

std::optional<orders::order_view> directory::find_unnamed(const std::string& pool, const std::string& keyed_id) const {
  const auto ledger = inputs_.pools ? ledger_of(home_connection(pool)) : nullptr;
  if (!ledger)
    return std::nullopt;
  return ledger->read([&](const orders::ledger& book) -> std::optional<orders::order_view> {
    auto found = book.find_unnamed(keyed_id);
    if (!found)
      return std::nullopt;
    found->id = keyed_id;
    return orders::view_of(*found, book.labels(), ledger->connection());
  });
}

bool directory::is_being_swept(const std::string& pool, std::string_view key) const {
  return inputs_.pools && inputs_.pools->read([&](const pool::pool_picture& picture) {
    const auto* row = pool::row_of(picture.tables().connections, home_connection(pool));
    return row != nullptr && row->unswept.names(key);
  });
}

std::string directory::home_of(const std::string& pool) const {
  return inputs_.pools ? inputs_.pools->read([&pool](const pool::pool_picture& picture) {
    return std::string{picture.tables().home_node_of(pool)};
  })
                       : std::string{};
}

bool directory::is_unlisted(const risk::strategy_key& key, const std::string& instrument) {
  const auto pools = instrument.empty() ? std::vector<trading_pool>{} : pools_of(key);
  return !pools.empty() && std::ranges::all_of(pools, [&](const trading_pool& each) {
    const auto table = instruments(each.exchange->name);
    return table && table->complete() && table->find(instrument) == nullptr;
  });
}

orders::fill_totals directory::totals_of(const orders::order_view& order,
                                         const std::vector<orders::shared_event>& early) const {
  const auto ledger = ledger_of(order.connection);
  const auto known =
      ledger ? ledger->book().peek(ledger->book().number_of(ledger->book().labels().first_label(order.order_id)))
             : nullptr;
  auto totals = known ? known->totals : orders::fill_totals{};
  if (known)
    for (auto last = known->fills.rbegin(); last != known->fills.rend() && totals.amount > order.filled; ++last)
      totals.subtract(last->price, last->amount);
  for (const auto& event : early)
    if (const auto& fill = event->fill->what;
        totals.amount < order.filled && !(known && orders::place_of_fill(*known, fill.trade_id, fill.order_id).second))
      totals.add(fill.price, fill.amount);
  return totals;
}

std::optional<orders::order_view> directory::find_by_order_id(std::string_view order_id) const {
  std::vector<std::string> connections{std::string{order_id.substr(0, order_id.find('.'))}};
  if (order_id.find('.') == std::string_view::npos) // a direct label has only a code of its connection
    for (const auto& each : cluster_pools_)
      connections.push_back(home_connection(each.name));
  for (const auto& each : connections)
    if (const auto ledger = ledger_of(each))
      if (auto order = view_by_order_id(*ledger, order_id))
        return order;
  return std::nullopt;
}

std::vector<std::string> directory::connections_of(const std::string& pool) const {
  std::vector<std::string> connections{pool};
  if (inputs_.pools)
    inputs_.pools->read([&](const pool::pool_picture& picture) {
      for (const auto& [name, row] : picture.tables().connections)
        if (row.pool == pool)
          connections.push_back(name);
    });
  return connections;
}

std::optional<orders::order_view> directory::find_by_any_name(const std::string& pool, const std::string& name) const {
  if (auto order = find_order(pool, name))
    return order;
  for (const auto& connection : connections_of(pool))
    if (const auto ledger = ledger_of(connection))
      if (auto order = view_by_order_id(*ledger, name))
        return order;
  return std::nullopt;
}

std::vector<orders::order_view> directory::ended_orders(const std::string& pool, std::string_view key) const {
  std::vector<orders::order_view> found;
  for (const auto& name : connections_of(pool))
    if (const auto ledger = ledger_of(name)) {
      const auto labels = ledger->read([](const orders::ledger& book) { return book.labels(); });
      for (const auto& one : ledger->latest_ended(ended_read_max))
        if (key.empty() || one.origin.key == key)
          found.push_back(orders::view_of(one, labels, name));
    }
  std::ranges::stable_sort(found, std::greater{}, &orders::order_view::updated_ms);
  return found;
}

std::string directory::pool_of(const std::string& connection) const {
  return std::string{inputs_.pools ? orders::pool_of_connection(connection) : connection};
}

std::string_view directory::exchange_of(std::string_view pool) {
  refresh();
  const auto& all = inputs_.pools ? cluster_pools_ : own_connections_;
  const auto found = std::ranges::find(all, pool, &trading_pool::name);
  return found != all.end() ? std::string_view{found->exchange->name} : std::string_view{};
}

} // namespace cafnode::gateway
