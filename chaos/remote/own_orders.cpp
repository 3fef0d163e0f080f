#include "chaos/remote/own_orders.hpp"

#include <algorithm>

namespace cafnode::chaos {

void keep_own_orders(exchange_story& exchange, const order_marks& marks) {
  const auto is_own = [&marks](const logged_order& order) {
    return marks.own_labels.contains(order.label) ||
           (order.placed_us >= marks.began_us && order.label.starts_with(marks.pool + "-") &&
            marks.prices.contains(order.steps.front().price) && !marks.other_labels.contains(order.label));
  };
  std::erase_if(exchange.orders, [&is_own](const auto& each) { return !is_own(each.second); });
  for (auto& [label, ids] : exchange.ids_by_label)
    std::erase_if(ids, [&exchange](const std::string& id) { return !exchange.orders.contains(id); });
  std::erase_if(exchange.ids_by_label, [](const auto& each) { return each.second.empty(); });
  std::erase_if(exchange.too_many_us, [&marks](std::int64_t at_us) { return at_us < marks.began_us; });
  std::erase_if(exchange.troubles,
                [&marks](const trouble& each) { return each.to_us >= 0 && each.to_us < marks.began_us; });
}

} // namespace cafnode::chaos
