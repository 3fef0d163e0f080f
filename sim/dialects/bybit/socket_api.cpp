#include "sim/dialects/bybit/socket_api.hpp"

#include "sim/dialects/bybit/private_streams.hpp"

#include <boost/json/value_from.hpp>
#include <fmt/format.h>

namespace cafnode::sim::bybit {

namespace {

/// `30s` to `600s`, or `1m` to `10m`.
std::optional<std::chrono::seconds> read_active_time(std::string_view text) {
  const std::int64_t unit = text.ends_with('m') ? 60 : text.ends_with('s') ? 1 : 0;
  const std::int64_t seconds = unit * read_integer(text.substr(0, text.size() - 1)).value_or(0);
  return seconds >= 30 && seconds <= 600 ? std::optional{std::chrono::seconds{seconds}} : std::nullopt;
}

/// `"name":"id",`, or nothing without an id.
std::string id_member(std::string_view name, const std::string& id) {
  return id.empty() ? "" : fmt::format(R"("{}":{},)", name, quote(id));
}

/// Empty unless `args` is a list of strings.
std::vector<std::string> read_topics(const params& request) {
  std::vector<std::string> names;
  const auto* given = request.find("args");
  if (given == nullptr || !given->is_array())
    return {};
  for (const auto& each : given->get_array()) {
    if (!each.is_string())
      return {};
    names.emplace_back(each.get_string());
  }
  return names;
}

} // namespace

std::unique_ptr<socket_session> socket_api::open(client& from, const http_call& call) {
  constexpr std::string_view market_root = "/v5/public/";
  const std::string_view path = call.path;
  const auto group = path.starts_with(market_root) ? category_named(path.substr(market_root.size())) : std::nullopt;
  params given = params::from_query(call.query);
  const std::string_view active_time = given.text("max_active_time");
  const auto idle_max = read_active_time(active_time);
  const bool is_known = group || (path == "/v5/trade" && settings_of(host_).has_trade_socket) || path == "/v5/private";
  if (!is_known || (!active_time.empty() && !idle_max)) {
    from.line->refuse(is_known ? 400 : 404);
    return nullptr;
  }
  auto made = std::make_unique<session>();
  made->kind = group ? socket_kind::market : path == "/v5/trade" ? socket_kind::trade : socket_kind::account;
  made->group = group.value_or(category::linear);
  made->client_name = path;
  made->id = fmt::format("{:020x}-{}", host_.seed, from.line->id());
  made->idle_max = idle_max ? *idle_max : std::chrono::milliseconds{settings_of(host_).idle_cut_ms};
  made->last_active = host_.now().steady;
  return made;
}

void socket_api::on_message(client& from, std::string_view text) {
  const session& state = session_of(from);
  auto request = params::from_json(text);
  if (!request)
    return refuse(from, "the request is no JSON object");
  const bool is_trade = state.kind == socket_kind::trade;
  const auto* id = request->find(is_trade ? "reqId" : "req_id");
  const request_head head{std::string{request->text("op")},
                          id != nullptr && id->is_int64() ? std::to_string(id->get_int64())
                                                          : std::string{request->text(is_trade ? "reqId" : "req_id")}};
  if (request->mistake().failed())
    return answer(from, head, request->mistake());
  if (head.op == "ping")
    return ping(from, head);
  if (head.op == "auth" && state.kind != socket_kind::market)
    return log_in(from, head, *request);
  if (is_trade && (head.op == "order.create" || head.op == "order.amend" || head.op == "order.cancel" ||
                   head.op == "order.cancel-batch"))
    return trade_request(from, head, *request);
  if (!is_trade && (head.op == "subscribe" || head.op == "unsubscribe"))
    return change_topics(from, head, *request);
  answer(from, head, {10404, "op type is not found"});
}

void socket_api::refuse(client& from, std::string_view why) {
  answer(from, {}, {10001, fmt::format("Params Error: {}", why)});
}

void socket_api::ping(client& from, const request_head& head) {
  session& state = session_of(from);
  if (host_.faults.strike(fault_type::ignore_test, from.line->id(), state.account))
    return;
  state.last_active = host_.now().steady;
  ++state.beats.answered;
  note(host_, "heartbeat_received", from);
  dcp_.on_alive(from);
  const std::int64_t now = now_ms(host_);
  if (state.kind == socket_kind::trade)
    return reply(from, head.op,
                 fmt::format(R"({{{}"retCode":0,"retMsg":"OK","op":"pong","data":["{}"],"connId":"{}"}})",
                             id_member("reqId", head.id), now, state.id));
  if (state.kind == socket_kind::account)
    return reply(
        from, head.op,
        fmt::format(R"({{{}"op":"pong","args":["{}"],"conn_id":"{}"}})", id_member("req_id", head.id), now, state.id));
  const std::string id =
      state.group == category::spot ? id_member("req_id", head.id) : fmt::format(R"("req_id":{},)", quote(head.id));
  reply(from, head.op,
        fmt::format(R"({{"success":true,"ret_msg":"pong","conn_id":"{}",{}"op":"ping"}})", state.id, id));
}

void socket_api::log_in(client& from, const request_head& head, const params& request) {
  const session& state = session_of(from);
  if (!state.account.empty())
    return answer(from, head, state.kind == socket_kind::trade ? status{20001, "Repeat auth"} : status{});
  count_request(host_, from);
  answer(from, head, access_.log_in(from, request));
}

void socket_api::trade_request(client& from, const request_head& head, const params& request) {
  session& state = session_of(from);
  const auto refuse_with = [this, &from, &head](int code, std::string why) {
    answer_order(from, head, {{code, std::move(why)}}, "{}");
  };
  if (state.account.empty())
    return refuse_with(10003, "Request not authorized");
  if (head.id.size() > 36)
    return refuse_with(10001, "Params Error: reqId is longer than 36");
  if (!head.id.empty() && !state.use_request_id(head.id))
    return refuse_with(20006, "reqId is duplicated");
  const auto* header = request.find("header");
  params times{header != nullptr && header->is_object() ? header->get_object() : boost::json::object{}};
  const auto timestamp = times.integer("X-BAPI-TIMESTAMP");
  const std::int64_t window = times.integer("X-BAPI-RECV-WINDOW").value_or(default_window_ms);
  if (!timestamp || times.mistake().failed())
    return refuse_with(10001, "Params Error: X-BAPI-TIMESTAMP or X-BAPI-RECV-WINDOW is missing or no integer");
  const auto* args = request.find("args");
  if (args == nullptr || !args->is_array() || args->get_array().size() != 1 || !args->get_array()[0].is_object())
    return refuse_with(10001, "Params Error: args must hold one object");
  params given{args->get_array()[0].get_object()};
  if (!category_named(given.text("category")))
    return refuse_with(10404, "category is not supported");
  orders_.serve(from, {{from.line->id(), state.account, head.op, true, false},
                       std::move(given),
                       *timestamp,
                       window,
                       [this, head](client& to, const admission& outcome, const std::string& result) {
                         answer_order(to, head, outcome, result);
                       }});
}

status socket_api::check_topics(const session& state, bool subscribes, const std::vector<std::string>& names) const {
  const bool is_market = state.kind == socket_kind::market;
  if (!is_market && state.account.empty())
    return {10003, "Request not authorized"};
  if (names.empty())
    return {10001, "Params Error: args must list topics"};
  if (is_market && state.group == category::spot && names.size() > 10)
    return {10001, "args size >10"};
  for (const std::string& name : names) {
    if (is_market ? !market_.knows(state.group, name) : !is_private_topic(name))
      return {10001, "error:handler not found,topic:" + name};
    if (is_market && subscribes && state.hears(name))
      return {10001, "error:already subscribed,topic:" + name};
    const std::string whole_topic = name.substr(0, name.find('.'));
    if (!is_market && whole_topic != name && std::find(names.begin(), names.end(), whole_topic) != names.end())
      return {10001, "error:all-in-one and categorised topics cannot be mixed,topic:" + name};
  }
  return {};
}

void socket_api::change_topics(client& from, const request_head& head, const params& request) {
  session& state = session_of(from);
  const bool subscribes = head.op == "subscribe";
  const std::vector<std::string> names = read_topics(request);
  const status outcome = check_topics(state, subscribes, names);
  answer(from, head, outcome);
  if (outcome.failed() || !from.line->is_open())
    return;
  note(host_, subscribes ? "subscribed" : "unsubscribed", from, {{"channels", boost::json::value_from(names)}});
  for (const std::string& name : names) {
    if (subscribes == state.hears(name) || !from.line->is_open())
      continue;
    if (subscribes)
      state.topics.push_back(name);
    else
      std::erase(state.topics, name);
    if (state.kind == socket_kind::market)
      subscribes ? market_.subscribe(from, name) : market_.unsubscribe(from, name);
  }
  const bool is_guarded = (state.hears("dcp.future") || state.hears("dcp.spot")) && dcp_.is_enabled(state.account);
  if (std::exchange(state.cancel_on_disconnect, is_guarded) != is_guarded)
    note(host_, "cancel_on_disconnect", from, {{"scope", "account"}, {"enabled", is_guarded}});
  dcp_.on_alive(from);
}

void socket_api::answer(client& to, const request_head& head, const status& outcome) {
  const session& state = session_of(to);
  if (state.kind == socket_kind::trade)
    return reply(to, head.op,
                 fmt::format(R"({{{}"retCode":{},"retMsg":{},"op":{},"connId":"{}"}})", id_member("reqId", head.id),
                             outcome.code, quote(outcome.message), quote(head.op), state.id));
  const bool names_op = state.kind == socket_kind::market && state.group == category::spot;
  reply(to, head.op,
        fmt::format(R"({{"success":{},"ret_msg":{},"conn_id":"{}",{}"op":{}}})", !outcome.failed(),
                    quote(outcome.failed() ? outcome.message
                          : names_op       ? head.op
                                           : ""),
                    state.id, id_member("req_id", head.id), quote(head.op)));
}

void socket_api::answer_order(client& to, const request_head& head, const admission& outcome,
                              const std::string& result) {
  const std::int64_t now = now_ms(host_);
  std::string header;
  for (const auto& [name, value] : limit_headers(outcome.limit, now))
    fmt::format_to(std::back_inserter(header), R"("{}":"{}",)", name, value);
  deliver(host_, to,
          make_frame(fmt::format(
              R"({{{}"retCode":{},"retMsg":{},"op":"{}","data":{},"retExtInfo":{},"header":{{{}"Traceid":"{:032x}",)"
              R"("Timenow":"{}"}},"connId":"{}"}})",
              id_member("reqId", head.id), outcome.outcome.code, quote(outcome.outcome.message), head.op, result,
              outcome.extension, header, host_.chance.next(), now, session_of(to).id)));
}

void socket_api::reply(client& to, const std::string& op, std::string text) {
  deliver_reply(host_, {to.line->id(), std::string{to.account()}, op, false, false},
                [this, frame = make_frame(std::move(text))](client& still) { deliver(host_, still, frame); });
}

} // namespace cafnode::sim::bybit
