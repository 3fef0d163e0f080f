#pragma once

#include "actors/orders/edit_history.hpp"
#include "actors/orders/intent.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// What has happened to one order, in the sentences that cafctl and the page show. Pure.
namespace cafnode::control {

/// In the order in which they follow from each other within one millisecond.
enum class order_step : std::uint8_t { sent, taken, changed, filled, ended, amended };

[[nodiscard]] std::string_view word_of(order_step step) noexcept;

struct story_line {
  std::int64_t at_ms = 0; // unless it is dated, this only places the line
  order_step step = order_step::sent;
  bool is_dated = true;
  std::string text;
  std::size_t attempt = 0; // within one millisecond, an attempt ends before the next is sent
};

/// Oldest first. `cancelled_by_node` has the exchange's IDs of the attempts that the node itself has cancelled.
[[nodiscard]] std::vector<story_line> story_of(const orders::intent& order, const orders::recent_edits& edits,
                                               const std::vector<std::string>& cancelled_by_node);

/// As in "it waits for its cancel". Empty: it waits for nothing.
[[nodiscard]] std::string waiting_text(const orders::intent& order);

} // namespace cafnode::control
