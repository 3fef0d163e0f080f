#pragma once

#include "actors/risk/profit_book.hpp"

#include <cstdint>
#include <map>
#include <string>

namespace cafnode::orders {
class order_records;
} // namespace cafnode::orders

namespace cafnode::trading {

/// Where a node without a cluster stores its profit books: in notes of its journal, for each connection. A book names
/// its latest fill, and a restart books the journal's later fills again. Of the trading thread.
class profit_notes {
public:
  /// A book is stored when its note is so many fills of the node behind. The journal keeps far more.
  static constexpr std::uint64_t store_every = 1'000;

  /// `records` outlives it, and its positions have their transfers.
  explicit profit_notes(orders::order_records& records);

  [[nodiscard]] risk::profit_book& book_of(std::string_view connection);

  void store(const std::string& connection);
  void store_overdue();

private:
  struct noted_book {
    risk::profit_book profits{};
    std::uint64_t stored_fill = 0;
  };

  orders::order_records& records_;
  std::map<std::string, noted_book, std::less<>> books_; // by connection
};

} // namespace cafnode::trading
