#include "sim/dialects/deribit/faults.hpp"

namespace cafnode::sim {

rpc_error bad_parameter(std::string_view name, std::string_view reason) {
  boost::json::object data;
  data["reason"] = std::string{reason};
  data["param"] = std::string{name};
  return {-32602, "Invalid params", std::move(data)};
}

rpc_error error_of(const refusal& why) {
  switch (why.kind) {
  case refusal_kind::too_many_accounts:
    return fault(13028, "temporarily_unavailable");
  case refusal_kind::deadline_passed:
    return fault(13888, "timed_out");
  case refusal_kind::duplicate_label:
    return fault(13032, "non_unique_order_label");
  case refusal_kind::amount_not_positive:
    return fault(10021, "invalid_amount");
  case refusal_kind::amount_off_step:
    return bad_parameter("amount", "must be a multiple of contract_size");
  case refusal_kind::amount_too_low:
    return fault(10002, "qty_too_low");
  case refusal_kind::amount_too_high:
    return fault(10018, "non_pme_max_future_position_size " + why.limit.to_string());
  case refusal_kind::post_only_not_allowed:
    return fault(11055, "post_only_not_allowed");
  case refusal_kind::trigger_off_tick:
    return fault(10044, "trigger_price_wrong_tick");
  case refusal_kind::trigger_too_high:
    return fault(10034, "trigger_price_too_high");
  case refusal_kind::trigger_too_low:
    return fault(10035, "trigger_price_too_low");
  case refusal_kind::too_many_stops:
    return fault(11035, "no_more_triggers " + why.limit.to_string());
  case refusal_kind::stop_has_fired:
  case refusal_kind::invalid_trigger_price:
    return fault(11036, "invalid_trigger_price");
  case refusal_kind::price_not_positive:
    return fault(10023, "invalid_price");
  case refusal_kind::price_off_tick:
    return bad_parameter("price", "must conform to tick size");
  case refusal_kind::price_too_high:
    return fault(10007, "price_too_high " + why.limit.to_string());
  case refusal_kind::price_too_low:
    return fault(10005, "price_too_low " + why.limit.to_string());
  case refusal_kind::too_many_orders:
    return why.is_spot ? fault(11013, "max_spot_open_orders")
                       : fault(10013, "pme_max_total_open_orders " + std::to_string(why.limit.whole_part()));
  case refusal_kind::nothing_to_reduce:
    return fault(11030, "other_reject reduce_only_without_position");
  case refusal_kind::not_enough_funds:
    return why.is_spot ? fault(10039, "not_enough_funds_in_currency " + why.currency)
                       : fault(10009, "not_enough_funds");
  case refusal_kind::self_trade:
    return fault(10003, "order_overlap");
  case refusal_kind::book_beyond_band:
  case refusal_kind::unexplained:
    return fault(11030, "other_reject");
  case refusal_kind::post_only_would_trade:
    return fault(11054, "post_only_reject");
  case refusal_kind::order_closed:
    return fault(11044, "not_open_order");
  case refusal_kind::already_filled:
    return fault(11008, "already_filled");
  }
  return fault(11094, "internal_server_error");
}

} // namespace cafnode::sim
