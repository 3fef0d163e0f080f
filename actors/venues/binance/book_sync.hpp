#pragma once

#include "actors/venues/binance/decode_market.hpp"
#include "actors/venues/machine.hpp"

#include <deque>
#include <optional>
#include <string>
#include <utility>

namespace cafnode::binance {

/// Joins the changes of one book's stream to a snapshot that comes by REST, and watches their chain from then on.
class book_sync {
public:
  /// Of the changes that wait for a snapshot. The oldest are dropped beyond that.
  static constexpr std::size_t levels_max = 100'000;

  /// Of each side, in the snapshots that are asked for.
  static constexpr std::size_t snapshot_levels = 500;

  /// Whether it has no snapshot that its changes go on from.
  [[nodiscard]] bool needs_snapshot() const noexcept { return !is_synced_; }

  void on_change(std::string_view instrument, const depth_data& change, venues::outbox& out);

  /// One that is older than the changes that wait is of no use.
  void on_snapshot(std::string_view instrument, const depth_data& snapshot, venues::outbox& out);

  /// How much too old the latest useless snapshot was; zero from then on. Binance may serve them from a cache.
  [[nodiscard]] std::chrono::milliseconds take_snapshot_lag() noexcept { return std::exchange(snapshot_lag_, {}); }

  /// A change was lost.
  void on_gap(std::string_view instrument, venues::outbox& out);

private:
  void keep(const depth_data& change);

  bool is_synced_ = false;
  bool is_chained_ = false; // a change has followed the snapshot
  std::uint64_t last_id_ = 0;
  base::numeric bid_edge_; // see venues::book_changed
  base::numeric ask_edge_;
  std::chrono::milliseconds snapshot_lag_{};
  std::deque<depth_data> waiting_;
  std::size_t levels_ = 0; // in `waiting_`, and one for each change
};

} // namespace cafnode::binance
