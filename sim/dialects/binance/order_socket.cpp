#include "sim/dialects/binance/order_socket.hpp"

#include "sim/dialects/binance/errors.hpp"
#include "sim/dialects/binance/rest_api.hpp"
#include "sim/dialects/binance/signature.hpp"
#include "sim/host/exact_json.hpp"
#include "sim/host/json_params.hpp"

#include <fmt/format.h>

namespace cafnode::sim::binance {

namespace {

/// Each parameter as the text that is signed: numbers stay as they were written.
boost::json::object as_strings(const boost::json::value& params) {
  boost::json::object strings;
  if (!params.is_object())
    return strings;
  for (const auto& each : params.get_object()) {
    const auto* text = each.value().if_string();
    const bool is_text = text != nullptr && !std::string_view{*text}.starts_with(number_mark);
    strings[each.key()] = is_text ? std::string{*text} : json_text(each.value());
  }
  return strings;
}

credentials credentials_of(const session& state, const boost::json::object& params) {
  credentials shown{text_param(params, "apiKey").value_or(state.logon_key), signed_text(params),
                    text_param(params, "signature").value_or("")};
  shown.is_logged_on = shown.key == state.logon_key && shown.signature.empty();
  return shown;
}

} // namespace

std::unique_ptr<session> order_socket::open(client& from, const http_call& call) {
  constexpr std::int64_t dial_weight = 5;
  const api_reply admitted = limits_.spend_weight(from, {from.line->id(), "", call.path}, dial_weight);
  if (admitted.outcome.failed()) {
    respond(from, admitted);
    return nullptr;
  }
  auto made = std::make_unique<session>();
  made->client_name = call.path;
  made->connected_ms = now_ms(host_);
  made->returns_limits = query_object(call.query)["returnRateLimits"] != "false";
  return made;
}

void order_socket::on_message(client& from, std::string_view text) {
  auto request = parse_json(text);
  if (!request || !request->is_object())
    return refuse(from, {-1135, "Invalid JSON Request"});
  boost::json::object& fields = request->get_object();
  const std::string id = json_text(fields["id"]);
  const std::string method = short_text(fields, "method", 64);
  const session& state = session_of(from);
  boost::json::object params = as_strings(fields["params"]);
  const auto* wish = params.if_contains("returnRateLimits");
  const bool with_limits = wish == nullptr ? state.returns_limits : *wish != "false";
  if (has_lost_its_key(from) || ignores_ping(from, method))
    return;
  const endpoint* route = find_method(method);
  if (route == nullptr || ((method == "ping" || method == "time") && !settings_of(host_).socket_has_time))
    return answer(from, id, false, {error_of(-5000)});
  credentials shown = credentials_of(state, params);
  calls_.serve(from,
               {*route, request_params{std::move(params), bad_parameter}, std::move(shown),
                [this, id, with_limits](client& to, const api_reply& reply) { answer(to, id, with_limits, reply); }});
}

/// A logon ends with its key, or with the address's place on its allow-list.
bool order_socket::has_lost_its_key(client& from) {
  std::string& key = session_of(from).logon_key;
  if (key.empty() || (host_.keys.find(key) != nullptr && host_.keys.allows(key, from.address)))
    return false;
  key.clear();
  refuse(from, error_of(-2015));
  return true;
}

bool order_socket::ignores_ping(client& from, std::string_view method) {
  if (method != "session.status" && method != "ping" && method != "time")
    return false;
  if (host_.faults.strike(fault_type::ignore_test, from.line->id(), from.account()))
    return true;
  ++from.ws->beats.answered;
  note(host_, "heartbeat_received", from);
  return false;
}

std::string order_socket::encode_limits(const limit_counts& used) const {
  const settings& options = settings_of(host_);
  std::string list;
  const auto add = [&list](std::string_view type, std::string_view unit, int units, std::int64_t most,
                           std::int64_t count) {
    add_row(list, fmt::format(R"({{"rateLimitType":"{}","interval":"{}","intervalNum":{},"limit":{},"count":{}}})",
                              type, unit, units, most, count));
  };
  add("REQUEST_WEIGHT", "MINUTE", 1, options.weight_per_minute, used.weight);
  if (used.orders_minute > 0) {
    add("ORDERS", "SECOND", 10, options.orders_per_10s, used.orders_10s);
    add("ORDERS", "MINUTE", 1, options.orders_per_minute, used.orders_minute);
  }
  return R"(,"rateLimits":[)" + list + "]";
}

void order_socket::answer(client& to, const std::string& id, bool with_limits, const api_reply& reply) {
  const api_status& outcome = reply.outcome;
  const std::int64_t now = now_ms(host_);
  const std::string wait = reply.retry_after_s <= 0 ? ""
                                                    : fmt::format(R"(,"data":{{"serverTime":{},"retryAfter":{}}})", now,
                                                                  now + reply.retry_after_s * 1'000);
  const std::string told =
      outcome.failed() ? fmt::format(R"("error":{{"code":{},"msg":{}{}}})", outcome.code, quote(outcome.message), wait)
                       : R"("result":)" + reply.result;
  deliver(host_, to,
          make_frame(fmt::format(R"({{"id":{},"status":{},{}{}}})", id,
                                 reply.http_status != 0 ? reply.http_status : http_status_of(outcome.code), told,
                                 with_limits ? encode_limits(reply.used) : "")));
}

} // namespace cafnode::sim::binance
