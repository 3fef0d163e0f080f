#pragma once

#include "actors/orders/ledger_archive.hpp"
#include "actors/pool/state/claim_ages.hpp"
#include "actors/pool/state/pool_command.hpp"
#include "actors/pool/state/takeover_edits.hpp"
#include "actors/risk/profit_book.hpp"
#include "actors/risk/rate_meters.hpp"
#include "actors/risk/rule_book.hpp"

#include <map>
#include <unordered_map>

namespace cafnode::pool {

template<class Row>
using by_name = std::map<std::string, Row, std::less<>>;

/// Null: there is none.
template<class Table, class Key>
[[nodiscard]] auto* row_of(Table& table, const Key& key) {
  const auto found = table.find(key);
  return found == table.end() ? nullptr : &found->second;
}

struct pool_row {
  pool_spec spec;
  pool_grade grade = pool_grade::starting;
  by_name<base::numeric> last_prices;        // of fills, by instrument
  by_name<base::numeric> cover_remainders{}; // too little for an order, as by "sell ETHUSDT"
  risk::profit_book profits{};
};

/// Thousandths of an account's limits. Of all nodes together no more than 1000 are held.
struct share_row {
  std::uint32_t granted = 0;
  std::uint32_t held = 0; // more than that, until its node has seen the entry `since`
  std::uint64_t since = 0;
  std::uint32_t floor = 0; // what a lapse has left, likewise: a second one cannot make that less
};

struct node_row {
  command::enrol is;
  command::node_report said;
  std::uint64_t run = 0;
  std::uint64_t batches = 0;
  std::uint64_t enrolled_at = 0; // entries of the queue, all three
  std::uint64_t heard_at = 0;
  std::uint64_t seen = 0;
  bool has_lapsed = false;
  by_name<share_row> shares;       // by account
  std::uint64_t holders_ended = 0; // as it has signed last

  /// Null: its configuration has no such pool.
  [[nodiscard]] const pool_spec* offer(std::string_view pool) const noexcept;
  /// Null: that exchange does not answer it.
  [[nodiscard]] const reach* reach_of(std::string_view exchange) const noexcept;
  [[nodiscard]] std::uint32_t share_of(std::string_view account) const noexcept;
};

struct attempt_name {
  std::uint64_t intent = 0;
  std::uint32_t attempt = 0;
};

struct connection_row {
  std::string pool;
  std::uint32_t number = 0;
  orders::ledger_traits traits;
  std::uint32_t remembered = 0; // orders that are over
  std::uint64_t epoch = 0;      // rises whenever it changes hands
  std::string node;             // empty: nobody has it
  std::string heir;             // of a planned move
  std::string before;           // who had it last
  move_cause cause = move_cause::first;
  std::string why;
  std::string hindrance;
  bool was_released = false;
  bool is_starting = false; // it has not been live under this epoch
  command::connection_report said;
  session::label_block unswept;
  std::vector<attempt_name> inherited; // what was not settled when this epoch began
  std::uint64_t planned = 0;           // the number of its latest order
  std::uint64_t given_up = 0;          // what that was at the last recovery of the log
  /// The end of its label blocks at the latest halt. Orders of a block that began by then are from before that halt.
  std::int64_t halted_until_ms = 0;
  std::uint64_t records = 0;                          // the number of this epoch's latest
  risk::reserves reserves{};                          // of a home
  risk::reserves lost_reserves{};                     // of its lost owners, until all that they may have sent is known
  std::vector<orders::command::alarm_found> alarms{}; // that its owner has not raised yet
  session::label_block unproven{};                    // was swept without a marker, so its next owner sweeps it again

  [[nodiscard]] bool takes_orders() const noexcept { return said.is_live && said.is_swept && heir.empty(); }

  /// It is live, and its owner knows nothing that would keep an order back.
  [[nodiscard]] bool is_healthy() const noexcept { return said.is_live && said.trouble.empty(); }
};

/// What a user's id stands for in a pool: an order of a connection, several parts, or, with neither, nothing for good.
struct claim_row {
  std::string connection;
  std::vector<order_part> parts{};
  std::optional<orders::order_terms> terms{}; // of those together
  base::numeric filled{};                     // of a part, which its ledger may forget while others live
};

/// An order that the cluster owes.
struct cover_row {
  std::string pool;
  orders::order_terms terms;
  std::string until_proven{}; // a connection; empty: it is for a fill
  std::uint32_t attempt = 1;
  bool is_wanted = true;
  std::string fill_instrument{}; // of the fill that it is for; empty: the same as its own, or not known
  base::numeric fill_price{};
  std::string alarm{}; // why it is stuck, as `cover_failed` has told; empty: it was not
};

/// The name under which an account's limits for orders are dealt out, once a node has needed more than its share.
[[nodiscard]] std::string orders_of(std::string_view account);

/// Why no node could run such a pool; empty: one could.
[[nodiscard]] std::string why_unusable(const pool_spec& pool);

[[nodiscard]] std::string cover_id(std::uint64_t number, const cover_row& cover);
/// `part` counts from 0.
[[nodiscard]] std::string part_id(std::string_view parent, std::size_t part);

struct pool_extension {
  takeover_edits edits;

