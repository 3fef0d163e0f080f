#include "actors/venues/binance/book_sync.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::binance {

namespace {

std::size_t levels_in(const depth_data& change) noexcept {
  return change.bids.size() + change.asks.size() + 1;
}

base::numeric edge_of(const std::vector<venues::book_level>& side) {
  return side.size() < book_sync::snapshot_levels ? base::numeric{} : side.back().price;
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

void book_sync::on_snapshot(std::string_view instrument, const depth_data& snapshot, venues::outbox& out) {
  const auto is_later = [&snapshot](const depth_data& change) { return change.last_id > snapshot.last_id; };
  const auto first = std::find_if(waiting_.begin(), waiting_.end(), is_later);
  if (is_synced_ || (first != waiting_.end() && first->previous_id > snapshot.last_id))
    return;
  is_synced_ = true;
  is_chained_ = false;
  last_id_ = snapshot.last_id;
  levels_ = 0;
  bid_edge_ = edge_of(snapshot.bids);
  ask_edge_ = edge_of(snapshot.asks);
  out.emit(venues::book_changed{instrument, true, last_id_, 0, snapshot.bids, snapshot.asks, snapshot.at_ms, bid_edge_,
                                ask_edge_});
  for (const auto& change : std::exchange(waiting_, {}))
    on_change(instrument, change, out);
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
