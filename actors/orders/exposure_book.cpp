#include "actors/orders/exposure_book.hpp"

#include "runtime/base/points.hpp"

namespace cafnode::orders {

exposure& exposure::operator+=(const exposure& other) noexcept {
  position += other.position;
  buying += other.buying;
  selling += other.selling;
  return *this;
}

void exposure_book::count(const intent& one, bool adds) {
  const auto open = open_amount(one);
  const auto add_to = [&](exposures& rows) {
    const auto row = rows.try_emplace(one.asked.instrument).first;
    (one.asked.side == venues::side::buy ? row->second.buying : row->second.selling) += adds ? open : -open;
    if (adds && row->second.is_empty()) // not before the change: the row would be made again at once
      rows.erase(row);
  };
  add_to(rows_[{}]);
  if (!one.origin.key.empty())
    add_to(rows_[one.origin.key]);
}

void exposure_book::add_fill(const intent& one, const fill& what) {
  if (!one.origin.key.empty())
    rows_[one.origin.key][one.asked.instrument].position += what.position_change(one.asked.side);
}

void exposure_book::expire(std::string_view instrument) {
  for (auto& [key, rows] : rows_)
    if (const auto row = rows.find(instrument); row != rows.end())
      row->second.position = {};
}

exposure exposure_book::of(std::string_view key, std::string_view instrument) const {
  const auto rows = rows_.find(key);
  if (rows == rows_.end())
    return {};
  const auto row = rows->second.find(instrument);
  return row == rows->second.end() ? exposure{} : row->second;
}

key_positions exposure_book::saved() const {
  key_positions made{{}, unknown_};
  for (const auto& [key, rows] : rows_)
    for (const auto& [instrument, row] : rows)
      if (!row.position.is_zero() && !CAFNODE_MUTANT(key_position_unsaved))
        made.rows.emplace_back(std::pair{key, instrument}, row.position);
  return made;
}

void exposure_book::restore(const key_positions& saved) {
  for (const auto& [which, position] : saved.rows)
    rows_[which.first][which.second].position = position;
  unknown_ = saved.unknown;
}

} // namespace cafnode::orders
