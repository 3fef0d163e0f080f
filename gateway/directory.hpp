#pragma once

#include "actors/orders/order_view.hpp"
#include "actors/risk/rule_command.hpp"
#include "conf/node_config.hpp"
#include "runtime/base/result.hpp"
#include "runtime/base/time.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::orders {
class instrument_book;
class instrument_table;
class kept_ledger;
struct order_event;
} // namespace cafnode::orders

namespace cafnode::pool {
class pool_board;
} // namespace cafnode::pool

namespace cafnode::risk {
class rule_book;
} // namespace cafnode::risk

namespace cafnode::session {
class board;
class connection_record;
class depot;
class rate_budget;
} // namespace cafnode::session

namespace cafnode::gateway {

/// Where a strategy can trade: a pool; on a node without a cluster, one of its connections.
struct trading_pool {
  std::string name;
  std::shared_ptr<const conf::exchange_config> exchange;
  std::shared_ptr<const conf::connection_config> entry;
  std::shared_ptr<const session::connection_record> record{}; // of a node's own connection

  /// With its exchange, as "deribit/main".
  [[nodiscard]] std::string account() const;
};

struct directory_inputs {
  const base::clock_source* clock = nullptr;
  std::weak_ptr<const session::depot> sessions;
  std::shared_ptr<const session::board> board;
  std::shared_ptr<const pool::pool_board> pools{}; // null: the node is in no cluster
  std::vector<conf::exchange_config> exchanges{};  // of the configuration, for its pools until they run
};

/// What the node's configuration and ledgers have for strategies.
class directory {
public:
  explicit directory(directory_inputs inputs);

  /// Those that a key may use, its default first.
  [[nodiscard]] std::vector<trading_pool> pools_of(const risk::strategy_key& key);
  /// The key's default, if `name` is empty. The fault is a sentence.
  [[nodiscard]] base::result<trading_pool, std::string> find_pool(const risk::strategy_key& key, std::string_view name);
  /// Whether the cluster has that pool, or may have it: a node that starts gets its configuration after the log.
  [[nodiscard]] bool may_get_pool(std::string_view name) const;

  /// The only one, if `name` is empty. The fault is a sentence.
  [[nodiscard]] base::result<std::shared_ptr<const conf::exchange_config>, std::string>
  find_exchange(std::string_view name);
  [[nodiscard]] const std::vector<std::shared_ptr<const conf::exchange_config>>& exchanges();
  /// The one exchange that lists the instrument; empty: none does, or several do.
  [[nodiscard]] std::string exchange_listing(const std::string& instrument);
  /// Any pool or connection with a login at that exchange.
  [[nodiscard]] std::optional<trading_pool> any_login(std::string_view exchange);
  /// The same of an account, as in "deribit/main".
  [[nodiscard]] std::optional<trading_pool> login_of(std::string_view account);

  /// Null: it has not been read yet.
  [[nodiscard]] std::shared_ptr<const orders::instrument_table> instruments(const std::string& exchange) const;
  /// Has the list read again soon, since somebody has asked for what it lacks.
  void doubt_instruments(const std::string& exchange) const;
  /// This node's budget of the pool's account; null: it has none now.
  [[nodiscard]] std::shared_ptr<session::rate_budget> budget_of(const trading_pool& pool) const;

  [[nodiscard]] std::optional<orders::order_view> find_order(const std::string& pool,
                                                             const std::string& keyed_id) const;
  /// The same, as the pool's home has it, which may be ahead of the log. None: the home is elsewhere, or lacks it.
  [[nodiscard]] std::optional<orders::order_view> find_unlogged(const std::string& pool,
                                                                const std::string& keyed_id) const;
  /// An order that a new owner has found at the exchange, and whose label has the mark of this ID.
  [[nodiscard]] std::optional<orders::order_view> find_unnamed(const std::string& pool,
                                                               const std::string& keyed_id) const;
  /// Whether a lost home may have sent orders of this key that are not found yet.
  [[nodiscard]] bool is_being_swept(const std::string& pool, std::string_view key) const;
  /// The node that has the home of a direct pool; empty: there is none now.
  [[nodiscard]] std::string home_of(const std::string& pool) const;
  /// The same as `find_order`, where the name may be an `order_id` too.
  [[nodiscard]] std::optional<orders::order_view> find_by_any_name(const std::string& pool,
                                                                   const std::string& name) const;
  /// Whether it is certain that no exchange of the key has that instrument. False for an empty name.
  [[nodiscard]] bool is_unlisted(const risk::strategy_key& key, const std::string& instrument);
  [[nodiscard]] std::optional<orders::order_view> find_by_order_id(std::string_view order_id) const;
  /// Of the fills that this view of the order counts. The ledger may be ahead of the view, or lack the `early` fills.
  [[nodiscard]] orders::fill_totals
  totals_of(const orders::order_view& order,
            const std::vector<std::shared_ptr<const orders::order_event>>& early) const;
  /// The key's orders among the latest that are over, the newest first. All orders, if `key` is empty.
  [[nodiscard]] std::vector<orders::order_view> ended_orders(const std::string& pool, std::string_view key) const;
  /// The protective stops that an operator has placed for this key in the pools where a halt holds it.
  [[nodiscard]] std::vector<orders::intent> stops_under_halt(const risk::rule_book& rules, const std::string& key);
  /// The pool of a connection.
  [[nodiscard]] std::string pool_of(const std::string& connection) const;
  /// Empty: the configuration no longer has that pool. Valid until the next call.
  [[nodiscard]] std::string_view exchange_of(std::string_view pool);

private:
  void refresh();
  void read_pools();
  [[nodiscard]] std::shared_ptr<const orders::instrument_book> book_of(const std::string& exchange) const;
  [[nodiscard]] std::shared_ptr<const orders::kept_ledger> ledger_of(const std::string& connection) const;
  [[nodiscard]] std::vector<std::string> connections_of(const std::string& pool) const;

  directory_inputs inputs_;
  std::vector<trading_pool> cluster_pools_;
  std::vector<trading_pool> own_connections_; // that log in
  std::vector<std::shared_ptr<const conf::exchange_config>> exchanges_;
  base::time_point fresh_until_{};
  std::uint64_t pools_generation_ = 0; // of the offers that `cluster_pools_` are from
};

} // namespace cafnode::gateway
