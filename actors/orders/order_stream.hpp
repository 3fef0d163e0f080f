#pragma once

#include "actors/orders/command.hpp"
#include "actors/orders/label_index.hpp"
#include "actors/orders/order_view.hpp"
#include "actors/orders/position_table.hpp"

#include <algorithm>
#include <concepts>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

namespace cafnode::orders {

class kept_ledger;
class ledger;
struct applied;

struct streamed_fill {
  fill what;
  std::uint64_t trade_seq = 0;
  venues::trade_context market;
  numeric position; // of the key in this pool and instrument, after the fill
};

/// One change of an order.
struct order_event {
  std::uint64_t number = 0;        // among the events of its key, from 1; 0: it has no key
  std::uint64_t number_of_all = 0; // among those of all keys
  order_view order;                // after the change
  std::optional<streamed_fill> fill{};
  bool changes_only_flags = false; // nothing but `is_in_doubt` or `is_cancelling`
};

using shared_event = std::shared_ptr<const order_event>;

/// Whose orders a reader sees. Their events are numbered without gaps.
struct stream_scope {
  stream_scope() = default;

  template<std::convertible_to<std::string_view> Name>
  stream_scope(const Name& of_key) : key{of_key} {}

  [[nodiscard]] bool has_pool(std::string_view pool) const {
    return pools.empty() || std::ranges::count(pools, pool) != 0;
  }

  std::string key;                // empty: all keys, and orders without one
  std::vector<std::string> pools; // empty: all; only without a key
};

struct stream_snapshot {
  std::uint64_t stream = 0;
  std::uint64_t number = 0; // of the last event that it includes
  std::vector<order_view> orders;
  std::vector<key_position> positions;
};

/// The latest events of one key.
struct key_history {
  std::uint64_t last = 0;
  std::deque<shared_event> events{};
  std::deque<shared_event> fills{};
};

/// How many of all events each pool has had.
struct pool_counts {
  std::uint64_t after = 0; // the number among all at which the counting began
  std::map<std::string, std::uint64_t> by_pool{};
};

/// What a checkpoint has of an order_stream.
struct saved_stream {
  std::uint64_t id = 0;
  std::vector<order_view> live{};
  std::map<std::string, key_history, std::less<>> histories{};
  std::optional<pool_counts> counts{}; // none: it has only the orders of strategies
};

/// The numbered changes of orders, for strategies. The same ledger commands give the same events, so a pool's stream
/// is the same on every node. An empty key stands for all keys. Of the trading thread; any thread may ask for a
/// `snapshot`.
class order_stream {
public:
  static constexpr std::size_t events_kept = 10'000; // of each key
  static constexpr std::size_t fills_kept = 1'000;
  static constexpr std::size_t events_written = 20'000; // by a checkpoint, shared among the keys

  /// `positions` has each change before `follow` is called for it. Never null.
  explicit order_stream(std::shared_ptr<const position_table> positions) : positions_{std::move(positions)} {}

  [[nodiscard]] numeric position_of(std::string_view key, std::string_view pool, std::string_view instrument) const;

  [[nodiscard]] const position_table& positions() const noexcept { return *positions_; }

  /// Takes in what a ledger has before it is followed.
  void adopt(const ledger& book, std::string_view connection);
  /// `what` was applied to `book`, with that result.
  void follow(const ledger& book, std::string_view connection, const command::any& what, const applied& done);

  /// The version of the events that follow.
  void use_version(order_version version) noexcept { version_ = version; }

  /// From now on it also has the orders of operators and hedges, which only read-only keys need.
  void include_all_orders(const std::vector<std::shared_ptr<const kept_ledger>>& followed);

  [[nodiscard]] bool has_all_orders() const noexcept { return has_all_orders_; }

  /// Readers of another stream ID cannot resume.
  void use_id(std::uint64_t id);
  /// Drops the events of keys that are gone.
  void keep_keys(const std::function<bool(const std::string&)>& is_kept);
  /// `wake` is called after each change. It must return at once. Any thread.
  void on_change(std::function<void()> wake);

  /// The same ID means the same numbers.
  [[nodiscard]] std::uint64_t id(const stream_scope& scope = {}) const;
  [[nodiscard]] stream_snapshot snapshot(const stream_scope& scope) const;
  /// The orders of a key that have this label and are not over.
  [[nodiscard]] std::vector<order_view> labelled(const std::string& key, const std::string& label) const;
  /// At most `limit` events after that number. None: some of them are not kept, or the number is in the future.
  [[nodiscard]] std::optional<std::vector<shared_event>> after(const stream_scope& scope, std::uint64_t number,
                                                               std::size_t limit) const;
  [[nodiscard]] std::uint64_t last(const stream_scope& scope) const;
  /// The latest events that have fills, oldest first.
  [[nodiscard]] std::vector<shared_event> fills(const stream_scope& scope) const;

  [[nodiscard]] saved_stream saved() const;
  /// Of a stream that has nothing yet.
  void restore(saved_stream saved);

private:
  [[nodiscard]] bool publish(const intent& one, order_view view, std::optional<streamed_fill> fill,
                             bool is_found = false);
  [[nodiscard]] const key_history& history_of(std::string_view key) const;
  [[nodiscard]] std::uint64_t id_in(const stream_scope& scope) const;
  [[nodiscard]] std::uint64_t last_in(const stream_scope& scope) const;
  [[nodiscard]] bool shows(const stream_scope& scope, const order_view& order) const;

  /// What a fill's event tells: the key's position, or what the fills without a key add up to.
  [[nodiscard]] numeric position_after_fill(const order_view& order) const;
  [[nodiscard]] std::string pool_of(std::string_view connection) const;

  std::shared_ptr<const position_table> positions_;
  std::uint64_t id_ = 0;
  order_version version_;
  std::map<std::string, key_history, std::less<>> histories_; // by key
  std::map<std::string, order_view> live_;                    // by order_id
  label_index labelled_;                                      // of `live_`
  bool has_all_orders_ = false;
  pool_counts counts_; // without all orders they are this node's own, and no checkpoint has them
  std::function<void()> wake_;
};

} // namespace cafnode::orders
