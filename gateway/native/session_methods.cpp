#include "actors/risk/risk_board.hpp"
#include "control/strategies/rule_requests.hpp"
#include "gateway/native/native_call.hpp"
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

struct login_request {
  signed_text proof;
  native_state wanted;
  bool is_standby = false;
};

rpc_reply login_result_of(gateway_context& context, const risk::strategy_key& key, const native_state& state,
                          bool is_ready) {
  json_writer out;
  out.open_object().field("key", key.name).field("node", context.inputs.node).field("version", context.inputs.version);
  out.field("may_trade", key.may_trade)
      .field("ready", is_ready)
      .field("session", state.session)
      .field("lease_ms", state.lease_timeout.count());
  out.field("lease", state.lease == 0 ? std::nullopt : std::optional{state.lease}).key("pools").open_array();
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
  const bool is_current = context.inputs.strategies->is_current();
  if (state->lease_timeout == 0ms || !is_current || asked.is_standby)
    return respond(login_result_of(context, key, *state, is_current));
  // Without a lease it may still cancel.
  context.orders.with_lease(key.name, state->session, state->lease_timeout,
                            [socket, state, respond](const auto& lease) {
                              state->lease = lease ? lease.value() : 0;
                              state->has_had_lease = lease.has_value();
                              if (!lease && lease.fault().reason == refusal_reason::not_permitted)
                                return respond(base::failure{native_error(lease.fault())});
                              respond(login_result_of(socket->context(), *socket->key(), *state, lease.has_value()));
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
  if (call.is_faulty())
    return;
  const auto answer = [state = call.state, socket = call.socket,
                       respond = call.respond](const base::result<std::uint64_t, session::order_outcome>& lease) {
    if (!lease)
      return respond(base::failure{native_error(lease.fault())});
    const bool is_new = std::exchange(state->lease, lease.value()) != lease.value();
    state->has_had_lease = true;
    socket->set_standby(false);
    json_writer out;
    out.open_object()
        .field("lease", state->lease == 0 ? std::nullopt : std::optional{state->lease})
        .field("is_new", is_new);
    respond(finished(out));
  };
  if (!call.context().inputs.strategies->is_current())
    return call.refuse(refusal_reason::not_master, "this node is not in touch with the cluster's log: go to another");
  if (call.state->lease_timeout == 0ms)
    return answer(std::uint64_t{0});
  call.context().orders.with_lease(call.key().name, call.state->session, call.state->lease_timeout, answer);
}

void note_moved(native_call& call) {
  if (call.is_faulty())
    return;
  call.context().inputs.strategies->board()->leases().note_moved(call.key().name, call.state->session);
  call.respond(std::string{"{}"});
}

void logout(native_call& call) {
  if (call.is_faulty())
    return;
  call.state->lease = 0;
  call.context().inputs.strategies->release(call.key().name, call.state->session);
  call.respond(std::string{"{}"});
  call.socket->close(close_code::normal, "logged out");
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
