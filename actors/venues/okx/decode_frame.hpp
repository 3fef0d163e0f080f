#pragma once

#include "actors/venues/okx/decode_account.hpp"
#include "actors/venues/okx/decode_market.hpp"

#include <optional>
#include <vector>

namespace cafnode::okx {

/// An array of rows; those that cannot be read are in the reader's notes.
template<class Row>
bool read_rows(reader& in, std::vector<Row>& to) {
  to.clear();
  if (in.is_null()) // it must not pass for an empty list
    return in.fail(fault_kind::wrong_shape, "is no list", "data");
  return in.records("data", to, [&in](Row& row) { return read_row(in, row); });
}

enum class channel_kind : std::uint8_t {
  none,
  book,       // a snapshot, and then changes
  whole_book, // each message is a snapshot
  ticker,
  mark,
  trades,
  orders,
  positions,
  other,
};

[[nodiscard]] channel_kind kind_of_channel(std::string_view channel) noexcept;

/// What stands around the data of a frame: news of a channel, an event, or the answer to an operation.
struct frame_head {
  std::string_view channel;
  std::string_view instrument;
  channel_kind kind = channel_kind::none;
  std::string_view action; // "snapshot" or "update"
  std::string_view event;
  std::string_view op;
  std::string_view request; // as we wrote it
  std::optional<int> code;
  std::string_view message;
  std::int64_t exchange_us = 0;
  std::string_view raw_data; // of a channel of the kinds `mark` and `other`
};

/// One frame, taken apart. Of the data only that of `head.kind`, or of `head.op`, is valid; views live until the next
/// frame.
struct decoded_frame {
  frame_head head;
  book_data book;
  std::vector<venues::ticker> tickers;
  std::vector<venues::public_trade> trades;
  std::vector<order_row> orders;
  std::vector<position_row> positions;
  std::vector<result_row> results;
};

/// Gives what made the frame unreadable; `to.head` then has what was read so far. Rows that were passed over are in
/// the reader's notes.
[[nodiscard]] std::optional<venues::protocol_fault> decode_frame(reader& in, std::string_view frame, decoded_frame& to);

} // namespace cafnode::okx
