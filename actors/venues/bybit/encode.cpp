#include "actors/venues/bybit/encode.hpp"

#include "actors/venues/bybit/fields.hpp"
#include "actors/venues/rest/client.hpp"
#include "actors/venues/rest/json_params.hpp"
#include "actors/venues/rest/signature.hpp"
#include "runtime/base/json_text.hpp"

namespace cafnode::bybit {

namespace {

using venues::rest::add_text;

std::string begin_trade_frame(const trade_request& head, std::string_view op, std::string_view symbol) {
  std::string frame;
  frame.reserve(384);
  frame.append(R"({"reqId":")").append(std::to_string(head.id));
  frame.append(R"(","header":{"X-BAPI-TIMESTAMP":")").append(std::to_string(head.window.timestamp_ms));
  frame.append(R"(","X-BAPI-RECV-WINDOW":")").append(std::to_string(head.window.window_ms));
  frame.append(R"("},"op":")").append(op).append(R"(","args":[{"category":")").append(word_of(head.category)) += '"';
  if (!symbol.empty())
    add_text(frame, "symbol", symbol);
  return frame;
}

void name_order(std::string& frame, std::string_view order_id, std::string_view label) {
  add_text(frame, order_id.empty() ? "orderLinkId" : "orderId", order_id.empty() ? label : order_id);
}

/// Unlike the other exchanges, Bybit lets an account trade with itself unless each order says otherwise.
std::string_view smp_type_of(venues::self_trade_rule rule) {
  constexpr std::array<std::string_view, 5> words{"CancelMaker", "CancelMaker", "CancelTaker", "CancelBoth", "None"};
  return words.at(static_cast<std::size_t>(rule));
}

std::string_view time_in_force_of(const venues::order_request& order) {
  if (order.kind == venues::order_kind::market || order.tif == venues::time_in_force::immediate_or_cancel)
    return "IOC";
  return order.post_only ? "PostOnly" : order.tif == venues::time_in_force::fill_or_kill ? "FOK" : "GTC";
}

void add_trigger(std::string& frame, const venues::trigger& trigger) {
  add_text(frame, "triggerPrice", trigger.price.to_string());
  add_text(frame, "triggerBy", trigger.by == venues::price_source::mark ? "MarkPrice" : "LastPrice");
}

} // namespace

std::string write_login(const venues::machine_config& config, std::int64_t expires_ms) {
  const auto expires = std::to_string(expires_ms);
  return R"({"op":"auth","args":[)" + base::json_string(config.client_id) + "," + expires + ",\"" +
         venues::rest::hmac_sha256_hex(config.client_secret, "GET/realtime" + expires) + "\"]}";
}

std::string write_topics(std::string_view op, venues::request_id id, std::span<const std::string> topics) {
  auto frame = R"({"req_id":")" + std::to_string(id) + '"';
  add_text(frame, "op", op);
  frame += R"(,"args":[)";
  for (const auto& topic : topics) {
    if (frame.back() != '[')
      frame += ',';
    base::append_json_string(frame, topic);
  }
  return frame += "]}";
}

std::string write_place(const trade_request& head, const venues::order_request& order) {
  const bool is_limit = order.kind == venues::order_kind::limit;
  auto frame = begin_trade_frame(head, "order.create", order.instrument);
  add_text(frame, "side", order.side == venues::side::buy ? "Buy" : "Sell");
  add_text(frame, "orderType", is_limit ? "Limit" : "Market");
  add_text(frame, "qty", order.amount.to_string());
  if (is_limit)
    add_text(frame, "price", order.price.to_string());
  add_text(frame, "timeInForce", time_in_force_of(order));
  add_text(frame, "orderLinkId", order.label);
  if (order.trigger) {
    add_trigger(frame, *order.trigger);
    frame.append(R"(,"triggerDirection":)") += order.trigger->fires_on_rise(order.side) ? '1' : '2';
    if (order.reduce_only) // Bybit then cancels other orders if the stop lacks margin
      frame += R"(,"closeOnTrigger":true)";
  }
  add_text(frame, "smpType", smp_type_of(head.self_trade));
  if (head.category != venues::bybit_category::spot)
    frame.append(R"(,"positionIdx":0,"reduceOnly":)").append(order.reduce_only ? "true" : "false");
  else if (!is_limit)
    add_text(frame, "marketUnit", "baseCoin"); // else a purchase counts in the quote coin
  frame += "}]}";
  return frame;
}

std::string write_amend(const trade_request& head, const venues::edit_request& change) {
  auto frame = begin_trade_frame(head, "order.amend", change.instrument);
  name_order(frame, change.order_id, change.label);
  if (!change.keeps_amount)
    add_text(frame, "qty", change.amount.to_string());
  if (change.trigger)
    add_trigger(frame, *change.trigger);
  if (!change.trigger || !change.price.is_zero())
    add_text(frame, "price", change.price.to_string());
  frame += "}]}";
  return frame;
}

std::string write_cancel(const trade_request& head, const venues::order_ref& order) {
  auto frame = begin_trade_frame(head, "order.cancel", order.instrument);
  name_order(frame, order.order_id, order.label);
  frame += "}]}";
  return frame;
}

std::string write_cancel_row(const venues::order_ref& order) {
  auto row = R"({"symbol":)" + base::json_string(order.instrument);
  name_order(row, order.order_id, order.label);
  return row += '}';
}

std::string write_cancel_batch(const trade_request& head, std::string_view rows) {
  return begin_trade_frame(head, "order.cancel-batch", {}).append(R"(,"request":[)").append(rows) += "]}]}";
}

std::string_view rest_body_of(std::string_view frame) {
  const auto begin = frame.find('[') + 1; // `args` is the first list, and has one object
  return frame.substr(begin, frame.rfind(']') - begin);
}

std::string_view unsupported_in(const venues::order_request& order, venues::bybit_category category) {
  const bool is_market = order.kind == venues::order_kind::market;
  if (order.tif == venues::time_in_force::good_til_day)
    return "Bybit has no good-til-day orders";
  if (order.reduce_only && category == venues::bybit_category::spot)
    return "Bybit has no reduce-only orders on spot";
  if (category == venues::bybit_category::spot && order.trigger)
    return "stops are for futures and perpetuals";
  if (order.post_only && (is_market || order.tif != venues::time_in_force::good_til_cancelled))
    return "a post-only order at Bybit is a limit order that is good til cancelled";
  if (is_market && order.tif == venues::time_in_force::fill_or_kill)
    return "Bybit has no fill-or-kill market orders";
  return {};
}

std::string write_cancel_all(venues::bybit_category category, std::string_view key, std::string_view value) {
  auto body = R"({"category":)" + base::json_string(word_of(category));
  add_text(body, "orderFilter", "Order"); // else a position would lose its stop-loss too
  if (!key.empty())
    add_text(body, key, value);
  return body += '}';
}

venues::http_request write_http(const venues::rest::call& what, const venues::machine_config& config,
                                receive_window window) {
  auto request = venues::rest::unsigned_request(what);
  if (!what.is_signed)
    return request;
  const auto timestamp = std::to_string(window.timestamp_ms);
  const auto span = std::to_string(window.window_ms);
  const auto text = timestamp + config.client_id + span + (what.body.empty() ? what.query : what.body);
  request.headers.insert(request.headers.end(),
                         {{"X-BAPI-API-KEY", config.client_id},
                          {"X-BAPI-TIMESTAMP", timestamp},
                          {"X-BAPI-RECV-WINDOW", span},
                          {"X-BAPI-SIGN", venues::rest::hmac_sha256_hex(config.client_secret, text)}});
  return request;
}

} // namespace cafnode::bybit
