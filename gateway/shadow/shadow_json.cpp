#include "gateway/shadow/shadow_json.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace cafnode::gateway {

namespace {

using venues::refusal_reason;

struct named_error {
  int code;
  std::string_view message;
};

constexpr std::array own_errors{
    named_error{10004, "order_not_found"},     named_error{10010, "already_closed"},
    named_error{10028, "too_many_requests"},   named_error{10030, "must_be_websocket_request"},
    named_error{10033, "not_implemented"},     named_error{10040, "retry"},
    named_error{11044, "not_open_order"},      named_error{11050, "bad_request"},
    named_error{13004, "invalid_credentials"}, named_error{13009, "unauthorized"},
    named_error{13021, "forbidden"},           named_error{13028, "temporarily_unavailable"}};

named_error error_for(refusal_reason reason) {
  using enum refusal_reason;
  switch (reason) {
  case filled:
  case cancelled:
  case fired:
    return {11044, "not_open_order"};
  case not_found:
    return {10004, "order_not_found"};
  case superseded:
    return {13666, "request_cancelled_by_user"};
  case over_budget:
  case too_many_requests:
  case limit_rate:
    return {10028, "too_many_requests"};
  case too_many_orders:
    return {10013, "max_total_open_orders"};
  case not_live:
  case not_master:
  case config_changing:
  case order_in_doubt:
  case stale_mark:
  case no_instrument_data:
  case lease_ended:
    return {10040, "retry"};
  case expired:
    return {13888, "timed_out"};
  case trigger_passed:
    return {11036, "invalid_trigger_price"};
  case off_tick:
    return {10043, "price_wrong_tick"};
  case bad_amount:
  case limit_amount:
  case limit_value:
    return {10021, "invalid_amount"};
  case unknown_instrument:
    return {10020, "invalid_or_unsupported_instrument"};
  case instrument_closed:
    return {10012, "book_closed"};
  case limit_collar:
    return {10011, "price_not_allowed"};
  case limit_position:
    return {10018, "max_position_size"};
  case halted:
    return {10019, "locked_by_admin"};
  case not_permitted:
    return {13021, "forbidden"};
  case id_taken:
  case bad_request:
    return {11029, "invalid_arguments"};
  default:
    return {13028, "temporarily_unavailable"};
  }
}

std::string reason_data(std::string_view reason, std::string_view param = {}) {
  json_writer out;
  out.open_object().field("reason", reason);
  if (!param.empty())
    out.field("param", param);
  return std::move(out.close_object()).take();
}

/// From "private/buy: 10009 not_enough_funds (PARAM): REASON", as the protocol machine words an error.
std::optional<rpc_error> exchange_error_in(std::string_view text) {
  const auto method_end = text.find(": ");
  if (!text.starts_with("private/") || method_end == std::string_view::npos)
    return std::nullopt;
  int code = 0;
  const auto [after_code, error] = std::from_chars(text.data() + method_end + 2, text.data() + text.size(), code);
  if (error != std::errc{})
    return std::nullopt;
  text = text.substr(std::min(text.size(), static_cast<std::size_t>(after_code - text.data()) + 1));
  text = text.substr(0, text.find("; that was the answer"));
  const auto reason_at = text.find(": ");
  const auto head = text.substr(0, reason_at);
  const auto param_at = head.ends_with(')') ? head.rfind(" (") : std::string_view::npos;
  const auto param =
      param_at == std::string_view::npos ? std::string_view{} : head.substr(param_at + 2, head.size() - param_at - 3);
  return rpc_error{code, std::string{head.substr(0, param_at)},
                   reason_at == std::string_view::npos ? std::string{}
                                                       : reason_data(text.substr(reason_at + 2), param)};
}

json_writer& number_field(json_writer& out, std::string_view name, numeric value) {
  return out.key(name).raw(value.to_string());
}

std::string_view state_word(orders::order_status status) {
  return status == orders::order_status::filled  ? "filled"
         : status > orders::order_status::filled ? "cancelled"
                                                 : "open";
}

/// What the two records have in common.
void write_order_head(json_writer& out, const orders::order_view& order, std::string_view type) {
  const auto& terms = order.terms;
  out.open_object().field("order_id", order.order_id).field("instrument_name", terms.instrument);
  out.field("direction", terms.side == venues::side::buy ? "buy" : "sell").field("order_type", type);
  out.field("post_only", terms.post_only)
      .field("reduce_only", terms.reduce_only)
      .field("api", true)
      .field("mmp", false)
      .field("risk_reducing", false);
}

std::string_view cancel_word(const orders::order_view& order) {
  if (order.reason == "lease_ended" || order.status == orders::order_status::rejected)
    return "cancel_on_disconnect";
  if (order.reason == "partner_filled")
    return "oco_other_closed";
  const bool is_of_rule =
      order.reason == "halted" || order.reason == "not_permitted" || order.reason.starts_with("limit_");
  return is_of_rule ? "risk_mitigation" : std::string_view{order.reason};
}

void write_book_side(json_writer& out, std::string_view name, const std::vector<price_level>& levels, bool is_top) {
  out.key(name).open_array();
  for (const auto& each : levels) {
    out.open_array();
    if (!is_top)
      out.value(each.amount.is_zero() ? "delete" : each.existed ? "change" : "new");
    out.raw(each.price.to_string()).raw(each.amount.to_string()).close_array();
  }
  out.close_array();
}

} // namespace

rpc_error deribit_error(deribit_code code, std::string_view reason) {
  const auto* known = std::ranges::find(own_errors, static_cast<int>(code), &named_error::code);
  return {known->code, std::string{known->message}, reason.empty() ? std::string{} : reason_data(reason)};
}

