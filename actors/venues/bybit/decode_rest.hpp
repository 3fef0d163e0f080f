#pragma once

#include "actors/venues/bybit/fields.hpp"

#include <string>
#include <vector>

namespace cafnode::bybit {

/// What stands around the result of a REST answer.
struct rest_head {
  std::int64_t code = 0;
  std::string_view message;
  std::int64_t exchange_ms = 0;
};

/// Leaves the reader before the result, if the code is 0.
bool read_rest_head(reader& in, rest_head& to);

struct instrument_row {
  venues::instrument_rules rules;
  std::string_view too_fine; // the key of a rule that a decimal cannot hold
};

/// One account of /v5/account/wallet-balance.
struct wallet_row {
  std::vector<venues::balance_report> coins;
  venues::balance_report total{"USD", {}, {}, {}}; // it has margins only where the coins are margined together
};

/// One order that /v5/order/cancel-all has cancelled.
struct cancelled_row {
  std::string order_id;
};

bool read_row(reader& in, instrument_row& to);
bool read_row(reader& in, wallet_row& to);
bool read_row(reader& in, cancelled_row& to);

/// The window of Disconnect Cancel Protection for a product, in seconds; 0: it is not on.
bool read_dcp_window(reader& in, std::string_view product, std::int64_t& to);

template<class Row>
struct page {
  std::vector<Row> rows;
  std::size_t unreadable = 0;
  std::string_view cursor;
  std::string_view success; // of a mass cancel: "0" if it failed
};

/// A result with a `list`. One without is a fault, and never an empty list.
template<class Row>
bool read_page(reader& in, page<Row>& to) {
  static constexpr key_set<3> keys{"result", 1, {"list", "nextPageCursor", "success"}};
  const bool read = in.walk(keys, [&](std::size_t key, std::string_view name) {
    if (key != 0)
      return read_word(in, name, key == 1 ? to.cursor : to.success);
    return in.records(name, to.rows, [&in](Row& row) { return read_row(in, row); });
  });
  to.unreadable = in.passed_over();
  return read;
}

} // namespace cafnode::bybit
