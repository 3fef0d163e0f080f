#include "actors/risk/holder_fence.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/strategies/rule_requests.hpp"
#include "gateway/native/exclusive_copy.hpp"
#include "gateway/rpc/credentials.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::gateway {

// Logins, leases, and the status of their pools.

namespace {

using namespace std::chrono_literals;

constexpr int api_version = 2;
constexpr auto usual_lease = 5000ms;
constexpr auto new_key_patience = 500ms; // another node may have made it a moment ago
constexpr auto logout_patience = 2500ms;
constexpr std::size_t copy_name_bytes = 6;

struct login_request {
  signed_text proof;
  native_state wanted;
  bool is_standby = false;
  exclusive_copy copy{};
};

/// A copy of an exclusive key knows its lease by the number of its holder.
std::optional<std::uint64_t> lease_shown(const native_state& state) {
  return state.lease == 0 ? std::nullopt : std::optional{state.copy ? state.holder() : state.lease};
}

using on_held = std::function<void(std::optional<session::order_outcome> failure)>;

/// A copy that has held its exclusive key gets no new lease. That it has lost the key is no failure.
void hold_lease(const std::shared_ptr<client_socket>& socket, const std::shared_ptr<native_state>& state,
                on_held done) {
  if (state->copy && socket->is_open())
    open_copy(*socket, *state);
  if (state->copy && follow_key(*socket, *state) == copy_standing::ended)
    return done({});
  const auto take_lease = [socket, state, done = std::move(done)](const auto& lease) {
    const bool has_lost_key = !lease && state->holder() != 0 && lease.fault().reason == refusal_reason::not_permitted;
    if (!lease && !has_lost_key)
      return done(lease.fault());
    state->has_had_lease = true;
    socket->set_standby(false);
    if (state->copy)
      follow_key(*socket, *state);
    else
      state->lease = lease.value();
    done({});
  };
  socket->context().orders.with_lease(socket->key()->name, state->session, state->lease_timeout, take_lease,
                                      state->holder() == 0);
}

rpc_reply login_result_of(gateway_context& context, const risk::strategy_key& key, const native_state& state,
                          bool is_ready) {
  json_writer out;
  out.open_object().field("key", key.name).field("node", context.inputs.node).field("version", context.inputs.version);
  out.field("may_trade", key.may_trade)
      .field("ready", is_ready)
      .field("session", state.session.substr(0, state.session.rfind(risk::copy_sign)))
      .field("lease_ms", state.lease_timeout.count());
  if (state.copy)
    out.field("copy", state.copy->name);
  out.field("lease", lease_shown(state)).key("pools").open_array();
  for (const auto& each : context.names.pools_of(key)) {
    out.open_object().field("name", each.name).field("exchange", each.exchange->name);
    if (const auto home = context.names.home_of(each.name); !home.empty())
      out.field("home", home);
    out.close_object();
  }
  context.peers.describe(out.close_array());
  out.field("early", state.is_early).field("api_version", api_version);
  return finished(out);
}

void refuse_login(client_socket& socket, const rpc_responder& respond, const login_fault& fault) {
  auto& context = socket.context();
  if (context.inputs.strategies->is_current() || context.rules()->keys().contains(fault.key)) {
    context.report(fault);
    respond(base::failure{native_error(native_code::not_logged_in, "wrong_credentials", fault.why)});
  } else {
    respond(base::failure{native_refusal(
        refusal_reason::not_master, "this node does not know that key, and is not in touch with the cluster's log")});
  }
  socket.count_fault();
}

void complete_login(const std::shared_ptr<client_socket>& socket, const std::shared_ptr<native_state>& state,
                    login_request asked, const rpc_responder& respond) {
  auto& context = socket->context();
  const auto rules = context.rules();
  const auto checked = check_signature(*rules, asked.proof, context.loop.unix_ms());
  if (!checked)
    return refuse_login(*socket, respond, checked.fault());
  if (!socket->is_anonymous())
    return respond(base::failure{native_refusal(refusal_reason::bad_request, "this socket is logged in already")});
  const auto& key = *checked.value();
  const std::chrono::milliseconds longest{key.lease_ms};
  auto& timeout = asked.wanted.lease_timeout;
  if (longest != 0ms && timeout > longest)
    return respond(
        base::failure{native_error(rpc_code::invalid_params, "bad_request",
                                   fmt::format("lease_ms is above the {} that the key allows", key.lease_ms))});
  asked.wanted.is_early &= key.may_trade;
  if (!key.may_trade)
    timeout = 0ms;
  else if (timeout == 0ms && (longest != 0ms || asked.wanted.ends_with_socket))
    timeout = longest == 0ms ? usual_lease : std::min(usual_lease, longest);
  socket->log_in(key);
  socket->set_standby(asked.is_standby);
  *state = std::move(asked.wanted);
  state->gateways_told = context.peers.version();
  if (key.is_exclusive) {
    auto& copy = state->copy.emplace(std::move(asked.copy));
    copy.name = copy.name.empty() ? context.loop.random_hex(copy_name_bytes) : copy.name;
    state->session += risk::copy_sign + copy.name;
  }
  const bool is_current = context.inputs.strategies->is_current();
  if (state->lease_timeout == 0ms || !is_current || asked.is_standby)
    return respond(login_result_of(context, key, *state, is_current));
  // Without a lease it may still cancel.
  hold_lease(socket, state, [socket, state, respond](const auto& failure) {
    if (failure && failure->reason == refusal_reason::not_permitted)
      return respond(base::failure{native_error(*failure)});
    respond(login_result_of(socket->context(), *socket->key(), *state, !failure));
  });
}

void login(native_call& call) {
  constexpr std::size_t word_max = 128;
  auto& in = call.in;
  login_request asked;
  in.require({"key", "timestamp_ms", "signature"});
  asked.proof = {in.text("key", text_kind::connection).value_or(""),
                 in.any_text("timestamp_ms", word_max).value_or(""),
                 in.any_text("nonce", word_max).value_or(""),
                 {},
                 in.any_text("signature", word_max).value_or("")};
  asked.wanted.session = in.text("session", text_kind::word).value_or("default");
  asked.wanted.lease_timeout =
      std::chrono::milliseconds{in.whole("lease_ms", control::lease_min_ms, control::lease_max_ms).value_or(0)};
  asked.wanted.ends_with_socket = in.flag("cancel_on_disconnect").value_or(false);
  asked.wanted.is_early = in.flag("early").value_or(false);
  asked.is_standby = in.flag("standby").value_or(false);
  asked.copy = {.name = in.text("copy", text_kind::word).value_or(""),
                .holder = static_cast<std::uint64_t>(in.whole("lease", 0, INT64_MAX).value_or(0))};
  if (const auto stated = in.whole("api_version", 1, INT32_MAX); stated && *stated < api_version)
    in.fail("api_version",
            fmt::format("{} is no longer served: state {}, in which a key has a position in each pool, and add up the "
                        "pools where you need the sum",
                        *stated, api_version));
  if (call.is_faulty())
    return;
  auto& context = call.context();
  const auto is_known = [&context, key = asked.proof.key] {
    return !context.inputs.other_nodes || context.rules()->find_key(key) != nullptr;
  };
  context.waits.add(wait_table::rules, is_known, context.loop.now() + new_key_patience,
                    [socket = call.socket, state = call.state, asked, respond = call.respond](bool) {
                      complete_login(socket, state, asked, respond);
                    });
}

void renew_lease(native_call& call) {
  const auto stated = call.in.whole("lease", 0, INT64_MAX);
  if (call.is_faulty())
    return;
  if (stated && call.state->copy)
    call.state->copy->holder = static_cast<std::uint64_t>(*stated);
  const auto answer = [state = call.state, respond = call.respond,
                       before = lease_shown(*call.state)](const std::optional<session::order_outcome>& failure) {
    if (failure)
      return respond(base::failure{native_error(*failure)});
    if (state->holder() != 0 && state->lease == 0)
      return respond(base::failure{
          native_refusal(refusal_reason::lease_ended,
                         fmt::format("{}: lease.renew with lease 0 waits for it again", risk::fenced_text))});
    json_writer out;
    respond(
        finished(out.open_object().field("lease", lease_shown(*state)).field("is_new", lease_shown(*state) != before)));
  };
  if (!call.context().inputs.strategies->is_current())
    return call.refuse(refusal_reason::not_master, "this node is not in touch with the cluster's log: go to another");
  if (call.state->lease_timeout != 0ms)
    return hold_lease(call.socket, call.state, answer);
  call.socket->set_standby(false);
  answer({});
}

void note_moved(native_call& call) {
  if (call.is_faulty())
    return;
  call.context().inputs.strategies->board()->leases().note_moved(call.key().name, call.state->session);
  call.respond(std::string{"{}"});
}

void logout(native_call& call) {
  const bool hands_over = call.in.flag("hand_over").value_or(true);
  if (call.is_faulty())
    return;
  const auto finish = [socket = call.socket, state = call.state,
                       respond = call.respond](const session::order_outcome& left) {
    state->lease = 0;
    socket->context().inputs.strategies->release(socket->key()->name, state->session);
    respond(left.is_done() ? rpc_reply{std::string{"{}"}} : base::failure{native_error(left)});
    socket->close(close_code::normal, "logged out");
  };
  if (!call.state->copy)
    return finish(session::as_done());
  call.context().orders.change_rules(risk::command::leave_key{call.key().name, call.state->session, hands_over},
                                     logout_patience, finish);
}

void subscribe_status(native_call& call) {
  const bool wants_budget = call.in.flag("budget").value_or(false);
  if (call.is_faulty())
    return;
  call.respond(std::string{"{}"});
  call.state->status.emplace(wants_budget).tell(*call.socket);
}

void discover(native_call& call) {
  static const rpc_reply description{std::string{openrpc_document()}}; // too long to copy for each call
  if (!call.is_faulty())
    call.respond(description);
}

constexpr std::array methods_of_sessions{
    native_method{"login", method_access::anybody, login, 100},
    native_method{"lease.renew", method_access::key, renew_lease, 1, true},
    native_method{"lease.moved", method_access::key, note_moved, 1, true},
    native_method{"logout", method_access::key, logout, 1, true},
    native_method{"status.subscribe", method_access::key, subscribe_status, 20},
    native_method{"rpc.discover", method_access::anybody, discover, 100},
};

} // namespace

std::span<const native_method> session_methods() {
  return methods_of_sessions;
}

} // namespace cafnode::gateway
