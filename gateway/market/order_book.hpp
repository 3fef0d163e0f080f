#pragma once

#include "runtime/base/numeric.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace cafnode::gateway {

using base::numeric;

struct price_level {
  numeric price;
  numeric amount;       // zero: the level is gone
  bool existed = false; // before this change

  friend bool operator==(const price_level&, const price_level&) = default;
};

/// A whole book, or a change of one.
struct book_levels {
  std::vector<price_level> bids;
  std::vector<price_level> asks;

  [[nodiscard]] bool empty() const noexcept { return bids.empty() && asks.empty(); }

  friend bool operator==(const book_levels&, const book_levels&) = default;
};

/// An amount of zero: that side is empty.
struct best_prices {
  numeric bid;
  numeric bid_amount;
  numeric ask;
  numeric ask_amount;

  [[nodiscard]] bool is_crossed() const noexcept {
    return !bid_amount.is_zero() && !ask_amount.is_zero() && bid >= ask;
  }

  friend bool operator==(const best_prices&, const best_prices&) = default;
};

/// The levels of one instrument. Pure.
class order_book {
public:
  /// Levels beyond this many on a side are dropped, the worst first.
  static constexpr std::size_t levels_max = 50'000;

  /// Applies a change. Gives what it has really changed, with `existed` filled in.
  [[nodiscard]] book_levels apply(book_levels change);
  /// Becomes `whole`, and gives the change that leads there.
  [[nodiscard]] book_levels replace(const book_levels& whole);
  /// The best first; all, if `depth` is 0.
  [[nodiscard]] book_levels top(std::size_t depth) const;
  [[nodiscard]] best_prices best() const;

  /// Its snapshot ended at these prices, and a level beyond is known only once it changes. Zero: that side was whole.
  void set_edges(numeric bid_edge, numeric ask_edge) noexcept;
  /// Whether no level can be missing among the best `depth` of each side.
  [[nodiscard]] bool knows_best(std::size_t depth) const;

private:
  std::map<numeric, numeric, std::greater<>> bids_;
  std::map<numeric, numeric, std::less<>> asks_;
  numeric bid_edge_;
  numeric ask_edge_;
};

/// Several changes of a book as one. It never holds more than the levels before them and after them. Pure.
class merged_changes {
public:
  void add(const book_levels& change);
  [[nodiscard]] book_levels take();

private:
  std::map<numeric, price_level, std::greater<>> bids_;
  std::map<numeric, price_level, std::less<>> asks_;
};

} // namespace cafnode::gateway
