#include "actors/venues/rest/history.hpp"

#include <algorithm>
#include <tuple>

namespace cafnode::venues::rest {

bool fill_span::cut(const list_outcome<fill_report>& list, std::int64_t span_max_ms) {
  if (!list.is_too_long || list.rows.empty() || cuts >= cuts_max)
    return false;
  const auto newest_ms = std::ranges::max_element(list.rows, {}, &fill_report::at_ms)->at_ms;
  if (newest_ms <= from_ms + 1)
    return false;
  ++cuts;
  until_ms = from_ms + std::max<std::int64_t>(1, std::min(newest_ms - from_ms, span_max_ms) >> cuts);
  return true;
}

fills_listed fill_span::listed(list_outcome<fill_report>& list) const {
  std::reverse(list.rows.begin(), list.rows.end());
  std::stable_sort(list.rows.begin(), list.rows.end(), [](const auto& one, const auto& other) {
    return std::tie(one.at_ms, one.trade_seq) < std::tie(other.at_ms, other.trade_seq);
  });
  return {id, std::move(list.rows), until_ms != 0, list.exchange_ms, list.unreadable, until_ms};
}

closed_pages::wanted closed_pages::begin(request_id id, std::string_view instrument, std::size_t offset) const {
  const auto known = std::find_if(next_pages_.begin(), next_pages_.end(), [&](const wanted& one) {
    return one.offset == offset && one.instrument == instrument;
  });
  if (known == next_pages_.end())
    return {id, std::string{instrument}, offset, offset};
  return {id, std::string{instrument}, offset, 0, known->cursor};
}

orders_listed closed_pages::listed(const wanted& page, list_outcome<order_report>& list) {
  list.rows.erase(list.rows.begin(),
                  list.rows.begin() + static_cast<std::ptrdiff_t>(std::min(page.skipped, list.rows.size())));
  const bool has_more = !list.cursor.empty();
  if (has_more)
    next_pages_.push_front({0, page.instrument, page.offset + list.rows.size() + list.unreadable, 0, list.cursor});
  if (next_pages_.size() > cursors_max)
    next_pages_.pop_back();
  return {page.id, std::move(list.rows), list.exchange_ms, list.unreadable, has_more};
}

} // namespace cafnode::venues::rest
