#include "actors/orders/exposure_book.hpp"

namespace cafnode::orders {

exposure& exposure::operator+=(const exposure& other) noexcept {
  position += other.position;
  buying += other.buying;
  selling += other.selling;
  stops_buying += other.stops_buying;
  stops_selling += other.stops_selling;
  return *this;
}

void exposure_book::count(const intent& one, bool adds) {
  const auto open = open_amount(one);
  const auto add_to = [&](exposures& rows) {
    const auto row = rows.try_emplace(one.asked.instrument).first;
    (one.asked.side == venues::side::buy ? row->second.buying : row->second.selling) += adds ? open : -open;
    if (one.asked.is_protective)
      (one.asked.side == venues::side::buy ? row->second.stops_buying : row->second.stops_selling) +=
          adds ? open : -open;
    if (adds && row->second.is_empty()) // not before the change: the row would be made again at once
      rows.erase(row);
  };
  add_to(rows_[{}]);
  if (!one.origin.key.empty())
    add_to(rows_[one.origin.key]);
}

exposure exposure_book::of(std::string_view key, std::string_view instrument) const {
  const auto rows = rows_.find(key);
  if (rows == rows_.end())
    return {};
  const auto row = rows->second.find(instrument);
  return row == rows->second.end() ? exposure{} : row->second;
}

} // namespace cafnode::orders
