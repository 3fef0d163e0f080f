#include "apps/ctl/check/order_tracker.hpp"

#include <algorithm>

namespace cafnode::exchange_check {

bool has_ended(const venues::order_report& report) noexcept {
  using enum venues::order_state;
  return report.state == filled || report.state == cancelled || report.state == rejected;
}

std::size_t order_tracker::sent(const venues::order_request& order, venues::request_id request) {
  orders_.push_back({order.label, order.valid_until_ms, request});
  orders_.back().is_over = request == 0;
  orders_.back().is_stop = order.trigger.has_value();
  return orders_.size() - 1;
}

void order_tracker::connection_lost() {
  for (auto& each : orders_)
    each.request = 0;
}

tracked_order* order_tracker::of_request(venues::request_id request) {
  const auto found = std::ranges::find(orders_, request, &tracked_order::request);
  return request == 0 || found == orders_.end() ? nullptr : &*found;
}

tracked_order* order_tracker::take_report(const venues::order_report& report, tracked_order* of) {
  for (auto& each : orders_) // one with its id comes before any that waits for an id under its label
    if (of == nullptr && (each.order_id.empty() || each.is_stop ? each.label == report.label && !each.is_over
                                                                : each.order_id == report.order_id))
      of = &each;
  if (of == nullptr || (report.trigger && !of->is_stop))
    return nullptr;
  of->is_stop = report.trigger.has_value();
  of->order_id = report.order_id;
  of->was_in_book = of->was_in_book || report.state == venues::order_state::open ||
                    report.state == venues::order_state::untriggered ||
                    report.state == venues::order_state::triggered || !report.filled.is_zero();
  if (!has_ended(of->latest))
    of->latest = report;
  of->is_over = of->is_over || has_ended(report);
  return of;
}

void order_tracker::note(const venues::event& happened) {
  if (const auto* accepted = std::get_if<venues::order_accepted>(&happened)) {
    take_report(accepted->order, of_request(accepted->request));
  } else if (const auto* taken = std::get_if<venues::order_acknowledged>(&happened)) {
    if (auto* order = of_request(taken->request); order != nullptr && order->order_id.empty())
      order->order_id = taken->order_id;
  } else if (const auto* failed = std::get_if<venues::request_failed>(&happened)) {
    if (auto* order = of_request(failed->request); order != nullptr && order->order_id.empty())
      order->is_over = failed->disposition != venues::disposition::unknown;
  } else if (const auto* updated = std::get_if<venues::order_updated>(&happened)) {
    if (auto* order = take_report(updated->order))
      order->streamed = updated->order;
  } else if (const auto* listed = std::get_if<venues::orders_listed>(&happened)) {
    for (const auto& each : listed->orders)
      take_report(each);
  }
}

} // namespace cafnode::exchange_check