  [[nodiscard]] bool is_empty() const noexcept { return edits.empty(); }
};

/// Some neighbouring rows of the connections.
struct connection_range {
  using iterator = by_name<connection_row>::const_iterator;

  explicit connection_range(const by_name<connection_row>& all) : first{all.begin()}, last{all.end()} {}

  connection_range(iterator from, iterator until) : first{from}, last{until} {}

  [[nodiscard]] iterator begin() const noexcept { return first; }

  [[nodiscard]] iterator end() const noexcept { return last; }

  iterator first;
  iterator last;
};

/// All that the entries of the queue add up to, but for the ledgers.
struct pool_tables {
  std::uint64_t applied = 0;
  std::uint64_t revision = 0; // of that entry
  by_name<pool_row> pools;
  by_name<node_row> nodes;
  by_name<connection_row> connections;
  std::unordered_map<std::string, claim_row> claims; // by "POOL/ID"
  claim_ages claim_order;
  std::map<std::uint64_t, cover_row> covers;
  std::uint64_t last_cover = 0;
  pool_extension extension;
  risk::rule_book rules;
  risk::rate_meters rates;
  std::map<std::uint64_t, std::string> accounts; // at the exchange, by the identity of a key
  hedge_tables hedges;
  std::uint32_t level = base::level; // of the build that has written the checkpoint
  bool has_limits_by_pool = false;   // only while an entry is applied whose verdicts say so; not stored

  [[nodiscard]] const pool_spec& spec_of(const connection_row& row) const { return pools.at(row.pool).spec; }

  /// The connections whose names begin like those of this pool. Those of "a" include those of the pool "a-b".
  [[nodiscard]] connection_range connections_like(std::string_view pool) const;
  /// Of a pool, or of one of its connections; null: there is neither.
  [[nodiscard]] const pool_spec* spec_named(std::string_view name) const;
  [[nodiscard]] const claim_row* claim_of(const std::string& pool, const std::string& id) const;
  /// The other pool in which this id of a key is taken; empty: there is none.
  [[nodiscard]] std::string other_pool_of(const std::string& pool, const std::string& id) const;
  /// Whether that is the id of cover for which the need has passed.
  [[nodiscard]] bool is_withdrawn(std::string_view id) const;
  /// Whether these identities are of one key, or of two that the exchange has shown to be of one account.
  [[nodiscard]] bool is_one_account(std::uint64_t one, std::uint64_t other) const;
  /// Whether a node with this offer can run connections of the pool as the log has it.
  [[nodiscard]] bool can_serve(const pool_spec& offer, const pool_spec& pool) const;
  /// Nodes that offer this version, absent ones included.
  [[nodiscard]] std::size_t votes_for(const pool_spec& pool) const;
  /// Whether the pool's orders wait for a second region, and only one has a node with a lease.
  [[nodiscard]] bool lacks_second_region(const pool_spec& pool) const;
  /// Thousandths of the account that nobody holds.
  [[nodiscard]] std::uint32_t free_of(std::string_view account) const;
  /// Whether the account's limits for orders are dealt out by themselves.
  [[nodiscard]] bool has_order_shares(std::string_view account) const;
  /// Thousandths of those that this node may use.
  [[nodiscard]] std::uint32_t order_share_of(const node_row& node, std::string_view account) const;

  /// The connection that is the pool's home, or would be if the pool were direct. Null: it has none yet.
  [[nodiscard]] const connection_row* home_of(std::string_view pool) const;
  /// The node that has it; empty: none has, or the pool is not direct.
  [[nodiscard]] std::string_view home_node_of(std::string_view pool) const;
  /// Whether a home of the pool may have sent an order of this key that the log lacks. Only the home can tell then
  /// whether an id is new.
  [[nodiscard]] bool has_ids_at_home(std::string_view pool, std::string_view key) const;
  /// Whether what a key has in `other` counts against its position limit in `pool`.
  [[nodiscard]] bool shares_limit(std::string_view pool, const pool_row& other) const;
  /// How much of a limit is kept for homes, as orders of that pool meet it. `besides` may be null.
  [[nodiscard]] base::numeric reserved(std::string_view pool, const risk::reserve& limit,
                                       const connection_row* besides = nullptr) const;
};

} // namespace cafnode::pool
