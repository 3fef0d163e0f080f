#include "sim/engine/refusal.hpp"

namespace cafnode::sim {

std::string_view name_of(refusal_kind kind) {
  switch (kind) {
  case refusal_kind::too_many_accounts:
    return "too_many_accounts";
  case refusal_kind::deadline_passed:
    return "timed_out";
  case refusal_kind::duplicate_label:
    return "duplicate_label";
  case refusal_kind::amount_not_positive:
    return "amount_not_positive";
  case refusal_kind::amount_off_step:
    return "amount_off_step";
  case refusal_kind::amount_too_low:
    return "amount_too_low";
  case refusal_kind::amount_too_high:
    return "amount_too_high";
  case refusal_kind::post_only_not_allowed:
    return "post_only_not_allowed";
  case refusal_kind::invalid_trigger_price:
    return "invalid_trigger_price";
  case refusal_kind::trigger_off_tick:
    return "trigger_off_tick";
  case refusal_kind::trigger_too_high:
    return "trigger_too_high";
  case refusal_kind::trigger_too_low:
    return "trigger_too_low";
  case refusal_kind::too_many_stops:
    return "too_many_stops";
  case refusal_kind::stop_has_fired:
    return "stop_has_fired";
  case refusal_kind::price_not_positive:
    return "price_not_positive";
  case refusal_kind::price_off_tick:
    return "price_off_tick";
  case refusal_kind::price_too_high:
    return "price_too_high";
  case refusal_kind::price_too_low:
    return "price_too_low";
  case refusal_kind::too_many_orders:
    return "too_many_orders";
  case refusal_kind::nothing_to_reduce:
    return "nothing_to_reduce";
  case refusal_kind::not_enough_funds:
    return "not_enough_funds";
  case refusal_kind::self_trade:
    return "self_trade";
  case refusal_kind::book_beyond_band:
    return "book_beyond_band";
  case refusal_kind::unexplained:
    return "unexplained";
  case refusal_kind::post_only_would_trade:
    return "post_only_reject";
  case refusal_kind::order_closed:
    return "not_open_order";
  case refusal_kind::already_filled:
    return "already_filled";
  }
  return "";
}

std::string_view name_of(cancel_reason reason) {
  switch (reason) {
  case cancel_reason::none:
    return "";
  case cancel_reason::requested:
  case cancel_reason::self_trade: // its own account caused it
    return "user_request";
  case cancel_reason::disconnect:
    return "cancel_on_disconnect";
  case cancel_reason::post_only:
    return "post_only_reject";
  case cancel_reason::edit_post_only:
    return "edit_post_only_reject";
  case cancel_reason::edit_below_filled:
    return "edit_below_filled";
  case cancel_reason::day_ended:
    return "settlement";
  case cancel_reason::reduce_only:
    return "reduce_only";
  case cancel_reason::by_exchange:
    return "by_exchange";
  }
  return "";
}

} // namespace cafnode::sim
