#include "sim/dialects/common/market_view.hpp"

#include <functional>

namespace cafnode::sim {

namespace {

template<class Better>
std::vector<book_level> changed_levels(const std::vector<book_level>& before, const std::vector<book_level>& after,
                                       Better better) {
  std::vector<book_level> changed;
  auto old = before.begin();
  for (const book_level& level : after) {
    for (; old != before.end() && better(old->price, level.price); ++old)
      changed.push_back({old->price, {}});
    const bool was_there = old != before.end() && old->price == level.price;
    if (!was_there || old->size != level.size)
      changed.push_back(level);
    old += was_there ? 1 : 0;
  }
  for (; old != before.end(); ++old)
    changed.push_back({old->price, {}});
  return changed;
}

template<class Side>
std::vector<book_level> first_levels(const Side& levels, std::size_t depth) {
  std::vector<book_level> best;
  for (auto each = levels.begin(); each != levels.end() && best.size() < depth; ++each)
    best.push_back({each->first, each->second.total});
  return best;
}

} // namespace

book_view changes_between(const book_view& before, const book_view& after) {
  return {changed_levels(before.bids, after.bids, std::greater<>{}),
          changed_levels(before.asks, after.asks, std::less<>{})};
}

book_view best_levels(const order_book& book, std::size_t depth) {
  return {first_levels(book.bids(), depth), first_levels(book.asks(), depth)};
}

day_summary day_of(const listing& at) {
  const numeric last = at.last.is_zero() ? floor_to(at.first_mark, at.what.tick) : at.last;
  day_summary day{last, at.candles.empty() ? last : at.candles.front().open, last, last};
  for (const candle& each : at.candles) {
    day.high = std::max(day.high, each.high);
    day.low = std::min(day.low, each.low);
    day.volume += each.volume;
    day.cost += each.cost;
  }
  return day;
}

std::string padded(numeric value, numeric step) {
  std::size_t places = numeric::places;
  for (auto raw = step.units(); places > 0 && raw % 10 == 0; raw /= 10)
    --places;
  std::string text = value.to_string();
  const std::size_t point = text.find('.');
  const std::size_t shown = point == std::string::npos ? 0 : text.size() - point - 1;
  if (shown < places)
    text.append(shown == 0 ? "." : "").append(places - shown, '0');
  return text;
}

} // namespace cafnode::sim
