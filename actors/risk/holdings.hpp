#pragma once

#include "actors/risk/account_view.hpp"
#include "actors/risk/profit_rules.hpp"
#include "actors/risk/rule_book.hpp"
#include "actors/venues/instrument.hpp"
#include "runtime/base/time.hpp"

#include <functional>
#include <memory>
#include <set>

namespace cafnode::orders {
class instrument_table;
class ledger;
class order_records;
} // namespace cafnode::orders

namespace cafnode::risk {

/// An order that is not settled.
struct held_order {
  std::string key;
  std::string instrument;
  venues::side side = venues::side::buy;
  base::numeric amount{};                   // that can still trade
  std::string name{};                       // its ID, or its label
  bool is_stop = false;                     // protective and wanted, and no market order yet
  bool stops_loss = false;                  // also a stop-loss, which waits at the exchange for its trigger
  std::optional<base::numeric> price{};     // none: a market order
  std::optional<venues::trigger> trigger{}; // as it is wanted, also once it has fired
  base::numeric filled{};
  std::int64_t placed_ms = 0;
  bool is_wanted = true;
  bool is_exit = false; // a reduce-only order of a key or an operator, which can rest
  bool has_fired = false;
  bool rests = false;      // the exchange has it for sure, with no edit under way
  bool is_stalled = false; // a protective market stop, of which the exchange has made a limit order that rests
  bool is_closing = false; // the guard's
  bool follows_position = false;
  bool is_by_operator = false;
  std::string partner{};
  std::string label{};    // the first of a protective stop
  base::numeric traded{}; // of its request
};

/// A protective stop that has ended unasked, and may have left something.
struct failed_stop {
  held_order order; // `amount` is what it has left
  std::int64_t ended_ms = 0;
  std::string reason{};
  bool is_by_person = false; // somebody has cancelled it at the exchange
  bool is_filled = false;    // for less than it was placed with: the exchange may have cut it to the account's position
};

/// What a node without a master has heard on an account's stream.
struct lone_view {
  bool has_heard_all = false; // since before the log's last entry
  bool has_turn = false;      // no other node without a master sends at this moment
  base::duration turn_age{};
  std::int64_t others_traded_ms = 0; // of the latest order or edit by a node that has a master; 0: there was none
  std::set<std::string, std::less<>> traded_by_others{}; // the instruments in which such orders have fills
};

/// What one pool has at one moment. A single node's connection counts as a pool.
struct pool_holdings {
  std::string name;
  std::string exchange{};
  std::string account{};
  holder_sizes sizes{}; // it has each row of `profits`
  profit_book profits{};
  std::vector<held_order> orders{};
  rule_book::by_name<venues::instrument_rules> listed{}; // of those instruments, as far as they are known
  std::set<std::string> ended{};                         // that the exchange lists no more
  rule_book::by_name<base::numeric> outside{};           // what the account holds beyond all its pools; none is zero
  bool is_complete = true;                               // false: it may have orders and fills that are not here
  bool is_here = true;                                   // this node has its first connection
  /// The log has all orders that were sent ahead of it by nodes which had not read this entry.
  std::uint64_t entry_read = UINT64_MAX;
  bool is_read = true;     // false: the exchange has not listed the positions of its account yet
  bool is_retired = false; // it has left the configuration
  std::vector<failed_stop> failed_stops{};
  /// It is complete by the account's stream, although no list has proven that yet.
  bool is_witnessed = false;
  /// In a cluster: the only keys whose orders may be missing. Orders without a key may be missing too.
  std::optional<std::set<std::string, std::less<>>> unswept_keys{};
  /// The node has had no master for a while, and `sizes` has the fills that it has heard since.
  std::optional<lone_view> alone{};
  bool is_live = true; // false: none of its connections is, so `sizes` may lack fills

  /// Whether all orders and fills of this key are here; of the whole pool, if `key` is empty.
  [[nodiscard]] bool is_complete_for(std::string_view key) const {
    return is_complete || (!key.empty() && unswept_keys && !unswept_keys->contains(key));
  }

  [[nodiscard]] base::numeric size_of(const std::string& instrument, std::string_view key = {}) const;
  /// The pool less its keys.
  [[nodiscard]] base::numeric keyless_size(const std::string& instrument) const;
  [[nodiscard]] base::numeric outside_size(std::string_view instrument) const;
  /// Null: it is not known.
  [[nodiscard]] const venues::instrument_rules* rules_of(std::string_view instrument) const;
};

using instrument_tables = rule_book::by_name<std::shared_ptr<const orders::instrument_table>>; // by exchange

struct holdings {
  std::shared_ptr<const rule_book> rules; // never null
  std::vector<pool_holdings> pools{};
  instrument_tables tables{};
  bool is_current = true;                         // false: the node is out of touch with the cluster's log
  std::int64_t started_ms = 0;                    // when this node did
  std::uint64_t entry = 0;                        // the latest of the pools' log
  rule_book::by_name<account_reading> readings{}; // by account; the guard adds them
  std::map<std::uint64_t, base::numeric> rests{}; // by target: what fills have left of a stop's rest; with all orders
  /// What an exchange has booked under an unknown word, by account and instrument, while the rules do not have it yet.
  std::map<account_instrument, std::string> unknown_words{};
  bool has_unknown_rows = false; // some position of the rules has such a word
};

/// The fresh mark price of an instrument at an exchange.
using mark_source =
    std::function<std::optional<base::numeric>(const std::string& exchange, const std::string& instrument)>;

/// The best price that an order on that side would meet; zero: none is known.
using quote_source =
    std::function<base::numeric(const std::string& exchange, const std::string& instrument, venues::side side)>;

enum class which_orders : std::uint8_t { none, stops, all };

/// `stops` are all exits.
void add_orders(pool_holdings& to, const orders::ledger& book, which_orders which);

/// How much of a position an order of this side can close; negative if it would add to it.
[[nodiscard]] inline base::numeric closable(base::numeric size, venues::side side) noexcept {
  return side == venues::side::sell ? size : -size;
}

/// What all pools of the account count.
[[nodiscard]] base::numeric account_size(const holdings& held, const std::string& account,
                                         const std::string& instrument);
/// The names of the account's pools, this one first.
[[nodiscard]] std::vector<std::string> pools_beside(const holdings& held, const pool_holdings& pool);
/// Whether the exchange has said that the pool's account holds just what is counted, in its pools and outside.
[[nodiscard]] bool is_confirmed_by(const account_reading* reading, const holdings& held, const pool_holdings& pool);
/// What the fills of its request have left of a stop's rest.
[[nodiscard]] base::numeric amount_left(const stop_rest& rest, const orders::order_records& records);
/// Gives each pool the `outside` of its account.
void add_outside(holdings& held);
/// When a trade opened that position; 0: that is not known, or an operator has set it.
[[nodiscard]] std::int64_t opening_ms(const holdings& held, const pool_holdings& pool, const holder_name& holder);
/// See position_entry.
[[nodiscard]] bool is_certain(const holdings& held, const pool_holdings& pool, const holder_name& holder);

} // namespace cafnode::risk
