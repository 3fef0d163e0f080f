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

open_share::open_share(const intent& order)
    : amount{open_amount(order)},
      use{!order.asked.reduce_only    ? &open_uses::entries
          : order.trigger()           ? nullptr
          : is_immediate(order.asked) ? &open_uses::immediate_exits
                                      : &open_uses::resting_exits},
      side{order.asked.side},
      is_protective{order.asked.is_protective} {}

void exposure_book::count(const intent& order, const open_share& share, bool adds) {
  const auto change = adds ? share.amount : -share.amount;
  const bool buys = share.side == venues::side::buy;
  const auto add_to = [&](exposures& rows) {
    const auto row = rows.try_emplace(order.asked.instrument).first;
    (buys ? row->second.buying : row->second.selling) += change;
    if (share.use != nullptr)
      row->second.uses[buys ? 0 : 1].*share.use += change;
    if (share.is_protective)
      (buys ? row->second.stops_buying : row->second.stops_selling) += change;
    if (adds && row->second.is_empty()) // not before the change: the row would be made again at once
      rows.erase(row);
  };
  add_to(rows_[{}]);
  if (!order.origin.key.empty())
    add_to(rows_[order.origin.key]);
}

exposure exposure_book::of(std::string_view key, std::string_view instrument) const {
  const auto rows = rows_.find(key);
  if (rows == rows_.end())
    return {};
  const auto row = rows->second.find(instrument);
  return row == rows->second.end() ? exposure{} : row->second;
}

} // namespace cafnode::orders
