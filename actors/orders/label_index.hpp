#pragma once

#include "actors/orders/order_view.hpp"

#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace cafnode::orders {

/// Finds orders by the label that their key gave them. Orders without a label cost it nothing.
class label_index {
public:
  void add(const order_view& order) {
    if (!order.label.empty())
      rows_.emplace(order.key, order.label, order.order_id);
  }

  void remove(const order_view& order) {
    if (!order.label.empty())
      rows_.erase({order.key, order.label, order.order_id});
  }

  /// `order` is a later state of `before`. An order that was found at the exchange gets its label only with its name.
  void replace(const order_view& before, const order_view& order) {
    if (before.label == order.label && before.key == order.key)
      return;
    remove(before);
    add(order);
  }

  [[nodiscard]] std::vector<std::string> order_ids_of(const std::string& key, const std::string& label) const {
    std::vector<std::string> order_ids;
    for (auto row = rows_.lower_bound({key, label, {}});
         row != rows_.end() && std::get<0>(*row) == key && std::get<1>(*row) == label; ++row)
      order_ids.push_back(std::get<2>(*row));
    return order_ids;
  }

private:
  std::set<std::tuple<std::string, std::string, std::string>> rows_; // key, label and order ID
};

} // namespace cafnode::orders
