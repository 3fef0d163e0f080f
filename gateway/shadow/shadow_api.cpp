#include "gateway/shadow/shadow_api.hpp"

#include "gateway/rpc/credentials.hpp"
#include "gateway/shadow/http_input.hpp"
#include "gateway/shadow/shadow_call.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::gateway {

namespace {

using shadow_responder = std::function<void(const rpc_reply&)>;

/// Parts of the names of methods that move money or change the account.
constexpr auto forbidden_words = std::to_array<std::string_view>(
    {"withdraw", "transfer", "deposit", "address", "api_key", "subaccount", "block_", "move_positions", "margin_model",
     "exchange_token", "fork_token", "toggle_", "set_email", "set_self_trading", "set_disabled", "set_clearance"});
/// Parts of the names of methods for features that the ledger lacks.
constexpr auto unsupported_words =
    std::to_array<std::string_view>({"quote", "mmp", "trigger", "combo", "get_transaction_log"});

const shadow_method* find_shadow_method(std::string_view name) {
  for (const auto some :
       {shadow_order_methods(), shadow_query_methods(), shadow_session_methods(), shadow_channel_methods()})
    if (const auto found = std::ranges::find(some, name, &shadow_method::name); found != some.end())
      return &*found;
  return find_passed_read(name);
}

rpc_error why_not_served(std::string_view method) {
  const auto is_in_name = [method](std::string_view word) { return method.find(word) != std::string_view::npos; };
  if (std::ranges::any_of(forbidden_words, is_in_name))
    return deribit_error(deribit_code::forbidden, "no key of caf-node may move money or change the account");
  if (std::ranges::any_of(unsupported_words, is_in_name))
    return deribit_error(deribit_code::not_implemented, "caf-node does not carry out this method");
  return {rpc_code::unknown_method, "Method not found"};
}

bool is_cancel(std::string_view method) {
  return method.starts_with("private/cancel");
}

std::int64_t unix_us(const event_loop& loop) {
  return loop.clock->now().wall.time_since_epoch().count();
}

/// `deliver` gets the text of the response, and whether it is an error.
shadow_responder responder_for(const event_loop& loop, std::string id, std::function<void(std::string, bool)> deliver) {
  return [&loop, id = std::move(id), in_us = unix_us(loop), deliver = std::move(deliver)](const rpc_reply& reply) {
    const auto out_us = unix_us(loop);
    deliver(response_text(
                id, reply,
                fmt::format(R"(,"usIn":{},"usOut":{},"usDiff":{},"testnet":false)", in_us, out_us, out_us - in_us)),
            !reply);
  };
}

/// `call.key` is who has logged in by other means than a parameter. `spend` charges the caller; false ends the call.
void dispatch(shadow_call call, const std::function<bool(const shadow_call&, std::int64_t)>& spend) {
  const auto* method = find_shadow_method(call.method);
  const auto* token = call.in.take("access_token");
  const bool is_private = method != nullptr && method->access != method_access::anybody;
  if (token != nullptr && is_private && call.key && key_of_token(token->text) != call.key->name)
    return call.fail(deribit_code::forbidden, "the access_token is not of the key that has logged in");
  if (token != nullptr && is_private && !call.key) {
    const auto rules = call.context.rules();
    const auto checked = check_token(*rules, token->text, "access", call.context.loop.unix_ms());
    if (!checked)
      return call.respond(base::failure{refuse_login(call.context, deribit_code::unauthorized, checked.fault())});
    call.key = *checked.value();
    if (call.socket)
      call.socket->log_in(*call.key);
  }
  if (!spend(call, method != nullptr ? method->cost : 1))
    return;
  if (method == nullptr)
    return call.respond(base::failure{why_not_served(call.method)});
  if (method->access != method_access::anybody && !call.key)
    return call.fail(deribit_code::unauthorized, "log in first");
  if (needs_right_to_trade(method->access) && !call.key->may_trade)
    return call.fail(deribit_code::forbidden, "this key may only look");
  if (call.key && call.key->is_exclusive)
    return call.fail(deribit_code::forbidden, needs_native_api);
  if (method->needs_socket && !call.socket)
    return call.fail(deribit_code::must_be_websocket);
  if (call.key && !call.socket)
    touch_key(call.context, *call.key);
  method->run(call);
}

class shadow_socket final : public client_socket {
public:
  using client_socket::client_socket;

