#pragma once

#include "actors/risk/holdings.hpp"
#include "actors/risk/order_check.hpp"

// How much of a position the guard may close, and by which kind of order. An exchange holds a reduce-only order only to
// the account's position, so these rules keep it from what others hold. Pure.

namespace cafnode::risk {

/// A limit order that trades at once or not at all.
struct closing_order {
  position_place place;
  std::string key; // whose position it closes; empty: no key's
  venues::side side = venues::side::sell;
  base::numeric amount{};
  base::numeric price{};
  bool is_reduce_only = true;
  std::string request{}; // see orders::order_origin
};

/// What the caller knows beside the holdings.
struct closing_context {
  std::string_view scope;
  bool knows_all_orders = true;               // of the pool: no home may have sent one that the log lacks
  std::optional<base::numeric> stated_size{}; // of the account, by a reading since the position last changed
  base::numeric mark{};                       // zero: there is none
  bool is_witnessed = false;                  // see pool_holdings; that is enough for a reduce-only order
};

struct closing_limit {
  std::string why_not{};   // empty: the order can be sent
  bool is_passing = false; // the obstacle is an order of ours, or a reading that is on its way
  bool needs_reading = false;
  bool is_crowded = false;   // the holder's own orders take a part of what is to be closed
  bool counts_stops = false; // among those orders, the protective stops that may have fired
};

/// Whether it has fired, or the news of that may be on its way. `mark` is zero if there is none.
[[nodiscard]] bool may_have_fired(const held_order& stop, base::numeric mark);

/// Whether an order of the guard may still trade for that key, or for no key.
[[nodiscard]] bool has_closing_order(const pool_holdings& pool, const std::string& instrument, std::string_view key);

/// Lowers the order's amount to what may be closed now, and says whether it is reduce-only.
[[nodiscard]] closing_limit limit_closing(closing_order& order, const holdings& held, const pool_holdings& pool,
                                          const closing_context& context);

/// A pool is closed key by key, so that each key is flat too. Gives the order to the next key that holds something.
void give_to_key(closing_order& order, const holdings& held, const pool_holdings& pool, base::numeric least);

/// What the scope is to close in that pool; short is negative. Pools of one account that offset each other are flat.
[[nodiscard]] base::numeric size_to_close(const holdings& held, std::string_view scope, const pool_holdings& pool,
                                          const std::string& instrument);

/// The least amount that the exchange takes. Only an order that can open a position needs a least value too.
[[nodiscard]] base::numeric least_order(const venues::instrument_rules& listed, base::numeric price = {});

/// In percent. An option's bid is often several percent below its mark price, so options have a bound of their own.
/// Where the flatten states none, that of their pool holds. `of_pool` may be null.
[[nodiscard]] base::numeric slippage_of(const flatten_rule& rule, const venues::instrument_rules& listed,
                                        const scope_limits* of_pool);

/// The last tick within the slippage, and at least the first tick beyond the mark price.
[[nodiscard]] base::numeric worst_price(const venues::instrument_rules& listed, base::numeric mark,
                                        base::numeric percent, venues::side side);

/// Whether the scope has positions in this pool.
[[nodiscard]] bool reaches(std::string_view scope, std::string_view pool);

/// What stays when this scope is flat: sentences.
[[nodiscard]] std::vector<std::string> flatten_warnings(const std::string& scope, const holdings& held);

[[nodiscard]] bool is_being_flattened(const rule_book& rules, std::string_view scope);

/// Whether a halt keeps the pool from sending markers for its lists. A flatten trades anyway.
[[nodiscard]] bool bars_markers(const rule_book& rules, const std::string& pool);

/// Why the ledger refuses this closing order; empty: it is the next attempt of a request that stands. A late or second
/// order could otherwise close more than was asked for, or what others hold.
[[nodiscard]] std::string why_not_closing(const rule_book& rules, const checked_request& request,
                                          const orders::order_records& records);

} // namespace cafnode::risk