rpc_error deribit_error(const param_fault& fault) {
  if (fault.is_unsupported)
    return {static_cast<int>(deribit_code::not_implemented), "not_implemented", reason_data(fault.reason, fault.param)};
  return {rpc_code::invalid_params, "Invalid params", reason_data(fault.reason, fault.param)};
}

rpc_error deribit_error(const session::order_outcome& refused) {
  if (refused.outcome == session::outcome::in_doubt)
    return deribit_error(deribit_code::temporarily_unavailable, refused.text);
  if (auto passed = exchange_error_in(refused.text))
    return std::move(*passed);
  const auto [code, message] = error_for(refused.reason);
  return {code, std::string{message}, reason_data(refused.text)};
}

rpc_error deribit_error(const read_result& failed) {
  const auto frame = failed.reason == refusal_reason::exchange_refused ? parse_json(failed.result) : json{};
  const auto& error = frame ? frame.value()["error"] : json{};
  int code = 0;
  std::from_chars(error["code"].text.data(), error["code"].text.data() + error["code"].text.size(), code);
  if (code != 0)
    return {code, error["message"].text, error["data"].is(json::kind::null) ? std::string{} : error["data"].written()};
  const bool is_busy =
      failed.reason == refusal_reason::over_budget || failed.reason == refusal_reason::too_many_requests;
  return deribit_error(is_busy ? deribit_code::too_many_requests : deribit_code::retry, failed.text);
}

std::string_view deribit_type_of(const orders::order_terms& terms) noexcept {
  const bool is_limit = terms.kind == venues::order_kind::limit;
  if (!terms.trigger)
    return is_limit ? "limit" : "market";
  if (terms.trigger->kind == venues::stop_kind::stop_loss)
    return is_limit ? "stop_limit" : "stop_market";
  return is_limit ? "take_limit" : "take_market";
}

void write_deribit_order(json_writer& out, const orders::order_view& order, numeric average_price) {
  constexpr std::array<std::string_view, 4> times_in_force{"good_til_cancelled", "good_til_day", "fill_or_kill",
                                                           "immediate_or_cancel"};
  write_order_head(out, order, deribit_type_of(order.terms));
  out.field("label", order.label)
      .field("order_state", is_waiting_stop(order) && !order.is_over() ? "untriggered" : state_word(order.status))
      .field("time_in_force", times_in_force.at(static_cast<std::size_t>(order.terms.tif)));
  if (const auto& trigger = order.terms.trigger) {
    out.field("trigger", trigger->by == venues::price_source::mark ? "mark_price" : "last_price");
    number_field(out, "trigger_price", trigger->price);
    number_field(out, "stop_price", trigger->price); // its older name, which ccxt reads
    out.field("triggered", order.has_fired).field("protective", order.terms.is_protective);
  }
  if (is_waiting_stop(order) && order.terms.kind == venues::order_kind::market)
    out.field("price", "market_price");
  else
    number_field(out, "price", order.terms.kind == venues::order_kind::limit ? order.terms.price : average_price);
  number_field(out, "amount", order.terms.amount);
  number_field(out, "filled_amount", order.filled);
  number_field(out, "average_price", average_price);
  out.field("creation_timestamp", order.created_ms).field("last_update_timestamp", order.updated_ms);
  out.field("replaced", order.is_edited).field("web", false).field("is_liquidation", false);
  if (order.terms.post_only)
    out.field("reject_post_only", true);
  if (order.status > orders::order_status::filled && !order.reason.empty())
    out.field("cancel_reason", cancel_word(order));
  out.close_object();
}

void write_deribit_trade(json_writer& out, const orders::order_event& event) {
  const auto& [fill, trade_seq, market, position] = *event.fill;
  write_order_head(out, event.order, event.order.terms.kind == venues::order_kind::limit ? "limit" : "market");
  out.field("trade_id", fill.trade_id)
      .field("trade_seq", trade_seq)
      .field("timestamp", fill.at_ms)
      .field("tick_direction", market.tick_direction);
  out.field("state", state_word(event.order.status))
      .field("liquidity", fill.maker ? "M" : "T")
      .field("fee_currency", fill.fee_currency);
  number_field(out, "price", fill.price);
  number_field(out, "amount", fill.amount);
  number_field(out, "fee", fill.fee);
  number_field(out, "index_price", market.index_price);
  number_field(out, "mark_price", market.mark_price);
  if (!event.order.label.empty())
    out.field("label", event.order.label);
  out.key("matching_id").null().close_object();
}

json_writer begin_subscription(std::string_view channel) {
  auto out = begin_notification("subscription");
  out.open_object().field("channel", channel).key("data");
  return out;
}

std::string end_subscription(json_writer& out) {
  return std::move(out.close_object().close_object()).take();
}

std::string book_message(std::string_view channel, const topic& of, const market_update& update, bool is_top) {
  auto out = begin_subscription(channel);
  out.open_object()
      .field("timestamp", update.at_ms)
      .field("instrument_name", of.name().name)
      .field("change_id", update.change_id);
  if (!is_top)
    out.field("type", update.is_snapshot ? "snapshot" : "change");
  if (!update.is_snapshot)
    out.field("prev_change_id", update.previous_id);
  write_book_side(out, "bids", update.levels.bids, is_top);
  write_book_side(out, "asks", update.levels.asks, is_top);
  return end_subscription(out.close_object());
}

std::string passed_message(std::string_view channel, const market_update& update) {
  const auto frame = parse_json(update.frame);
  if (!frame || frame.value()["params"]["data"].is(json::kind::null))
    return {};
  auto out = begin_subscription(channel);
  out.raw(frame.value()["params"]["data"].written());
  return end_subscription(out);
}

} // namespace cafnode::gateway
