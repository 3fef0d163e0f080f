#pragma once

#include "actors/venues/okx/fields.hpp"

#include <vector>

namespace cafnode::okx {

struct book_data {
  std::vector<venues::book_level> bids, asks;
  std::int64_t sequence = 0;
  std::int64_t previous = -1; // the `sequence` of the message before
  std::int64_t at_ms = 0;
};

/// The data of a book channel: an array of one.
bool read_book(reader& in, book_data& to);

/// A row of `tickers` or of `mark-price`.
bool read_row(reader& in, venues::ticker& to);
bool read_row(reader& in, venues::public_trade& to);

} // namespace cafnode::okx
