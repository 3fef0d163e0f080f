#pragma once

#include "actors/venues/refusal_reason.hpp"

#include <string_view>

namespace cafnode::deribit {

/// Of the codes whose text tells the cause.
[[nodiscard]] constexpr venues::refusal_reason reason_in_text(int code, std::string_view text) noexcept {
  using reason = venues::refusal_reason;
  const auto says = [text](std::string_view part) { return text.find(part) != std::string_view::npos; };
  if (code == -32602)
    return says("tick size") ? reason::off_tick : says("contract size") ? reason::bad_amount : reason::none;
  return code == 11030 && says("reduce_only") ? reason::not_reducing : reason::none;
}

/// Our word for an error in answer to an order, an edit or a cancel; `text` is all that the error says. `none`: the
/// code has no word of its own.
[[nodiscard]] constexpr venues::refusal_reason refusal_reason_of(int code, std::string_view text) noexcept {
  using reason = venues::refusal_reason;
  switch (code) {
  case 10026:
  case 10043:
  case 10044:
    return reason::off_tick;
  case 10002:
  case 10021:
  case 10022:
  case 10027:
  case 10032:
    return reason::bad_amount;
  case 10005:
  case 10006:
  case 10007:
  case 10011:
    return reason::price_out_of_range;
  case 10009:
  case 10018:
  case 10037:
  case 10038:
  case 10039:
    return reason::no_funds;
  case 10013:
  case 10014:
  case 10015:
  case 10016:
  case 10017:
  case 11013:
  case 11022:
  case 11035:
    return reason::too_many_orders;
  case 10034:
  case 10035:
    return reason::trigger_passed;
  case 10020:
    return reason::unknown_instrument;
  case 10012:
  case 10041:
  case 11046:
  case 13019:
    return reason::instrument_closed;
  case 10047:
  case 10066:
    return reason::too_many_requests;
  case 11021:
  case 11054:
    return reason::would_cross;
  case 11098:
    return reason::not_permitted;
  case 13888:
    return reason::expired;
  default:
    return reason_in_text(code, text);
  }
}

} // namespace cafnode::deribit
