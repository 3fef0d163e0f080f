#include "gateway/early_orders.hpp"

#include <algorithm>

namespace cafnode::gateway {

bool is_no_older(const orders::order_view& order, const orders::order_view& before) noexcept {
  if (before.is_over() || order.is_over())
    return order.is_over() && order.filled >= before.filled;
  // An owner that is cut off tells what its successor does, and may be ahead of that one's records.
  if (order.version.epoch > before.version.epoch && !order.is_in_doubt && order.updated_ms < before.updated_ms)
    return false;
  return std::pair{order.version.epoch, order.version.record} >= std::pair{before.version.epoch, before.version.record};
}

void early_orders::update(base::time_point now) {
  if (!cursor_)
    cursor_.emplace(stream_, std::string{});
  refresh(now);
}

void early_orders::refresh(base::time_point now) {
  while (const auto event = cursor_ ? cursor_->next() : nullptr) {
    take(event->order, now);
    if (auto& fills = entries_.at(event->order.order_id).fills; event->fill && fills.size() < kept_max)
      fills.push_back(event);
  }
  forget_old(now);
}

void early_orders::take(const orders::order_view& order, base::time_point now) {
  forget_old(now);
  auto& known = entries_.try_emplace(order.order_id, entry{order}).first->second;
  if (is_no_older(order, known.order)) {
    labelled_.remove(known.order);
    known.order = order;
  }
  if (!known.order.is_over())
    labelled_.add(known.order);
  ++known.states;
  order_ids_[orders::keyed_id(known.order.id, known.order.key)] = order.order_id;
  taken_.emplace_back(now, order.order_id);
  changed_(order);
}

void early_orders::forget_old(base::time_point now) {
  for (; !taken_.empty() && (taken_.size() >= kept_max || taken_.front().first + kept_for < now); taken_.pop_front())
    if (const auto oldest = entries_.find(taken_.front().second); --oldest->second.states == 0) {
      order_ids_.erase(orders::keyed_id(oldest->second.order.id, oldest->second.order.key));
      labelled_.remove(oldest->second.order);
      entries_.erase(oldest);
    }
}

/// The log is the newer one after a takeover, and for an end that only a record makes true.
std::optional<orders::order_view> early_orders::newest(std::string_view order_id,
                                                       std::optional<orders::order_view> logged) const {
  const auto known = entries_.find(order_id);
  if (known == entries_.end())
    return logged;
  const auto& early = known->second.order;
  const bool is_behind = !logged || (!logged->is_over() && (early.is_over() || logged->updated_ms <= early.updated_ms));
  return is_behind ? std::optional{early} : std::move(logged);
}

std::string early_orders::order_id_of(std::string_view keyed_id) const {
  const auto known = order_ids_.find(keyed_id);
  return known != order_ids_.end() ? known->second : std::string{};
}

std::vector<std::string> early_orders::order_ids_of(std::string_view key) const {
  std::vector<std::string> found;
  for (const auto& [order_id, each] : entries_)
    if (each.order.key == key && !each.order.is_over())
      found.push_back(order_id);
  return found;
}

std::vector<const orders::order_view*> early_orders::changed_since(std::string_view key, base::time_point since) const {
  std::vector<const orders::order_view*> found;
  for (auto each = taken_.rbegin(); each != taken_.rend() && each->first >= since; ++each)
    if (const auto& order = entries_.at(each->second).order; order.key == key)
      found.push_back(&order);
  return found;
}

void early_orders::add_fills(std::string_view order_id, std::vector<orders::shared_event>& fills) const {
  const auto known = entries_.find(order_id);
  if (known == entries_.end())
    return;
  for (const auto& early : known->second.fills)
    if (std::ranges::none_of(fills,
                             [&](const auto& each) { return each->fill->what.trade_id == early->fill->what.trade_id; }))
      fills.push_back(early);
}

} // namespace cafnode::gateway
