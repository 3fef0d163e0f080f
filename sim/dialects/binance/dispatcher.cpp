#include "sim/dialects/binance/dispatcher.hpp"

#include "sim/dialects/binance/errors.hpp"

namespace cafnode::sim::binance {

namespace {

std::string_view audit_op(std::string_view method) {
  if (method.ends_with(".place") || method == "order.modify")
    return method.ends_with(".place") ? "place" : "edit";
  return method.ends_with(".cancel-all") ? "cancel_all" : "cancel";
}

/// The socket's own calls, which the faults of requests spare.
bool is_about_session(const request_tag& tag) {
  return tag.method.starts_with("session.") || tag.method == "ping" || tag.method == "time";
}

} // namespace

void dispatcher::serve(client& from, api_call call) {
  const bool over_http = !from.ws;
  request_tag tag{from.line->id(),
                  std::string{from.account()},
                  std::string{call.route.name(over_http)},
                  call.route.read == nullptr,
                  over_http,
                  call.route.path == "/fapi/v1/exchangeInfo"};
  const api_reply admitted = admit(from, call, tag);
  if (admitted.outcome.failed())
    return call.answer(from, admitted);
  const reply_sender answer = [send = std::move(call.answer), used = admitted.used](client& to, api_reply reply) {
    reply.used = used;
    send(to, reply);
  };
  if (tag.is_order) {
    const std::int64_t deadline_ms = request_window::read(call.given).deadline_ms;
    return orders_.serve({tag, std::move(call.given), deadline_ms, answer});
  }
  query_reader reader = [this, tag, answer, read = call.route.read, given = std::move(call.given),
                         key = call.shown.key](std::chrono::milliseconds lag) mutable {
    query asked{host_, exchange_, users_, countdowns_, given, tag, key, lag};
    std::string result = read(asked);
    return [answer, reply = api_reply{given.mistake(), std::move(result)}](client& to) { answer(to, reply); };
  };
  if (is_about_session(tag))
    deliver_reply(host_, tag, reader({}));
  else
    serve_query(host_, tag, std::move(reader));
}

api_reply dispatcher::admit(client& from, api_call& call, request_tag& tag) {
  api_reply reply = limits_.spend_weight(from, tag, call.route.weight_of(call.given));
  if (reply.outcome.failed())
    return reply;
  const limit_counts of_address = reply.used;
  const auto account = identify(host_, from, call.shown, call.route.needed);
  if (!account)
    return {.outcome = account.fault(), .used = reply.used};
  if (!account.value().empty())
    tag.account = account.value();
  if (call.route.needed == security::signature)
    reply.outcome = check_window(call, tag);
  if (!reply.outcome.failed() && !is_about_session(tag))
    reply = refusal_by_fault(from, tag);
  if (!reply.outcome.failed() && (tag.method.ends_with(".place") || tag.method == "order.modify"))
    reply = limits_.count_order(tag);
  reply.used.weight = of_address.weight;
  reply.used.counted_ms = of_address.counted_ms;
  return reply;
}

api_status dispatcher::check_window(api_call& call, const request_tag& tag) {
  const request_window window = request_window::read(call.given);
  if (call.given.mistake().failed())
    return call.given.mistake();
  api_status outcome = window.check(now_ms(host_));
  if (!tag.is_order)
    return outcome;
  const bool is_algo = tag.method.starts_with("algo");
  const std::string label = call.given.logged(is_algo                       ? "clientAlgoId"
                                              : tag.method == "order.place" ? "newClientOrderId"
                                                                            : "origClientOrderId");
  const auto names = tag.method == "order.cancel-batch"
                         ? read_order_names(call.given, exchange_)
                         : std::vector<order_name>{{nullptr, call.given.logged(is_algo ? "algoId" : "orderId"), label}};
  for (const order_name& each : names)
    note_order_request(host_, tag,
                       {audit_op(tag.method), call.given.logged("symbol"), each.label, each.id, window.deadline_ms});
  if (outcome.failed())
    note_expired(host_, tag, label);
  return outcome;
}

api_reply dispatcher::refusal_by_fault(const client& from, const request_tag& tag) {
  if (const auto fault = host_.faults.strike(fault_type::rate_limit, tag.connection, tag.account)) {
    const std::chrono::seconds span{std::clamp<std::int64_t>(fault->number("retry_after_s", 1), 1, 1'000'000)};
    if (!tag.is_order || fault->number("code", 0) == -1003)
      return limits_.warn(from, tag, span);
    note_too_many(host_, tag);
    return {error_of(-1015)};
  }
  if (host_.faults.look(fault_type::maintenance, tag.connection, tag.account) != nullptr)
    return {error_of(-1001)};
  if (tag.is_order && host_.faults.look(fault_type::settlement, tag.connection, tag.account) != nullptr)
    return {error_of(-4108)};
  if (const auto fault = strike_request(host_, fault_type::reject_next, tag))
    return {error_of(*fault, -1008)};
  return {};
}

} // namespace cafnode::sim::binance
