#include "control/orders/order_holders.hpp"

#include "actors/orders/order_records.hpp"
#include "control/pools/pool_orders.hpp"

#include <algorithm>
#include <set>

namespace cafnode::control {

namespace {

/// Of a ledger that is called "deribit/alpha#1f", after its exchange, its connection and what that was then.
order_holder gone_holder(std::shared_ptr<const orders::kept_ledger> orders) {
  const auto& ledger = orders->name();
  const auto name = ledger.substr(ledger.find('/') + 1);
  auto place = name;
  std::replace(place.begin(), place.end(), '#', '-');
  return {std::move(place), name.substr(0, name.find('#')), std::move(orders), nullptr};
}

std::vector<std::shared_ptr<const orders::kept_ledger>> deserted(const node_views& views) {
  if (!views.records)
    return {};
  std::set<const orders::kept_ledger*> looked_after;
  for (const auto& record : views.board->all())
    looked_after.insert(record->orders().get());
  auto all = views.records->opened();
  std::erase_if(all, [&](const auto& each) { return looked_after.contains(each.get()); });
  return all;
}

} // namespace

std::vector<order_holder> order_holders(const node_views& views) {
  return orders::on_trading_thread([&] {
    auto all = pool_holders(views);
    for (auto& each : deserted(views))
      all.push_back(gone_holder(std::move(each)));
    for (auto& record : views.board->all())
      if (!is_pooled(views, record->name()))
        all.push_back({record->name(), record->name(), record->orders(), record});
    std::ranges::sort(all, {}, &order_holder::place);
    return all;
  });
}

std::size_t deserted_orders(const node_views& views) {
  return orders::on_trading_thread([&] {
    std::size_t count = 0;
    for (const auto& each : deserted(views))
      count += each->live_count();
    return count;
  });
}

} // namespace cafnode::control
