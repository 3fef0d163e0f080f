#include "actors/orders/exposure_book.hpp"

namespace cafnode::orders {

open_uses& open_uses::operator+=(const open_uses& other) noexcept {
  entries += other.entries;
  immediate_exits += other.immediate_exits;
  resting_exits += other.resting_exits;
  return *this;
}

exposure& exposure::operator+=(const exposure& other) noexcept {
  position += other.position;
  buying += other.buying;
  selling += other.selling;
  stops_buying += other.stops_buying;
  stops_selling += other.stops_selling;
  uses[0] += other.uses[0];
  uses[1] += other.uses[1];
  is_uncertain = is_uncertain || other.is_uncertain;
  return *this;
}

void exposure_book::count(const intent& one, bool adds) {
  const auto open = open_amount(one);
  const auto use = !one.asked.reduce_only    ? &open_uses::entries
                   : one.trigger()           ? nullptr
                   : is_immediate(one.asked) ? &open_uses::immediate_exits
                                             : &open_uses::resting_exits;
  const auto add_to = [&](exposures& rows) {
    const auto row = rows.try_emplace(one.asked.instrument).first;
    (one.asked.side == venues::side::buy ? row->second.buying : row->second.selling) += adds ? open : -open;
    if (use != nullptr)
      row->second.uses[one.asked.side == venues::side::buy ? 0 : 1].*use += adds ? open : -open;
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
