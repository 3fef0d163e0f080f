#include "actors/orders/order_names.hpp"

#include "actors/orders/ledger.hpp"

#include <algorithm>

namespace cafnode::orders {

bool looks_like_exchange_id(std::string_view id) noexcept {
  return !id.empty() && std::ranges::none_of(id, [](char each) { return each >= 'a' && each <= 'z'; });
}

std::uint64_t live_number_of_exchange_id(const ledger& book, std::string_view order_id) {
  for (const auto& [number, one] : book.live())
    for (const auto& each : one.attempts)
      if (each.is_known() && each.report.order_id == order_id)
        return number;
  return 0;
}

std::uint64_t number_at_exchange(const ledger& book, std::string_view name) {
  if (name.empty() || book.number_of_id(name) == 0)
    return book.number_of(name);
  const auto live = live_number_of_exchange_id(book, name);
  return live != 0 ? live : book.ended().number_of_order(name);
}

bool is_ambiguous(const ledger& book, std::string_view name) {
  if (name.empty() || book.number_of_id(name) != 0)
    return false;
  if (book.is_shared_id(name))
    return true;
  // The retry of a cancel names a finished order, and must not reach a live one with the same ID.
  const auto live = book.live().find(book.number_of(name));
  const auto has_id = [name](const attempt& each) { return each.report.order_id == name; };
  if (live == book.live().end() || std::ranges::none_of(live->second.attempts, has_id))
    return false;
  const auto finished = book.find(book.ended().number_of_order(name));
  return finished && !is_on(*finished, live->second.asked.instrument);
}

void add_direct_orders(std::vector<std::uint64_t>& numbers, const ledger& book, std::uint64_t last) {
  std::set<std::uint64_t> all{numbers.begin(), numbers.end()};
  const auto add = [&](const intent& order) {
    if (const auto parts = book.labels().read(order.first_label());
        parts && parts->direct_mark != 0 && parts->intent > last)
      all.insert(parts->intent);
    return true;
  };
  for (const auto& [number, order] : book.live())
    add(order);
  book.ended().for_latest(add);
  numbers.assign(all.begin(), all.end());
}

} // namespace cafnode::orders
