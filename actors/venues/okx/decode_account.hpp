#pragma once

#include "actors/venues/okx/fields.hpp"

#include <string>

namespace cafnode::okx {

// One reader for each kind of row, which the stream and REST write alike. Views live until the reader starts anew.

/// The trade that an update of the stream tells. REST has the order's last trade in the same fields.
struct order_trade {
  std::string_view id;
  std::string_view fee_currency;
  std::string_view margin_mode;
  base::numeric price, amount, fee; // a fee that is paid is negative
  base::numeric mark_price, index_price;
  std::int64_t at_ms = 0;
  bool maker = false;
};

struct order_row {
  venues::order_report order;
  order_trade trade;
  std::string_view category; // who made it: "normal", "full_liquidation", ...
  std::string_view tag;
  std::string_view edit_id; // `reqId` of the amend that it reports
  std::string_view edit_result;
  std::string_view code, message;
  bool is_hedged = false;
  bool may_rest = true; // false: a market, IOC or FOK order

  [[nodiscard]] venues::fill_report fill() const;
};

struct fill_row {
  venues::fill_report fill;
  std::string_view bill_id;
};

/// An entry of the account's bills. Unlike a fill, it names its margin mode.
struct bill_row {
  std::string_view bill_id;
  std::string_view order_id;
  std::string_view margin_mode;
};

struct position_row {
  venues::position_report position;
  std::string_view margin_mode;
  bool is_hedged = false;
};

/// What became of one order of a request.
struct result_row {
  int code = 0;
  std::string_view message;
  std::string_view order_id;
};

bool read_row(reader& in, order_row& to);
bool read_row(reader& in, fill_row& to);
bool read_row(reader& in, bill_row& to);
bool read_row(reader& in, position_row& to);
bool read_row(reader& in, result_row& to);

} // namespace cafnode::okx
