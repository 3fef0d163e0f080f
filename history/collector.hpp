#pragma once

#include "history/batch.hpp"

#include <map>
#include <memory>

namespace cafnode::orders {
class kept_ledger;
class order_records;
} // namespace cafnode::orders

namespace cafnode::history {

struct followed_ledger {
  std::shared_ptr<const orders::kept_ledger> ledger;
  std::size_t orders_kept = 0; // finished orders, before it forgets the oldest
};

/// One source of rows at this moment. Of the trading thread.
struct source_view {
  std::shared_ptr<const orders::order_records> records{}; // null: it cannot be read now
  std::vector<followed_ledger> ledgers{};
  std::size_t fills_kept = 0; // with fewer fills, it has never forgotten one
  bool is_current = true;     // false: other nodes may know more
  /// It changes when the state is restored, recovered or put back. Empty: the state has lost nothing since it began.
  std::string lineage{};
};

struct collected {
  bool has_more = false;
  bool has_diverged = false; // the history has a row that the source should remember, and does not
};

/// Copies the fills, transfers and finished orders that a history lacks, a few at a time. The ledgers are its only
/// queue: what they forget before it is copied becomes a gap. Pure, and of the trading thread.
class collector {
public:
  /// Of each of the three in one call. It bounds a step of the trading thread.
  static constexpr std::size_t rows_max = 128;

  explicit collector(std::string_view source) : source_{source} {}

  /// Adds rows, gaps and cursors to `into`. If `into` is not written, use a new collector.
  collected collect(const source_view& view, const std::vector<cursor>& written, std::int64_t now_ms, batch& into);

private:
  /// Places on a shelf are good only for one order_records, so the stored cursor has to be searched for.
  struct shelf_position {
    std::optional<std::uint64_t> place{}; // none: it is not found yet
    std::size_t searched = 0;             // of the latest orders
  };

  collected collect_fills(const source_view& view, const cursor* written, batch& into) const;
  collected collect_transfers(const source_view& view, const cursor* written, std::int64_t now_ms, batch& into) const;
  void collect_orders(const source_view& view, const followed_ledger& followed, const cursor* written,
                      std::size_t& budget, batch& into);

  std::string source_;
  std::weak_ptr<const orders::order_records> records_;
  std::map<std::string, shelf_position> positions_; // by ledger
};

} // namespace cafnode::history
