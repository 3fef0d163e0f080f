#pragma once

#include "runtime/base/change_stamp.hpp"
#include "runtime/base/numeric.hpp"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::orders {

class ledger;

/// "quotes" of "quotes-2".
[[nodiscard]] constexpr std::string_view pool_of_connection(std::string_view connection) noexcept {
  return connection.substr(0, connection.rfind('-'));
}

struct key_position {
  std::string key; // empty: the whole pool
  std::string instrument;
  base::numeric size;
  std::string pool{};
};

/// The sizes of all positions: limits, profits, flatten, strategies and the API read them here. A row is that of a key
/// in a pool, or that of a whole pool. It changes only by a fill, by a transfer and by an expiry.
///
/// The table itself is not stored. A journal and a checkpoint have each ledger's sums of fills and the rules'
/// transfers. Pure.
class position_table {
public:
  struct row {
    base::numeric filled{};
    base::numeric transferred{}; // by liquidations, by other people's trades and by operators

    [[nodiscard]] base::numeric size() const noexcept { return filled + transferred; }
  };
  template<class Value>
  using by_name = std::map<std::string, Value, std::less<>>;
  using rows_by_key = by_name<row>; // the empty key is the whole pool
  using rows_by_instrument = by_name<rows_by_key>;

  /// Without `has_pools`, each connection is a pool of its own.
  explicit position_table(bool has_pools = false) : has_pools_{has_pools} {}

  [[nodiscard]] bool has_pools() const noexcept { return has_pools_; }

  [[nodiscard]] std::string_view pool_of(std::string_view connection) const noexcept {
    return has_pools_ ? pool_of_connection(connection) : connection;
  }

  /// Takes in the stored sums of a ledger.
  void add_ledger(std::string_view connection, const ledger& stored);
  /// `key` is empty for an order without one.
  void add_fill(std::string_view connection, std::string_view key, std::string_view instrument, base::numeric change);
  /// Call it before that ledger drops the instrument.
  void expire(std::string_view connection, const ledger& holder, std::string_view instrument);
  /// Replaces all transfers.
  void set_transfers(std::vector<key_position> transfers);

  [[nodiscard]] row find(std::string_view pool, std::string_view key, std::string_view instrument) const;
  /// Rows of size zero differ between nodes: a checkpoint lacks some.
  [[nodiscard]] const rows_by_key& rows_of(std::string_view pool, std::string_view instrument) const;
  [[nodiscard]] const rows_by_instrument& rows_of(std::string_view pool) const;

  /// Whether the pool or one of its keys holds anything.
  [[nodiscard]] bool has_position(std::string_view pool) const;

  [[nodiscard]] const by_name<rows_by_instrument>& by_pool() const noexcept { return rows_; }

  [[nodiscard]] base::change_stamp stamp() const noexcept { return stamp_; }

  /// The pool less its keys. Transfers count only once the pool has some: an operator sets a key before its pool, and
  /// what the key has lost would turn up here meanwhile.
  [[nodiscard]] static row without_key(const rows_by_key& rows) noexcept;

  /// The rows in which the two differ, each with its size here.
  [[nodiscard]] std::vector<key_position> differences_from(const position_table& other) const;

private:
  /// Every change begins here.
  rows_by_key& open(std::string_view pool, std::string_view instrument);
  void drop_if_empty(std::string_view pool, std::string_view instrument);

  bool has_pools_;
  by_name<rows_by_instrument> rows_; // by pool; bounded by the keys, and by what the exchanges list
  std::vector<key_position> transfers_;
  base::change_stamp stamp_;
};

} // namespace cafnode::orders