  void on_message(std::string_view text) override {
    const auto request = read_shadow_request(text);
    params in{request.params};
    const auto open = is_cancel(request.method) ? nullptr : open_request(in.members());
    const auto deliver = [self = weak_from_this(), open](std::string response, bool) {
      if (const auto socket = self.lock())
        socket->send(std::move(response));
    };
    const auto respond = [answer = responder_for(context().loop, request.id.empty() ? "null" : request.id, deliver),
                          &backlogs = context().backlogs,
                          is_public = request.method.starts_with("public/")](const rpc_reply& reply) {
      if (is_public && reply && !backlogs.admits(reply.value().size()))
        return answer(base::failure{deribit_error(deribit_code::too_many_requests, std::string{no_room_for_list})});
      answer(reply);
    };
    if (!request.fault.empty()) {
      respond(base::failure{deribit_error(deribit_code::bad_request, request.fault)});
      return count_fault();
    }
    if (!open && !is_cancel(request.method) && spend(1))
      return respond(base::failure{
          deribit_error(deribit_code::too_many_requests, "too many requests of this socket have no response yet")});

    if (is_open())
      dispatch({context(), request.method, request.params, in, key(), shared_from_this(), state_, respond},
               [this](const shadow_call&, std::int64_t cost) { return spend(cost); });
  }

  void tick() override {
    client_socket::tick();
    if (!is_open())
      return;
    if (key())
      touch_key(context(), *key());
    if (state_->cancels_on_disconnect)
      touch_socket(context(), *key(), *state_);
    ask_for_heartbeat();
    drop_unknown_channels();
    const auto is_emptied = [](const std::weak_ptr<const topic_reader>& each) {
      const auto reader = each.lock();
      return reader && reader->is_emptied();
    };
    if (std::ranges::any_of(state_->books, is_emptied))
      close(close_code::elsewhere, "this node has no market data now");
  }

  void on_closed() override {
    client_socket::on_closed();
    if (!std::exchange(state_->cancels_on_disconnect, false) || was_sent_away())
      return;
    const auto shares_session = [this](const std::weak_ptr<client_socket>& each) {
      const auto other = std::dynamic_pointer_cast<shadow_socket>(each.lock());
      return other && other->state_->cancels_on_disconnect && other->key()->name == key()->name &&
             other->state_->scope == state_->scope;
    };
    if (std::ranges::none_of(context().sockets, shares_session))
      context().inputs.strategies->release(key()->name, state_->socket_session());
  }

private:
  /// The response has listed them before the exchange was asked. They must not hold places that others need.
  void drop_unknown_channels() {
    std::erase_if(state_->unproven, [this](const auto& each) {
      const auto reader = each.second.lock();
      if (!reader || reader->of().latest())
        return true;
      return reader->of().is_unknown() && unsubscribe(each.first);
    });
  }

  void ask_for_heartbeat() {
    const auto now = context().loop.now();
    if (state_->heartbeat == std::chrono::seconds{0} || now < state_->heartbeat_due)
      return;
    state_->heartbeat_due = now + state_->heartbeat;
    if (std::exchange(state_->awaits_test, true))
      return close(close_code::heartbeat, "heartbeat close");
    send(R"({"params":{"type":"test_request"},"method":"heartbeat","jsonrpc":"2.0"})");
  }

  std::shared_ptr<shadow_state> state_ = std::make_shared<shadow_state>();
};

} // namespace

std::shared_ptr<client_socket> make_shadow_socket(std::shared_ptr<gateway_context> context) {
  return std::make_shared<shadow_socket>(std::move(context));
}

bool shadow_http::spend(const std::optional<risk::strategy_key>& key, std::int64_t cost) {
  const auto now = context_.loop.now();
  if (rates_.size() > 2 * risk::rule_book::keys_max)
    rates_.clear();
  return rates_.try_emplace(key ? key->name : "", client_socket::logged_in_rate, now).first->second.take(cost, now);
}

void shadow_http::serve(const net::http_request& request, std::shared_ptr<net::http_reply> reply) {
  const auto asked = read_http_request(request);
  const auto respond =
      responder_for(context_.loop, asked.id, [reply = std::move(reply)](std::string text, bool is_error) {
        reply->send({is_error ? 400 : 200, "application/json", std::move(text)});
      });
  if (!asked.fault.empty())
    return respond(base::failure{deribit_error(deribit_code::bad_request, asked.fault)});
  const auto rules = context_.rules();
  const auto caller = check_authorization(*rules, request, context_.loop.unix_ms());
  if (!caller)
    return respond(base::failure{
        refuse_login(context_, has_token(request) ? deribit_code::unauthorized : deribit_code::invalid_credentials,
                     caller.fault())});
  params in{asked.params};
  dispatch({context_, asked.method, asked.params, in,
            caller.value() != nullptr ? std::optional{*caller.value()} : std::nullopt, nullptr, nullptr, respond},
           [this](const shadow_call& call, std::int64_t cost) {
             const bool passes = spend(call.key, cost) || (call.key && is_cancel(call.method));
             if (!passes)
               call.fail(deribit_code::too_many_requests);
             return passes;
           });
}

} // namespace cafnode::gateway
