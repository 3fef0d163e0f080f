#pragma once

#include "tests/actors/venues/rest_rig.hpp"

namespace cafnode::test::rest_rig {

/// Sells 2 at the market when the mark price falls to 90. Its label is `s`.
inline order_request sell_stop(std::string instrument) {
  return {.instrument = std::move(instrument),
          .side = side::sell,
          .kind = order_kind::market,
          .amount = number("2"),
          .price = {},
          .label = "s",
          .reduce_only = true,
          .trigger = trigger{number("90")}};
}

/// Moves that stop, whose id is 9, to 91.
inline edit_request moved_stop(std::string instrument) {
  return {.order_id = "9",
          .amount = number("2"),
          .price = {},
          .reduce_only = true,
          .instrument = std::move(instrument),
          .side = side::sell,
          .label = "s",
          .keeps_amount = true,
          .trigger = trigger{number("91")}};
}

inline order_ref stop_ref(std::string_view instrument, std::string_view id = "9") {
  return {instrument, id, "s", false, true};
}

/// Whether it is that stop's own report.
inline bool is_stop(const order_report& report, order_state state, std::string_view trigger_price = "90") {
  return report.state == state && report.trigger == trigger{number(trigger_price)} && report.order_id == "9" &&
         report.label == "s" && report.side == side::sell && report.kind == order_kind::market &&
         report.price.is_zero() && report.amount == number("2") && report.filled.is_zero() && report.lacks == 0;
}

} // namespace cafnode::test::rest_rig
