#include "gateway/rpc/request.hpp"

#include <algorithm>
#include <array>

namespace cafnode::gateway {

namespace {

/// Without its parameters, a request such as `order.cancel_all` would do more than was meant.
bool is_mistyped_params(const json& member) {
  return member.is(json::kind::object) &&
         std::ranges::any_of(std::array{"par", "Par", "PAR", "pram", "arg"},
                             [&member](const char* start) { return member.name.starts_with(start); });
}

/// Of all methods, only `order.cancel_all` does the most with no parameter. A member such as a trace ID does not stand
/// in its way.
bool may_be_filter(const json& member) {
  constexpr std::array<std::string_view, 6> starts{"instrument", "side", "pool", "protective", "par", "symbol"};
  return !member.items.empty() ||
         (!member.is(json::kind::null) &&
          std::ranges::any_of(starts, [&member](std::string_view start) { return member.name.starts_with(start); }));
}

} // namespace

rpc_request read_request(json message) {
  rpc_request request;
  if (!message.is(json::kind::object)) {
    request.fault = "a request is a JSON object";
    return request;
  }
  const auto& id = message["id"];
  const bool has_id = id.is(json::kind::number) || id.is(json::kind::string);
  if (has_id && id.text.size() <= request_id_bytes_max)
    request.id = id.written();
  else if (!id.is(json::kind::null))
    request.fault = "id is not a number or a short string";
  if (!message["method"].is(json::kind::string))
    request.fault = "method is missing, or is not a string";
  request.method = message["method"].text;
  if (const auto params = std::ranges::find(message.items, "params", &json::name); params != message.items.end())
    request.params = std::move(*params);
  else if (std::ranges::any_of(message.items, is_mistyped_params) ||
           (request.method == "order.cancel_all" && std::ranges::any_of(message.items, may_be_filter)))
    request.fault = "the parameters go in a member with the name params";
  const bool has_none =
      request.params.is(json::kind::null) || (request.params.is(json::kind::array) && request.params.items.empty());
  if (has_none)
    request.params = {json::kind::object};
  else if (!request.params.is(json::kind::object))
    request.fault = "params is not an object: parameters go by name";
  return request;
}

std::string response_text(std::string_view id, const rpc_reply& reply, std::string_view more) {
  constexpr std::size_t envelope_bytes = 48;
  std::string text;
  text.reserve(envelope_bytes + id.size() + more.size() + (reply ? reply.value().size() : 0));
  using namespace std::string_view_literals;
  text.append(id.empty() ? R"({"jsonrpc":"2.0")"sv : R"({"jsonrpc":"2.0","id":)"sv).append(id);
  if (reply) {
    text.append(R"(,"result":)"sv).append(reply.value());
  } else {
    json_writer error;
    error.open_object().field("code", reply.fault().code).field("message", reply.fault().message);
    if (!reply.fault().data.empty())
      error.key("data").raw(reply.fault().data);
    text.append(R"(,"error":)").append(std::move(error.close_object()).take());
  }
  text.append(more).push_back('}');
  return text;
}

json_writer begin_notification(std::string_view method) {
  constexpr std::size_t usual_bytes = 1000;
  json_writer out;
  out.reserve(usual_bytes);
  out.open_object().field("jsonrpc", "2.0").field("method", method).key("params");
  return out;
}

} // namespace cafnode::gateway
