#pragma once

#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>

/// What the history holds. `columns` names each field once, for the file, for JSON and for other nodes, so a change of
/// one needs a new `format`. Times are Unix time in ms. Prices and amounts are the exact digits of a base::numeric.
namespace cafnode::history {

inline constexpr std::int64_t format = 2;

inline constexpr std::int64_t day_ms = 86'400'000;
inline constexpr std::int64_t no_end = std::numeric_limits<std::int64_t>::max();

inline constexpr std::string_view own_source = "own";     // the node's journal
inline constexpr std::string_view pools_source = "pools"; // the cluster's log, which is the same on every node

/// Append, never renumber.
enum class row_kind : std::uint8_t { fills = 0, orders = 1, days = 2, changes = 3 };

inline constexpr std::array row_kinds{row_kind::fills, row_kind::orders, row_kind::changes, row_kind::days};

struct fill_row {
  static constexpr std::string_view table = "fills";

  std::int64_t at_ms = 0;
  std::string source{};
  std::int64_t number = 0; // 0: no ledger has its order, or the numbering has begun anew since
  std::string key{};
  std::string pool{}; // empty: no ledger has its order, so it changes no position by itself
  std::string connection{};
  std::string instrument{};
  std::string side{};
  std::string amount{};
  std::string price{};
  std::string fee{};
  std::string fee_currency{};
  bool maker = false;
  std::string id{}; // without its key
  std::string label{};
  std::string order_id{};
  std::string exchange_label{};
  std::string exchange_order_id{};
  std::string trade_id{};

  template<class Row, class Visit>
  static void columns(Row& row, Visit&& visit) {
    visit("at_ms", row.at_ms);
    visit("source", row.source);
    visit("number", row.number);
    visit("key", row.key);
    visit("pool", row.pool);
    visit("connection", row.connection);
    visit("instrument", row.instrument);
    visit("side", row.side);
    visit("amount", row.amount);
    visit("price", row.price);
    visit("fee", row.fee);
    visit("fee_currency", row.fee_currency);
    visit("maker", row.maker);
    visit("id", row.id);
    visit("label", row.label);
    visit("order_id", row.order_id);
    visit("exchange_label", row.exchange_label);
    visit("exchange_order_id", row.exchange_order_id);
    visit("trade_id", row.trade_id);
  }

  friend bool operator==(const fill_row&, const fill_row&) = default;
};

struct order_row {
  static constexpr std::string_view table = "orders";

  std::int64_t at_ms = 0; // of its last change
  std::string source{};
  std::int64_t placed_ms = 0;
  std::string key{};
  std::string pool{};
  std::string connection{};
  std::string instrument{};
  std::string side{};
  std::string type{};
  std::string amount{};
  std::optional<std::string> price{};
  std::optional<std::string> trigger_price{};
  std::string filled{};
  std::optional<std::string> average_price{};
  std::string status{};
  std::string reason{};
  std::string id{};
  std::string label{};
  std::string order_id{};
  std::string exchange_order_id{}; // of its latest attempt

  template<class Row, class Visit>
  static void columns(Row& row, Visit&& visit) {
    visit("at_ms", row.at_ms);
    visit("source", row.source);
    visit("placed_ms", row.placed_ms);
    visit("key", row.key);
    visit("pool", row.pool);
    visit("connection", row.connection);
    visit("instrument", row.instrument);
    visit("side", row.side);
    visit("type", row.type);
    visit("amount", row.amount);
    visit("price", row.price);
    visit("trigger_price", row.trigger_price);
    visit("filled", row.filled);
    visit("average_price", row.average_price);
    visit("status", row.status);
    visit("reason", row.reason);
    visit("id", row.id);
    visit("label", row.label);
    visit("order_id", row.order_id);
    visit("exchange_order_id", row.exchange_order_id);
  }

  friend bool operator==(const order_row&, const order_row&) = default;
};

/// A change of one share of a position: see orders::share_holder. The table has those that are no fills, and the list
/// has the fills too.
struct change_row {
  static constexpr std::string_view table = "changes";

  std::int64_t at_ms = 0;
  std::string source{};
  std::string key{};
  std::string pool{};
  std::string instrument{};
  std::string cause{};
  std::string change{};
  std::optional<std::string> price{};
  std::string reference{};
  std::string id{}; // the same on every node; empty for a fill

