#include "control/orders/order_holders.hpp"

#include "actors/orders/order_records.hpp"
#include "control/pools/pool_orders.hpp"
#include "trading/own_cancel_relay.hpp"

#include <algorithm>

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
  return trading::deserted_ledgers(*views.records, *views.board);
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

bool has_stand_in(const node_views& views, const order_holder& holder) {
  return holder.is_gone() && orders::on_trading_thread([&] {
           return !trading::connections_of_account(*views.records, *views.board, *holder.orders).empty();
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
