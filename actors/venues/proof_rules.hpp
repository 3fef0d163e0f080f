#pragma once

#include <cstdint>

namespace cafnode::venues {

/// What an exchange's answers prove of an order that they do not name. The defaults are Deribit's.
struct proof_rules {
  /// Queries of the exchange may lag behind its book by so much.
  std::int64_t lag_max_ms = 2000;
  /// An order that the exchange has once spoken of is given up only so long after its last news: queries that lag by
  /// more than the above were seen.
  std::int64_t forget_margin_ms = 60'000;
  /// For so long an order without a fence may still be on its way.
  std::int64_t unfenced_ms = 60'000;
  /// After that an exchange finds a closed order by its label no longer, and after this a trade.
  std::int64_t closed_kept_ms = std::int64_t{25} * 60'000;
  std::int64_t trades_kept_ms = std::int64_t{23} * 3'600'000;
  /// The time in an answer is when its content was read. If not, an answer counts from when it was asked for.
  bool answers_are_dated = true;
  /// The exchange refuses a label that it has had, also after the order's end. An order that was proven absent is then
  /// sent again under its old label, so that a wrong proof cannot double it.
  bool remembers_labels = false;
  /// A cancel may name an order by its label alone, and sees the book itself. The label of an order that seems absent
  /// is cancelled before the order is placed again.
  bool cancels_absent = false;
  /// Queries may be behind by any time. They prove nothing of an order until the closed orders of its instrument show
  /// one from after its deadline: see orders/marker.hpp. False only where an exchange guarantees `lag_max_ms`.
  bool needs_marker = true;
  /// The exchange refuses a bid that is far below the market, so a marker cannot have the lowest price.
  bool has_bid_floor = false;
  /// False: only orders that are placed anyway serve as markers.
  bool sends_markers = true;
  /// `closed_kept_ms` counts from an order's creation. An older one without fills is forgotten as soon as it ends.
  bool forgets_by_creation = false;
};

} // namespace cafnode::venues
