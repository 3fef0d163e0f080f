#pragma once

#include "actors/venues/order.hpp"

#include <map>
#include <optional>
#include <string>
#include <utility>

namespace cafnode::binance {

/// The labels of the orders that REST has listed. Binance's trades have none, and asking again costs weight.
class known_labels {
public:
  static constexpr std::size_t orders_max = 4096; // then it begins anew

  void note(const venues::order_report& order) {
    if ((order.lacks & venues::field_label) != 0)
      return;
    if (labels_.size() >= orders_max)
      labels_.clear();
    labels_.try_emplace({order.instrument, order.order_id}, order.label);
  }

  [[nodiscard]] std::optional<std::string> find(const std::string& symbol, const std::string& order_id) const {
    const auto found = labels_.find({symbol, order_id});
    return found == labels_.end() ? std::nullopt : std::optional{found->second};
  }

private:
  std::map<std::pair<std::string, std::string>, std::string> labels_; // by symbol and order id
};

} // namespace cafnode::binance
