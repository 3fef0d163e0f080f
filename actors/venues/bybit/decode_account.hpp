#pragma once

#include "actors/venues/bybit/fields.hpp"

#include <string>
#include <vector>

namespace cafnode::bybit {

// One reader for each kind of row, which the stream and REST write alike. Views live until the reader starts anew. An
// empty `category` is that of the request.

struct order_row {
  venues::order_report order;
  std::string_view category;
  std::string_view reject_reason;
  bool is_hedged = false;
  bool is_state = true; // false: it reports a request that failed, and says nothing of the order under its label
  bool edit_failed = false;
};

enum class execution_kind : std::uint8_t {
  trade,
  position_change, // a liquidation, a deleveraging, a settlement: no order of ours made it
  funding,
  unknown,
};

struct execution_row {
  venues::fill_report fill;
  std::string_view category;
  execution_kind kind = execution_kind::unknown;
  std::string_view type; // in Bybit's word
};

struct position_row {
  venues::position_report position;
  std::string_view category;
  bool is_hedged = false;
};

bool read_row(reader& in, order_row& to);
bool read_row(reader& in, execution_row& to);
bool read_row(reader& in, position_row& to);

/// Gives a fill without a fee currency that in which its contract settles.
void complete_fee_currency(venues::fill_report& fill, venues::bybit_category category);

} // namespace cafnode::bybit
