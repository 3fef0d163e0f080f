#include "sim/dialects/okx/socket_api.hpp"

#include "sim/dialects/okx/json_text.hpp"
#include "sim/dialects/okx/private_streams.hpp"

#include <fmt/format.h>

namespace cafnode::sim::okx {

namespace {

constexpr std::size_t channels_per_request_max = 1'000;

/// The method of an order request, which a batch shares with the single one; empty for any other op.
std::string_view order_method_of(std::string_view op) {
  if (op == "order" || op == "batch-orders")
    return "order";
  if (op == "amend-order" || op == "batch-amend-orders")
    return "amend-order";
  return op == "cancel-order" || op == "batch-cancel-orders" ? "cancel-order" : "";
}

subscription read_subscription(params& given) {
  subscription wanted{given.logged("channel"), given.filter()};
  if (!is_private_channel(wanted.channel))
    wanted.filter = {.ids = given.logged("instId")};
  else if (wanted.channel == "account")
    wanted.filter = {};
  return wanted;
}

} // namespace

std::unique_ptr<socket_session> socket_api::open(client& from, const http_call& call) {
  auto made = std::make_unique<session>();
  made->client_name = call.path;
  if (!made->is_private() && !made->is_public() && !made->is_business()) {
    from.line->refuse(404);
    return nullptr;
  }
  if (!access_.admit_dial(from)) {
    note(host_, "upgrade_refused", from, {{"status", 429}, {"peer", from.line->peer()}});
    from.line->refuse(429);
    return nullptr;
  }
  made->id = fmt::format("{:08x}", 0xa4d30000U + from.line->id());
  made->last_sent = host_.now().steady;
  return made;
}

void socket_api::on_message(client& from, std::string_view text) {
  if (text == "ping")
    return ping(from);
  auto fields = json_object(text);
  params request{fields ? std::move(*fields) : boost::json::object{}};
  const request_head head{request.logged("op"), request.identifier("id", 32)};
  if (head.op.empty())
    return refuse(from, head, {60012, "Invalid request"});
  if (request.mistake().failed())
    return refuse(from, head, {60033, "Parameter id error."});
  if (const std::string_view method = order_method_of(head.op); !method.empty())
    return order_request(from, head, request, method);
  if (head.op != "login" && head.op != "subscribe" && head.op != "unsubscribe")
    return refuse(from, head, {60019, "Invalid op: " + head.op});
  if (const api_status over = access_.admit_socket_request(from, head.op); over.failed())
    return refuse(from, head, over);
  head.op == "login" ? log_in(from, head, request) : change_subscriptions(from, head, request);
}

void socket_api::announce_close(client& one, std::chrono::milliseconds span) {
  if (std::exchange(session_of(one).is_ending, true))
    return;
  note(host_, "upgrade_announced", one, {{"ms", span.count()}});
  close_after(one, span, 1001, "service upgrade");
  deliver(host_, one,
          make_frame(object_of({{"event", "notice"},
                                {"code", 64008},
                                {"msg", "The connection will soon be closed for a service upgrade. Please reconnect."},
                                {"connId", session_of(one).id}})));
}

void socket_api::ping(client& from) {
  if (host_.faults.strike(fault_type::ignore_test, from.line->id(), from.account()))
    return;
  ++from.ws->beats.answered;
  note(host_, "heartbeat_received", from);
  deliver(host_, from, make_frame("pong"));
}

void socket_api::log_in(client& from, const request_head& head, const params& request) {
  std::vector<params> keys = read_objects(request.find("args"), 1);
  if (keys.empty())
    return refuse(from, head, {60013, "Invalid args"});
  count_request(host_, from);
  const api_status outcome = access_.log_in(from, keys[0]);
  if (!outcome.failed())
    return answer(from, head, "login", R"("code":"0","msg":"")");
  if (from.account().empty() && settings_of(host_).failed_login_closes)
    close_after(from, std::chrono::seconds{1}, 4001, "Login failed.");
  refuse(from, head, outcome);
}

void socket_api::order_request(client& from, const request_head& head, params& request, std::string_view method) {
  if (!session_of(from).is_private())
    return refuse(from, head, {60028, "The current operation is not supported by this URL."});
  if (from.account().empty())
    return refuse(from, head, {60011, "Please log in"});
  order_call call{
      {from.line->id(), from.ws->account, std::string{method}, true, false},
      read_objects(request.find("args"), head.op == method ? 1 : order_call::batch_max),
      request.integer("expTime"),
      [this, head](client& to, const order_answer& outcome) {
        deliver(host_, to, make_frame(object_of({{"id", head.id}, {"op", head.op}}, "", outcome.members(host_))));
      }};
  if (call.orders.empty() || head.id.empty() || request.mistake().failed())
    return call.answer(from, {{60013, "Invalid args"}, "", host_.now().wall.time_since_epoch().count()});
  orders_.serve(std::move(call));
}

api_status socket_api::check(const session& state, const subscription& wanted) const {
  const bool is_private = is_private_channel(wanted.channel);
  const auto& all = exchange_.instruments();
  const instrument_filter named{"", wanted.filter.family, wanted.filter.ids};
  const bool is_known =
      is_private
          ? (wanted.channel == "account" || !wanted.filter.type.empty()) && named.ids.find(',') == std::string::npos &&
                std::any_of(all.begin(), all.end(), [&named](const instrument_row& each) { return named.takes(each); })
          : market_.knows(wanted);
  if (!is_known || (wanted.channel == "positions" && wanted.filter.type == "SPOT"))
    return {60018,
            fmt::format("Wrong URL or channel:{},instId:{:.64} doesn't exist.", wanted.channel, wanted.filter.ids)};
  const bool is_business = wanted.channel == "orders-algo" || wanted.channel.starts_with("candle");
  if (is_business ? !state.is_business() : is_private ? !state.is_private() : !state.is_public())
    return {60008,
            fmt::format("The current WebSocket endpoint does not support subscribing to {} channels.", wanted.channel)};
  return is_private && state.account.empty() ? api_status{60011, "Please log in"} : api_status{};
}

/// Each argument has an answer of its own.
void socket_api::change_subscriptions(client& from, const request_head& head, const params& request) {
  std::vector<params> arguments = read_objects(request.find("args"), channels_per_request_max);
  if (arguments.empty())
    return refuse(from, head, {60013, "Invalid args"});
  for (params& given : arguments) {
    const subscription wanted = read_subscription(given);
    if (const api_status why = check(session_of(from), wanted); why.failed()) {
      refuse(from, head, why);
      continue;
    }
    answer(from, head, head.op, R"("arg":{)" + wanted.members() + "}");
    if (!from.line->is_open())
      return;
    note(host_, head.op + "d", from, {{"channels", boost::json::array(1, boost::json::value(wanted.name()))}});
    if (head.op == "subscribe") {
      subscribe(from, wanted);
      continue;
    }
    session_of(from).subscriptions.erase(wanted.name());
    market_.unsubscribe(from, wanted.name());
  }
}

/// One socket too many is told so after the acknowledgement, and hears nothing.
void socket_api::subscribe(client& from, const subscription& wanted) {
  session& state = session_of(from);
  if (!is_private_channel(wanted.channel)) {
    state.subscriptions.emplace(wanted.name(), wanted);
    return market_.subscribe(from, wanted);
  }
  const auto hears = [&from, &wanted](const auto& each) {
    const client& other = each.second;
    return &other != &from && other.account() == from.account() && other.line->is_open() &&
           session_of(other).hears(wanted.channel);
  };
  const std::int64_t others = std::count_if(host_.clients.begin(), host_.clients.end(), hears);
  const bool is_over = others >= settings_of(host_).channel_connections_max && !state.hears(wanted.channel);
  answer(from, {"subscribe", ""}, is_over ? "channel-conn-count-error" : "channel-conn-count",
         members_of({{"channel", wanted.channel}, {"connCount", others + (is_over ? 0 : 1)}}));
  if (is_over)
    return;
  state.subscriptions.emplace(wanted.name(), wanted);
  send_snapshot(host_, exchange_, from, wanted);
}

void socket_api::answer(client& to, const request_head& head, std::string_view event, std::string_view members) {
  const std::string id = head.id.empty() ? "" : members_of({{"id", head.id}}) + ",";
  const frame_text frame =
      make_frame(fmt::format(R"({{{}"event":"{}",{},"connId":"{}"}})", id, event, members, session_of(to).id));
  deliver_reply(host_, {to.line->id(), std::string{to.account()}, head.op, false, false},
                [this, frame](client& still) { deliver(host_, still, frame); });
}

void socket_api::refuse(client& to, const request_head& head, const api_status& why) {
  answer(to, head, "error", members_of({{"code", why.code}, {"msg", why.message}}));
}

/// `reason` is a literal.
void socket_api::close_after(const client& one, std::chrono::milliseconds span, int code, std::string_view reason) {
  host_.after(span, [this, id = one.line->id(), code, reason] {
    if (const client* still = host_.find(id); still != nullptr && still->line->is_open())
      still->line->close(code, reason);
  });
}

} // namespace cafnode::sim::okx
