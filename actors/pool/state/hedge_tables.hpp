#pragma once

#include "actors/pool/state/pool_spec.hpp"
#include "conf/node_config.hpp"

#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace cafnode::pool {

/// The rules that one node's configuration has for one pool.
struct offered_hedges {
  std::string node;
  std::string pool;
  std::vector<conf::hedge_rule> rules;

  friend bool operator==(const offered_hedges&, const offered_hedges&) = default;
};

/// A market order in the target pool that is not settled, or not placed yet.
struct hedge_order {
  std::uint64_t number = 0;
  base::numeric amount{}; // a sell is negative

  [[nodiscard]] std::string id() const { return hedge_id(number, 1); }
};

/// What the exchange lists of the instrument whose fills a rule hedges, as in venues::instrument_rules. The node that
/// places the orders may have no connection to that exchange, and so no list.
struct hedge_source {
  std::string kind{};
  bool is_inverse = false;
  base::numeric unit_size{};
};

/// The balance of one rule, in the unit of its target instrument; what is to be sold is negative. The opposite of its
/// converted fills is always `owed` plus `dust` plus the `open` orders plus `hedged`.
struct hedge_row {
  std::uint64_t number = 0;
  std::string pool; // whose fills it hedges
  conf::hedge_rule rule;
  bool is_retired = false; // the configuration has this rule no more: it takes no fills
  base::numeric owed{};    // in no order yet
  std::int64_t dust = 0;   // what `owed` is rounded by, in units of the sixteenth place
  std::vector<hedge_order> open{};
  base::numeric hedged{}; // by its settled orders
  std::uint64_t fills = 0;
  std::uint64_t orders = 0;
  std::uint32_t failures = 0;           // orders in a row that have ended with nothing filled
  std::string failure{};                // why the last of them has
  std::string alarm{};                  // why it is stuck, as `cover_failed` has told; empty: it is not
  std::optional<hedge_source> source{}; // none: no node has told it yet
};

/// Rules travel apart from pool_spec.
struct hedge_tables {
  std::vector<offered_hedges> offers;
  std::vector<hedge_row> rows;
  std::uint64_t last_row = 0;
  bool is_used = false; // the log has had a hedge command
};

namespace hedge_command {

/// All rules of its sender from now on.
struct offer {
  std::vector<offered_hedges> pools;
};

/// So much of what is owed becomes an order. Nothing happens unless that much is owed.
struct cut {
  std::uint64_t row = 0;
  base::numeric amount{};
};

/// An order that no ledger has will never be placed, and its amount is owed again.
struct withdraw {
  std::uint64_t row = 0;
  std::uint64_t order = 0;
  std::string why{};
};

/// What is owed cannot be placed, and a person should know; with no reason, it is not so any more.
struct alarm {
  std::uint64_t row = 0;
  std::string why{};
};

/// Ends a retired row that has no open order and still owes this much.
struct close {
  std::uint64_t row = 0;
  base::numeric owed{};
  std::string why{}; // that was not placed; empty: it is too small for an order
};

/// Of a node that has read the list of the rule's own exchange.
struct describe {
  std::uint64_t row = 0;
  hedge_source source{};
};

using any = std::variant<offer, cut, withdraw, alarm, close, describe>;

} // namespace hedge_command

} // namespace cafnode::pool
