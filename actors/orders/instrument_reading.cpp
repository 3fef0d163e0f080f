#include "actors/orders/instrument_reading.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace cafnode::orders {

std::optional<std::string> instrument_reading::next() {
  for (; !parts_.empty() && std::ranges::count(left_out_, parts_.front()) != 0; parts_.pop_front())
    complete_ = false;
  if (parts_.empty())
    return std::nullopt;
  ++asked_;
  auto part = std::move(parts_.front());
  parts_.pop_front();
  return part;
}

void instrument_reading::listed(venues::instruments_listed part) {
  const bool fits = found_.size() + part.instruments.size() <= instruments_max &&
                    asked_ + parts_.size() + part.more.size() <= parts_max;
  complete_ = complete_ && fits && part.unreadable == 0;
  if (!fits)
    return;
  found_.insert(found_.end(), std::make_move_iterator(part.instruments.begin()),
                std::make_move_iterator(part.instruments.end()));
  for (auto& more : part.more)
    parts_.push_back(std::move(more));
}

} // namespace cafnode::orders
