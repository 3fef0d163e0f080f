#pragma once

#include "actors/orders/exposure_book.hpp"
#include "actors/orders/instrument_table.hpp"
#include "actors/pool/state/pool_tables.hpp"

namespace cafnode::pool {

/// What one node knows of the two instruments of a hedge.
struct hedge_market {
  const orders::instrument_table* from = nullptr; // null: it has not read that exchange's list
  const orders::instrument_table* to = nullptr;
  std::optional<base::numeric> price{}; // of the target instrument, for its least value
  std::optional<base::numeric> mark{};  // likewise; none: there is no fresh one
  orders::exposure held{};              // by the target pool, in that instrument
  bool reads_marks = true;              // false: the caller only reports, so a missing mark price is no reason to wait
};

/// With neither an amount nor a reason, what is owed is too little for an order.
struct hedge_plan {
  base::numeric amount{}; // of the next order; a sell is negative
  std::string waits_for{};
};

/// Whether its price is one in USD for a unit of its coin, unlike a premium or a spread.
[[nodiscard]] bool has_usd_value(const venues::instrument_rules& rules);

/// Why the rule cannot be right, by the exchanges' lists of instruments; empty: it can. Pure.
[[nodiscard]] std::string flaw_of(const conf::hedge_rule& rule, const hedge_market& market);

/// The whole lots of what is owed, up to the rule's `order_max`, the exchange's largest order and the target pool's
/// limits, if that pool can take them now and their value fits the fills'. Pure.
[[nodiscard]] hedge_plan plan_hedge(const pool_tables& tables, const hedge_row& row, const hedge_market& market);

/// Likewise for the next order of `pool.cover`. Its amount has no sign. Pure.
[[nodiscard]] hedge_plan plan_cover(const pool_tables& tables, const cover_row& cover, const hedge_market& market);

/// The market order of a rule. `amount` is signed.
[[nodiscard]] orders::order_terms hedge_terms(const conf::hedge_rule& rule, base::numeric amount);

/// A collar refuses market orders, so in a pool that has one they become immediate-or-cancel orders inside it. Pure.
[[nodiscard]] orders::order_terms within_collar(const pool_tables& tables, const std::string& pool,
                                                orders::order_terms terms, const hedge_market& market);

/// A connection of the pool that takes new orders: one on `node`, or any if that is empty. Null: there is none.
[[nodiscard]] const by_name<connection_row>::value_type*
open_connection(const pool_tables& tables, std::string_view pool, std::string_view node = {});

} // namespace cafnode::pool
