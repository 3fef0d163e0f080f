#pragma once

#include "actors/venues/okx/fields.hpp"

#include <string>
#include <vector>

namespace cafnode::okx {

/// What stands around the data of a REST answer.
struct rest_head {
  int code = 0;
  std::string_view message;
  bool has_data = false;
  std::int64_t exchange_us = 0; // only answers to orders have it
};

/// Leaves the reader before the data, if there is any; without data the code is not 0.
bool read_rest_head(reader& in, rest_head& to);

struct instrument_row {
  venues::instrument_rules rules;
  std::int64_t code = 0; // `instIdCode`; 0: it has none yet
};

/// The account of /api/v5/account/balance.
struct wallet_row {
  std::vector<venues::balance_report> coins;
  venues::balance_report total{"USD", {}, {}, {}}; // it has margins only where the coins are margined together
};

/// Of /api/v5/account/config.
struct account_row {
  std::string_view position_mode;
  std::string_view level;
  bool auto_borrows = false;    // with multi-currency or portfolio margin
  bool borrows_on_spot = false; // in spot mode

  [[nodiscard]] bool has_shared_margin() const noexcept { return level == "3" || level == "4"; }

  /// Whether a spot order borrows what the account lacks.
  [[nodiscard]] bool borrows() const noexcept {
    return has_shared_margin() ? auto_borrows : level == "1" && borrows_on_spot;
  }
};

struct time_row {
  std::int64_t at_ms = 0;
};

bool read_row(reader& in, instrument_row& to);
bool read_row(reader& in, wallet_row& to);
bool read_row(reader& in, account_row& to);
bool read_row(reader& in, time_row& to);

/// Data that must have a row.
template<class Row>
bool read_first(reader& in, Row& to) {
  return in.expect('[', "data") &&
         (in.peek() == ']' ? in.fail(fault_kind::wrong_shape, "is empty", "data") : read_row(in, to));
}

} // namespace cafnode::okx
