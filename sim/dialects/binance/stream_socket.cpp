#include "sim/dialects/binance/stream_socket.hpp"

#include "runtime/base/json_text.hpp"
#include "sim/dialects/binance/errors.hpp"
#include "sim/host/json_params.hpp"

#include <boost/json/serialize.hpp>
#include <boost/json/value_from.hpp>
#include <fmt/format.h>

namespace cafnode::sim::binance {

namespace {

bool take_prefix(std::string_view& text, std::string_view prefix) {
  const bool has_it = text.starts_with(prefix);
  text.remove_prefix(has_it ? prefix.size() : 0);
  return has_it;
}

bool is_stream_name(std::string_view name) {
  return !name.empty() && name.size() <= 128 && base::is_utf8(name);
}

void add_names(session& to, std::string_view list) {
  while (!list.empty() && to.streams.size() < stream_socket::streams_max) {
    const std::string_view name = list.substr(0, list.find('/'));
    list.remove_prefix(std::min(name.size() + 1, list.size()));
    if (is_stream_name(name) && !to.hears(name))
      to.streams.emplace_back(name);
  }
}

base::failure<api_status> invalid_request(std::string_view why) {
  return {{2, fmt::format("Invalid request: {}", why)}};
}

} // namespace

std::unique_ptr<session> stream_socket::open(client& from, const http_call& call) {
  auto made = std::make_unique<session>();
  std::string_view path = call.path;
  made->kind = take_prefix(path, "/private")  ? socket_kind::user
               : take_prefix(path, "/market") ? socket_kind::market
                                              : socket_kind::books;
  if (made->kind == socket_kind::books)
    take_prefix(path, "/public");
  made->is_combined = take_prefix(path, "/stream");
  if (!(made->is_combined || take_prefix(path, "/ws")) || !(path.empty() || path.starts_with('/'))) {
    from.line->refuse(404);
    return nullptr;
  }
  made->client_name = call.path.substr(0, call.path.size() - path.size());
  request_params given{query_object(call.query), bad_parameter};
  made->events = given.text("events");
  if (made->events.empty() && !given.text("listenKey").empty() && settings_of(host_).needs_events)
    made->events = "none";
  for (const std::string_view list : {path, given.text("streams"), given.text("listenKey")})
    add_names(*made, list);
  const auto is_unknown = [this](const std::string& key) { return users_.owner_of(key).empty(); };
  if (made->kind == socket_kind::user && settings_of(host_).refuses_unknown_listen_key &&
      std::ranges::any_of(made->streams, is_unknown)) {
    from.line->refuse(400);
    return nullptr;
  }
  if (!made->streams.empty()) // the session stands once the host has carried out the upgrade
    host_.after({}, [this, id = from.line->id()] {
      if (client* opened = host_.find(id); opened != nullptr && opened->ws && opened->line->is_open())
        attach(*opened, session_of(*opened).streams);
    });
  return made;
}

void stream_socket::attach(client& to, const std::vector<std::string>& names) {
  session& state = session_of(to);
  for (const std::string& name : names) {
    market_.subscribe(to, name);
    if (state.kind != socket_kind::user || !state.account.empty())
      continue;
    state.account = users_.owner_of(name);
    note(host_, "authenticated", to, {{"ok", !state.account.empty()}});
  }
  note(host_, "subscribed", to, {{"channels", boost::json::value_from(shown_streams(names))}});
}

void stream_socket::on_message(client& from, std::string_view text) {
  const settings& options = settings_of(host_);
  const std::uint64_t line = from.line->id();
  if (!messages_
           .take(std::to_string(line), options.credits ? options.stream_messages_per_second : 0, host_.now().steady)
           .granted) {
    note(host_, "too_many_requests", from, {{"method", "stream"}});
    return from.line->close(1008, "Too many requests");
  }
  auto request = json_object(text);
  if (!request)
    return deliver(host_, from, make_frame(R"({"error":{"code":3,"msg":"Invalid JSON: expected value"}})"));
  const std::string method = short_text(*request, "method", 64);
  if (method == "LIST_SUBSCRIPTIONS" || method == "GET_PROPERTY") {
    if (host_.faults.strike(fault_type::ignore_test, line, from.account()))
      return;
    ++from.ws->beats.answered;
    note(host_, "heartbeat_received", from);
  }
  const boost::json::value id = (*request)["id"];
  const boost::json::array* params = (*request)["params"].if_array();
  const outcome served = id.is_int64() || id.is_string()
                             ? serve(from, method, params != nullptr ? *params : boost::json::array{})
                             : outcome{invalid_request("request ID must be an unsigned integer")};
  const std::string told =
      served ? R"("result":)" + served.value()
             : fmt::format(R"("error":{{"code":{},"msg":"{}"}})", served.fault().code, served.fault().message);
  deliver_reply(host_, {line, std::string{from.account()}, method, false, false},
                [this, frame = make_frame(fmt::format(R"({{{},"id":{}}})", told, boost::json::serialize(id)))](
                    client& to) { deliver(host_, to, frame); });
}

stream_socket::outcome stream_socket::serve(client& from, std::string_view method, const boost::json::array& params) {
  if (method == "SUBSCRIBE" || method == "UNSUBSCRIBE")
    return change_streams(from, method == "SUBSCRIBE", params);
  if (method == "SET_PROPERTY" || method == "GET_PROPERTY")
    return use_property(from, method == "SET_PROPERTY", params);
  if (method == "LIST_SUBSCRIPTIONS")
    return boost::json::serialize(boost::json::value_from(session_of(from).streams));
  return invalid_request("unknown variant of `method`");
}

stream_socket::outcome stream_socket::change_streams(client& from, bool subscribes, const boost::json::array& params) {
  session& state = session_of(from);
  if (params.size() + (subscribes ? state.streams.size() : 0) > streams_max)
    return invalid_request("too many parameters");
  std::vector<std::string> names;
  for (const auto& each : params) {
    if (!each.is_string() || !is_stream_name(each.get_string()))
      return invalid_request("stream name must be a string");
    names.emplace_back(each.get_string());
  }
  for (const std::string& name : names) {
    std::erase(state.streams, name);
    if (subscribes)
      state.streams.push_back(name);
    else
      market_.unsubscribe(from, name);
  }
  if (subscribes)
    attach(from, names);
  else
    note(host_, "unsubscribed", from, {{"channels", boost::json::value_from(shown_streams(names))}});
  return std::string{"null"};
}

stream_socket::outcome stream_socket::use_property(client& from, bool sets, const boost::json::array& params) {
  session& state = session_of(from);
  if (params.empty() || params[0] != "combined")
    return base::failure{api_status{0, "Unknown property"}};
  if (!sets)
    return std::string{state.is_combined ? "true" : "false"};
  if (params.size() != 2 || !params[1].is_bool())
    return base::failure{api_status{1, "Invalid value type: expected Boolean"}};
  state.is_combined = params[1].get_bool();
  for (const std::string& name : state.streams) {
    market_.unsubscribe(from, name);
    market_.subscribe(from, name);
  }
  return std::string{"null"};
}

void stream_socket::on_closed(const client& gone) {
  for (const std::string& name : session_of(gone).streams)
    market_.unsubscribe(gone, name);
}

std::vector<std::string> shown_streams(std::vector<std::string> names) {
  for (std::string& each : names)
    if (each.size() == 64 && each.find('@') == std::string::npos)
      each = "user";
  return names;
}

} // namespace cafnode::sim::binance
