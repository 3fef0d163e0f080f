#pragma once

#include "actors/venues/bybit/decode_account.hpp"
#include "actors/venues/bybit/decode_market.hpp"
#include "actors/venues/rest/client.hpp"

#include <optional>
#include <vector>

namespace cafnode::bybit {

enum class topic_kind : std::uint8_t { none, book, ticker, trades, orders, executions, positions, other };

[[nodiscard]] topic_kind kind_of_topic(std::string_view topic) noexcept;

using venues::rest::limit_status; // in headers of REST and of the trade lane

/// What became of one order of a batch.
struct batch_result {
  std::optional<std::int64_t> code;
  std::string_view message;
};

/// What stands around the data of a frame: news of a topic, or the answer to an operation.
struct frame_head {
  std::string_view topic;
  topic_kind kind = topic_kind::none;
  std::string_view type; // "snapshot" or "delta"
  std::int64_t at_ms = 0;
  std::string_view op;
  std::string_view request;         // as we wrote it
  std::optional<bool> success;      // of the private and public lanes
  std::optional<std::int64_t> code; // of the trade lane
  std::string_view message;
  std::string_view order_id;
  std::vector<batch_result> results; // of a batch, in the order of its request
  limit_status limits;
  std::int64_t exchange_ms = 0;
  std::string_view raw_data; // of a topic of the kind `other`

  [[nodiscard]] bool is_ok() const noexcept { return code ? *code == 0 : success.value_or(false); }

  [[nodiscard]] bool is_pong() const noexcept { return op == "pong" || (op == "ping" && message == "pong"); }

  /// `request` as a number; 0: it is none of ours.
  [[nodiscard]] venues::request_id request_id() const noexcept;
};

/// One frame, taken apart. Of the data only that of `head.kind` is valid; views live until the next frame.
struct decoded_frame {
  frame_head head;
  book_data book;
  ticker_data ticker;
  std::vector<venues::public_trade> trades;
  std::vector<order_row> orders;
  std::vector<execution_row> executions;
  std::vector<position_row> positions;
};

/// Gives what made the frame unreadable; `to.head` then has what was read so far. Rows that were passed over are in
/// the reader's notes.
[[nodiscard]] std::optional<venues::protocol_fault> decode_frame(reader& in, std::string_view frame, decoded_frame& to);

} // namespace cafnode::bybit