  template<class Row, class Visit>
  static void columns(Row& row, Visit&& visit) {
    visit("at_ms", row.at_ms);
    visit("source", row.source);
    visit("key", row.key);
    visit("pool", row.pool);
    visit("instrument", row.instrument);
    visit("cause", row.cause);
    visit("change", row.change);
    visit("price", row.price);
    visit("reference", row.reference);
    visit("id", row.id);
  }

  friend bool operator==(const change_row&, const change_row&) = default;
};

/// The cause of the row that stands for all rows of a share which this node's history lacks.
inline constexpr std::string_view carried_cause = "carried";

/// The profit of one day. An empty key, pool or instrument stands for the sum over all of them.
struct day_row {
  static constexpr std::string_view table = "days";

  std::int64_t at_ms = 0; // 00:00 UTC
  std::string source{};
  std::string key{};
  std::string pool{};
  std::string instrument{};
  std::optional<std::string> profit{}; // none: a price or a rate was not known
  std::string currency{};
  std::int64_t as_of_ms = 0;

  template<class Row, class Visit>
  static void columns(Row& row, Visit&& visit) {
    visit("at_ms", row.at_ms);
    visit("source", row.source);
    visit("key", row.key);
    visit("pool", row.pool);
    visit("instrument", row.instrument);
    visit("profit", row.profit);
    visit("currency", row.currency);
    visit("as_of_ms", row.as_of_ms);
  }

  friend bool operator==(const day_row&, const day_row&) = default;
};

/// The day's profit of all pools at one moment, for the dashboard's plot.
struct profit_point {
  static constexpr std::string_view table = "profit_points";

  std::int64_t at_ms = 0;
  std::optional<std::string> profit{};
  std::string currency{};

  template<class Row, class Visit>
  static void columns(Row& row, Visit&& visit) {
    visit("at_ms", row.at_ms);
    visit("profit", row.profit);
    visit("currency", row.currency);
  }

  friend bool operator==(const profit_point&, const profit_point&) = default;
};

/// Append, never renumber.
enum class gap_reason : std::uint8_t {
  missed = 0,  // it lies before a whole span
  expired = 1, // the rows are older than the retention
  pending = 2, // it follows the last whole span: the node is behind, or cannot write
};

/// The history has all rows of this span. The spans of `changes` say nothing of the fills in that list.
struct whole_span {
  static constexpr std::string_view table = "spans";

  row_kind kind = row_kind::fills;
  std::string source{};
  std::int64_t from_ms = 0;
  std::int64_t to_ms = 0; // the first moment after it

  template<class Row, class Visit>
  static void columns(Row& row, Visit&& visit) {
    visit("kind", row.kind);
    visit("source", row.source);
    visit("from_ms", row.from_ms);
    visit("to_ms", row.to_ms);
  }

  friend bool operator==(const whole_span&, const whole_span&) = default;
};

/// Rows of this span may be missing. Only expired gaps are stored: the others follow from the whole spans.
struct gap {
  static constexpr std::string_view table = "expired";

  row_kind kind = row_kind::fills;
  std::string source{};
  gap_reason reason = gap_reason::missed;
  std::int64_t from_ms = 0;
  std::int64_t to_ms = 0; // the first moment after it

  template<class Row, class Visit>
  static void columns(Row& row, Visit&& visit) {
    visit("kind", row.kind);
    visit("source", row.source);
    visit("reason", row.reason);
    visit("from_ms", row.from_ms);
    visit("to_ms", row.to_ms);
  }

  friend bool operator==(const gap&, const gap&) = default;
};

/// The cursor of `changes` with this `ledger` has the source's lineage as its mark.
inline constexpr std::string_view lineage_feed = "lineage";

/// How far one feed has been written. It is stored in the transaction of the rows.
struct cursor {
  static constexpr std::string_view table = "cursors";

  row_kind kind = row_kind::fills;
  std::string source{};
  std::string ledger{}; // of orders; see also `lineage_feed`
  std::int64_t number = 0;
  std::string mark{}; // tells that row from another with the same number
  std::int64_t at_ms = 0;

  template<class Row, class Visit>
  static void columns(Row& row, Visit&& visit) {
    visit("kind", row.kind);
    visit("source", row.source);
    visit("ledger", row.ledger);
    visit("number", row.number);
    visit("mark", row.mark);
    visit("at_ms", row.at_ms);
  }

  friend bool operator==(const cursor&, const cursor&) = default;
};

} // namespace cafnode::history
