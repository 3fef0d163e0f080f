#pragma once

#include "actors/orders/order_view.hpp"

#include <algorithm>
#include <memory>
#include <vector>

namespace cafnode::gateway {

/// A request in Deribit's API that places an order, until its response. The ledger may not have that order yet.
struct open_placement {
  orders::order_view order; // only its key, instrument, type and label
  bool closes_position = false;
  bool may_rest = false;
  bool is_cancelled = false; // it places nothing more
  bool is_answered = false;
  std::string pool{};
  std::string keyed_id{}; // of its latest order; empty: none was sent
};

/// The open placements of a gateway. Their requests own them, so the limits on open requests bound it.
class placement_table {
public:
  [[nodiscard]] std::shared_ptr<open_placement> add(open_placement one) {
    std::erase_if(all_, [](const auto& each) { return each.expired(); });
    auto added = std::make_shared<open_placement>(std::move(one));
    all_.push_back(added);
    return added;
  }

  [[nodiscard]] std::vector<std::shared_ptr<open_placement>> of_key(std::string_view key) const {
    std::vector<std::shared_ptr<open_placement>> found;
    for (const auto& each : all_)
      if (auto one = each.lock(); one && !one->is_answered && one->order.key == key)
        found.push_back(std::move(one));
    return found;
  }

private:
  std::vector<std::weak_ptr<open_placement>> all_;
};

} // namespace cafnode::gateway
