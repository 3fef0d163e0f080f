#include "control/strategies/rule_requests.hpp"
#include "gateway/rpc/credentials.hpp"
#include "gateway/shadow/shadow_call.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::gateway {

// Logins, heartbeats and cancel-on-disconnect.

namespace {

constexpr std::int64_t access_token_s = 900;
constexpr std::int64_t refresh_token_s = 86'400;
constexpr std::size_t field_bytes_max = 256;
constexpr std::int64_t ms_of_second = 1000;

login_result check_grant(shadow_call& call, const risk::rule_book& rules) {
  const auto field = [&call](std::string_view name) { return call.in.any_text(name, field_bytes_max).value_or(""); };
  const auto grant = field("grant_type");
  const auto now_ms = call.context.loop.unix_ms();
  if (grant == "client_credentials")
    return check_secret(rules, field("client_id"), field("client_secret"));
  if (grant == "client_signature")
    return check_signature(
        rules, {field("client_id"), field("timestamp"), field("nonce"), field("data"), field("signature")}, now_ms);
  if (grant != "refresh_token")
    call.in.fail("grant_type", "is not one of client_credentials, client_signature, refresh_token");
  return check_token(rules, field("refresh_token"), "refresh", now_ms);
}

/// "session:NAME" of a scope; empty: it names none.
std::string session_in(std::string_view scope) {
  constexpr std::size_t name_max = 48;
  const auto at = scope.find("session:");
  return at == std::string_view::npos ? std::string{}
                                      : control::shown(scope.substr(at, std::min(scope.find(' ', at) - at, name_max)));
}

void authenticate(shadow_call& call) {
  const auto rules = call.context.rules();
  const auto checked = check_grant(call, *rules);
  const auto scope = call.in.any_text("scope", field_bytes_max).value_or("");
  const auto session = session_in(scope);
  const auto echo = call.in.any_text("state", field_bytes_max);
  if (call.is_faulty())
    return;
  if (!checked) {
    call.respond(base::failure{refuse_login(call.context, deribit_code::invalid_credentials, checked.fault())});
    return call.socket ? call.socket->count_fault() : void();
  }
  const auto& key = *checked.value();
  if (key.is_exclusive)
    return call.fail(deribit_code::forbidden, needs_native_api);
  if (call.socket && call.socket->key() && call.socket->key()->name != key.name)
    return call.fail(deribit_code::forbidden, "this socket is logged in with another key");
  if (call.socket && !call.socket->key() && !session.empty())
    call.state->scope = session;
  if (call.socket)
    call.socket->log_in(key);
  touch_key(call.context, key);
  const auto now_ms = call.context.loop.unix_ms();
  json_writer out;
  out.open_object().field("access_token", make_token(key, "access", now_ms + access_token_s * ms_of_second));
  out.field("refresh_token", make_token(key, "refresh", now_ms + refresh_token_s * ms_of_second))
      .field("expires_in", access_token_s);
  out.field("scope", fmt::format("{} account:read trade:{}",
                                 call.state        ? call.state->scope
                                 : session.empty() ? "connection"
                                                   : session,
                                 key.may_trade ? "read_write" : "read"));
  if (echo)
    out.field("state", *echo);
  call.respond(
      std::move(out.field("token_type", "bearer").key("enabled_features").open_array().close_array().close_object())
          .take());
}

void tell_version(shadow_call& call) {
  if (call.state)
    call.state->awaits_test = false;
  call.respond(std::string{R"({"version":"1.2.26"})"});
}

void tell_time(shadow_call& call) {
  call.respond(std::to_string(call.context.loop.unix_ms()));
}

void set_heartbeat(shadow_call& call) {
  constexpr std::int64_t interval_min_s = 10;
  if (call.method == "public/set_heartbeat")
    call.in.require({"interval"});
  const std::chrono::seconds interval{call.in.whole("interval", interval_min_s, refresh_token_s).value_or(0)};
  if (call.is_faulty())
    return;
  call.state->heartbeat = call.method == "public/set_heartbeat" ? interval : std::chrono::seconds{0};
  call.state->heartbeat_due = call.context.loop.now() + interval;
  call.state->awaits_test = false;
  call.respond(std::string{R"("ok")"});
}

/// The socket's orders stay, and from now on last as long as the key is used.
void keep_orders(shadow_call& call) {
  if (!std::exchange(call.state->cancels_on_disconnect, false))
    return;
  const auto& key = *call.key;
  auto& context = call.context;
  const auto session = call.state->socket_session();
  context.inputs.strategies->hold({key.name, session, key.lease_ms != 0 ? key.lease_ms : control::lease_max_ms},
                                  risk::node_loss_grace, [](const auto&) {});
  const auto [first, end] = context.kept_sessions.equal_range(key.name);
  if (std::none_of(first, end, [&session](const auto& each) { return each.second == session; }))
    context.kept_sessions.emplace(key.name, session);
}

bool is_for_account(shadow_call& call) {
  const bool is_account = call.in.word<bool>("scope", {{"connection", false}, {"account", true}}).value_or(false);
  if (call.is_faulty())
    return true;
  if (is_account)
    call.fail(deribit_code::not_implemented,
              "the key's lease does this for all its orders: see `cafctl key create --lease`");
  return is_account;
}

void enable_cancel_on_disconnect(shadow_call& call) {
  if (is_for_account(call))
    return;
  call.state->cancels_on_disconnect = true;
  // Anew, as a logout may have left the session with a longer timeout.
  auto& context = call.context;
  std::erase_if(context.kept_sessions, [&call](const auto& each) {
    return each.first == call.key->name && each.second == call.state->socket_session();
  });
  context.inputs.strategies->hold({call.key->name, call.state->socket_session(), risk::node_loss_grace.count()},
                                  risk::node_loss_grace,
                                  [dispatch = context.loop.dispatch, respond = call.respond](const auto& held) {
                                    dispatch([respond, why = held ? std::string{} : held.fault().text] {
                                      why.empty() ? respond(std::string{R"("ok")"})
                                                  : respond(base::failure{deribit_error(deribit_code::retry, why)});
                                    });
                                  });
}

void disable_cancel_on_disconnect(shadow_call& call) {
  if (is_for_account(call))
    return;
  keep_orders(call);
  call.respond(std::string{R"("ok")"});
}

void get_cancel_on_disconnect(shadow_call& call) {
  if (!is_for_account(call))
    call.respond(
        fmt::format(R"({{"scope":"connection","enabled":{}}})", call.state && call.state->cancels_on_disconnect));
}

void log_out(shadow_call& call) {
  keep_orders(call);
  call.socket->close(close_code::normal, "logged out");
}

constexpr std::array shadow_sessions{
    shadow_method{"public/auth", method_access::anybody, authenticate, 10},
    shadow_method{"public/test", method_access::anybody, tell_version},
    shadow_method{"public/hello", method_access::anybody, tell_version, 1, true},
    shadow_method{"public/get_time", method_access::anybody, tell_time},
    shadow_method{"public/set_heartbeat", method_access::anybody, set_heartbeat, 1, true},
    shadow_method{"public/disable_heartbeat", method_access::anybody, set_heartbeat, 1, true},
    shadow_method{"private/enable_cancel_on_disconnect", method_access::cancel, enable_cancel_on_disconnect, 1'000,
                  true},
    shadow_method{"private/disable_cancel_on_disconnect", method_access::cancel, disable_cancel_on_disconnect, 1'000,
                  true},
    shadow_method{"private/get_cancel_on_disconnect", method_access::key, get_cancel_on_disconnect},
    shadow_method{"private/logout", method_access::key, log_out, 1, true},
};

} // namespace

std::span<const shadow_method> shadow_session_methods() {
  return shadow_sessions;
}

} // namespace cafnode::gateway
