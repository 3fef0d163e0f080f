#include "actors/venues/binance/book_sync.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace cafnode::binance {

namespace {

std::size_t levels_in(const depth_data& change) noexcept {
  return change.bids.size() + change.asks.size() + 1;
}

base::numeric edge_of(const std::vector<venues::book_level>& side) {
  return side.size() < book_sync::snapshot_levels ? base::numeric{} : side.back().price;
}

using level_table = std::map<base::numeric, base::numeric>; // amounts by price

void apply_levels(level_table& side, const std::vector<venues::book_level>& levels) {
  for (const auto& level : levels)
    if (level.change == venues::level_change::removed)
      side.erase(level.price);
    else
      side[level.price] = level.amount;
}

std::vector<venues::book_level> levels_of(const level_table& side) {
  std::vector<venues::book_level> levels;
  for (const auto& [price, amount] : side)
    levels.push_back({venues::level_change::set, price, amount});
  return levels;
}

} // namespace

/// Ids count over all symbols, so a snapshot may lie within a change or between two.
void book_sync::on_change(std::string_view instrument, const depth_data& change, venues::outbox& out) {
  if (is_synced_ && (is_chained_ ? change.last_id == last_id_ : change.last_id <= last_id_))
    return;
  const bool follows = is_chained_ ? change.previous_id == last_id_ : change.previous_id <= last_id_;
  if (is_synced_ && (!follows || change.last_id < last_id_))
    on_gap(instrument, out);
  if (!is_synced_)
    return keep(change);
  is_chained_ = true;
  const auto previous_id = std::exchange(last_id_, change.last_id);
  out.emit(venues::book_changed{instrument, false, last_id_, previous_id, change.bids, change.asks, change.at_ms,
                                bid_edge_, ask_edge_});
}

/// The changes that wait go into the snapshot, so that readers never get a book of some seconds ago.
void book_sync::on_snapshot(std::string_view instrument, const depth_data& snapshot, venues::outbox& out) {
  if (is_synced_)
    return;
  auto last_id = snapshot.last_id;
  auto at_ms = snapshot.at_ms;
  level_table bids, asks;
  apply_levels(bids, snapshot.bids);
  apply_levels(asks, snapshot.asks);
  for (const auto& change : waiting_) {
    const bool is_first = last_id == snapshot.last_id;
    if (is_first ? change.last_id <= last_id : change.last_id == last_id)
      continue;
    if (is_first ? change.previous_id > last_id : change.previous_id != last_id || change.last_id < last_id) {
      snapshot_lag_ = std::chrono::milliseconds{snapshot.at_ms != 0 ? change.at_ms - snapshot.at_ms : 0};
      return;
    }
    apply_levels(bids, change.bids);
    apply_levels(asks, change.asks);
    last_id = change.last_id;
    at_ms = change.at_ms;
  }
  is_synced_ = true;
  is_chained_ = last_id != snapshot.last_id;
  last_id_ = last_id;
  waiting_.clear();
  levels_ = 0;
  bid_edge_ = edge_of(snapshot.bids);
  ask_edge_ = edge_of(snapshot.asks);
  auto bid_levels = levels_of(bids);
  std::ranges::reverse(bid_levels);
  const auto ask_levels = levels_of(asks);
  out.emit(venues::book_changed{instrument, true, last_id_, 0, bid_levels, ask_levels, at_ms, bid_edge_, ask_edge_});
}

void book_sync::on_gap(std::string_view instrument, venues::outbox& out) {
  if (std::exchange(is_synced_, false))
    out.emit(venues::book_gap{instrument});
}

void book_sync::keep(const depth_data& change) {
  levels_ += levels_in(waiting_.emplace_back(change));
  for (; levels_ > levels_max && waiting_.size() > 1; waiting_.pop_front())
    levels_ -= levels_in(waiting_.front());
}

} // namespace cafnode::binance
