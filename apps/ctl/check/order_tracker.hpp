#pragma once

#include "actors/venues/event.hpp"

#include <optional>
#include <string>
#include <vector>

namespace cafnode::exchange_check {

/// One order that was sent, as far as the exchange has told of it.
struct tracked_order {
  std::string label;
  std::int64_t valid_until_ms = 0;
  venues::request_id request = 0;                 // on the present connection; 0: on an earlier one
  std::string order_id{};                         // empty: not heard of yet
  std::optional<venues::order_report> streamed{}; // the latest update
  venues::order_report latest{};                  // from wherever; its end is final
  bool was_in_book = false;
  bool is_over = false; // it has ended, or will never be
  bool is_stop = false; // until the order that it has made is known, which this then stands for
};

/// Follows the check's orders through all that a machine emits, so that none is left behind unknown. Pure.
class order_tracker {
public:
  /// Returns its index.
  std::size_t sent(const venues::order_request& order, venues::request_id request);
  void note(const venues::event& happened);
  void connection_lost();

  /// The exchange has no such open order.
  void mark_over(std::size_t index) { orders_.at(index).is_over = true; }

  [[nodiscard]] const std::vector<tracked_order>& orders() const noexcept { return orders_; }

private:
  [[nodiscard]] tracked_order* of_request(venues::request_id request);
  tracked_order* take_report(const venues::order_report& report, tracked_order* of = nullptr);

  std::vector<tracked_order> orders_; // as many as the check places
};

[[nodiscard]] bool has_ended(const venues::order_report& report) noexcept;

} // namespace cafnode::exchange_check
