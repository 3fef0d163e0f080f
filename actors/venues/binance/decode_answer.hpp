#pragma once

#include "actors/venues/binance/decode_account.hpp"
#include "actors/venues/binance/errors.hpp"

#include <optional>

namespace cafnode::binance {

/// One of the `rateLimits` of an answer.
struct limit_use {
  std::int64_t limit = 0; // 0: it was not told
  std::int64_t count = 0;
};

/// The answer to a request on any socket. Views live until the reader starts anew.
struct answer_frame {
  venues::request_id id = 0; // 0: it is null, or none of ours
  error_report error;
  bool has_error = false;
  reader::mark result = nullptr;
  limit_use weight, orders_per_10s, orders_per_minute;
};

/// Reads a whole frame, from its beginning.
bool read_answer(reader& in, answer_frame& to);

/// Reads `code` and `msg` of an object.
bool read_error(reader& in, error_report& to);

/// The `serverTime` of the object before which the reader stands; 0: it has none.
[[nodiscard]] std::int64_t read_server_time(reader& in);

/// Whether the reader has come to the end of its text, as it should have.
bool is_whole(reader& in);

/// What made the reader's text unreadable.
[[nodiscard]] venues::protocol_fault fault_of(reader& in);

} // namespace cafnode::binance
