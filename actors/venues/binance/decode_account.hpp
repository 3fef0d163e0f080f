#pragma once

#include "actors/venues/rest/fields.hpp"

#include <string_view>
#include <vector>

namespace cafnode::binance {

using venues::fault_kind;
using venues::json::key_set;
using venues::json::reader;

// One reader for each kind of row. Views live until the reader starts anew.

/// An order as the order socket and REST write it.
struct order_row {
  venues::order_report order;
  bool is_hedged = false;
  bool is_expired = false; // Binance has ended it by itself
};

/// An ORDER_TRADE_UPDATE. Its order is read into a report that is used again, as that saves allocations.
struct order_update {
  venues::order_report& order;
  bool is_hedged = false;
  bool is_expired = false;
  std::string_view execution{}; // NEW, TRADE, CALCULATED, ...
  reader::mark begin = nullptr;
};

struct position_row {
  venues::position_report position;
  bool is_hedged = false;
};

/// Of /fapi/v1/income: a fee, a profit or a transfer.
struct income_row {
  std::string symbol; // empty: it is of none
  std::int64_t at_ms = 0;
};

bool read_row(reader& in, income_row& to);
bool read_row(reader& in, order_row& to);
bool read_row(reader& in, order_update& to);

/// The trade of an update that has one. The reader stands before the update again.
bool read_update_fill(reader& in, venues::fill_report& to);

/// Of /fapi/v1/userTrades, which has no labels.
bool read_row(reader& in, venues::fill_report& to);

/// Of /fapi/v3/positionRisk, or of an ACCOUNT_UPDATE.
bool read_row(reader& in, position_row& to);
bool read_row(reader& in, venues::balance_report& to);

/// What Binance does with an order of this label; `none` unless it is one of Binance's own.
[[nodiscard]] venues::forced_by forced_close_of(std::string_view label) noexcept;

} // namespace cafnode::binance
