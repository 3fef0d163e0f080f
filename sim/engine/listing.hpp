#pragma once

#include "sim/engine/book.hpp"
#include "sim/engine/options.hpp"
#include "sim/engine/tape.hpp"

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::sim {

/// The trades of a span of time.
struct candle {
  std::int64_t start_ms = 0;
  numeric open;
  numeric high;
  numeric low;
  numeric close;
  numeric volume; // in base coin
  numeric cost;   // in the quote currency
  std::int64_t trades = 0;
};

/// One instrument with everything that moves: its book, prices, trades and statistics.
struct listing {
  listing(instrument listed, std::size_t place, std::size_t trades_max)
      : what{std::move(listed)}, number{place}, trades{trades_max} {}

  instrument what;
  std::size_t number; // its index everywhere
  order_book book;
  numeric mark;
  numeric first_mark; // stands for the last price until the first trade
  numeric index;
  numeric last;
  int tick_direction = 0;
  std::uint64_t trade_seq = 0;
  std::uint64_t change_id = 0; // of the book's latest change; drawn from a counter that all books share
  std::uint64_t changes = 0;   // of anything that a ticker shows
  numeric open_interest;       // in units of an order's amount
  numeric funding_rate = numeric::scaled(1, 4); // what a long position of a perpetual pays each time
  bool is_delivered = false;                    // it has expired, and is no longer listed
  bool has_gap = false;                         // others bid and offer only beyond the price band
  bool fails_stops = false;
  tape trades;
  std::deque<candle> candles; // of a minute each, oldest first

  [[nodiscard]] numeric lowest_price(std::int64_t band_permille) const;
  [[nodiscard]] numeric highest_price(std::int64_t band_permille) const;

  [[nodiscard]] numeric price_of(trigger_source source) const;

  /// The candles of `span_ms` that start within the two times, oldest first. A span without trades has none.
  [[nodiscard]] std::vector<candle> candles_of(std::int64_t span_ms, std::int64_t from_ms, std::int64_t to_ms) const;

  /// Adds a trade to the tape and the statistics.
  void record(const trade& made);
};

/// All instruments, in the order of their indexes.
class listings {
public:
  listings(std::vector<instrument> instruments, const exchange_options& options);

  [[nodiscard]] listing* find(std::string_view name);
  [[nodiscard]] const listing* find(std::string_view name) const;

  /// With the number of an instrument, that instrument is forgotten. With `all().size()`, the list grows.
  listing& put(std::size_t number, instrument listed);

  [[nodiscard]] listing& at(std::size_t number) { return *all_[number]; }

  [[nodiscard]] std::vector<std::unique_ptr<listing>>& all() { return all_; }

  [[nodiscard]] const std::vector<std::unique_ptr<listing>>& all() const { return all_; }

  /// As they were listed: an expiry that was moved later is not shown here.
  [[nodiscard]] const std::vector<instrument>& instruments() const { return instruments_; }

  /// What each is valued at.
  [[nodiscard]] std::vector<numeric> marks() const;

private:
  std::size_t tape_max_;
  std::size_t chain_tape_max_;
  std::vector<instrument> instruments_;
  std::vector<std::unique_ptr<listing>> all_;
  std::map<std::string, std::size_t, std::less<>> by_name_;
};

} // namespace cafnode::sim
