#pragma once

#include "gateway/market/order_book.hpp"
#include "runtime/base/time.hpp"

#include <cstdint>
#include <optional>

namespace cafnode::gateway {

/// What a `feed_watch` remembers of one topic. The topic holds it, so that a tick needs no second lookup.
struct topic_health {
  /// Why the watch has called it stale, where that decides which update ends it.
  enum class fault : std::uint8_t { none, late, crossed, muted, left_behind, old_mark, other };

  fault found = fault::none;
  base::time_point marks_wanted_until{}; // price limits read it

  // of its updates
  std::optional<base::time_point> first_heard{}; // since it was last subscribed
  std::int64_t quote_ms = 0;                     // the exchange's times of the latest quote and mark price
  std::int64_t mark_ms = 0;
  std::int64_t handed_over_ms = 0; // `quote_ms` on the connection before, if this one has followed it without a gap
  std::optional<base::time_point> mark_made{};
  std::optional<base::time_point> checked_at{}; // it was subscribed anew, to see whether it is quiet or muted
  std::optional<base::time_point> late_since{}; // of trades

  // of the watch's looks
  std::optional<best_prices> best{};
  std::int64_t best_known_ms = 0; // when `best` was last known to hold, by the exchange's clock
  std::int64_t best_moved_ms = 0; // when it last changed; 0: not since the topic became live
  std::optional<base::time_point> contradicted_since{};
  std::optional<base::time_point> crossed_since{};
  std::uint64_t trades_seen = 0; // the change ID of the latest trades
  numeric last_price{};          // of the ticker
  unsigned last_price_moves = 0; // since those trades; of a ticker, since `best` changed

  // of its repairs
  std::optional<base::time_point> waits_since{}; // for its first update, or the one that ends `stale`
  std::optional<base::time_point> repair_due{};
  base::time_point repaired_at{};
  base::time_point unwell_at{};
  unsigned repairs = 0; // in a row
};

} // namespace cafnode::gateway
