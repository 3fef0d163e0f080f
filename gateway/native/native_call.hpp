#pragma once

#include "gateway/client_socket.hpp"
#include "gateway/method_access.hpp"
#include "gateway/native/native_json.hpp"
#include "gateway/native/rpc_responder.hpp"
#include "gateway/native/status_reader.hpp"
#include "gateway/rpc/json.hpp"

#include <functional>
#include <memory>
#include <span>
#include <string>

namespace cafnode::gateway {

/// A subscription to the notification `account`.
struct account_subscription {
  std::string currency;
  base::time_point after{}; // the next view is younger
  base::time_point due{};
  std::string sent{};
};

/// Sends the view if it is due and has changed. A slow reader just gets the latest.
void push_account(client_socket& socket, account_subscription& wanted);

/// One process of a strategy whose key is exclusive.
struct exclusive_copy {
  std::string name;
  std::uint64_t holder = 0;     // see risk::key_line; 0: it waits. It stays when the key is lost
  std::uint64_t told = 0;       // the holder of which the client was notified last
  std::shared_ptr<void> open{}; // see gateway_context::open_copies
};

/// What a socket of the native API has beside a login.
struct native_state {
  std::string session;
  std::chrono::milliseconds lease_timeout{}; // zero: its orders need no lease
  std::uint64_t lease = 0;                   // 0: it has none now
  bool ends_with_socket = false;
  bool is_early = false;           // it takes answers and events that the cluster's log does not have yet
  bool has_had_lease = false;      // false: the node could not hold one at the login, or since
  std::string relayed_exchange;    // of another node's socket
  std::uint64_t gateways_told = 0; // the version of that list which the client has
  std::optional<status_reader> status{};
  std::optional<account_subscription> account{};
  std::optional<exclusive_copy> copy{};
  bool is_runner = false; // it offers the key's program

  /// What each of its requests names.
  [[nodiscard]] std::uint64_t holder() const noexcept { return copy ? copy->holder : 0; }
};

/// One request on its way through a method.
struct native_call {
  std::shared_ptr<client_socket> socket;
  std::shared_ptr<native_state> state;
  params& in;
  rpc_responder respond; // once, now or later

  [[nodiscard]] gateway_context& context() const noexcept { return socket->context(); }

  [[nodiscard]] const risk::strategy_key& key() const { return *socket->key(); }

  /// After all parameters are read. True: one is wrong, and the call is answered.
  [[nodiscard]] bool is_faulty() const;

  void refuse(refusal_reason reason, std::string text) const {
    respond(base::failure{native_refusal(reason, std::move(text))});
  }

  /// Of a method that changes the account. False: the call is answered.
  [[nodiscard]] bool passes_halts() const;

  /// The pool that the parameter names, or the key's default; none: the call is answered.
  [[nodiscard]] std::optional<trading_pool> pool(const std::optional<std::string>& name) const;
};

struct native_method {
  std::string_view name;
  method_access access;
  void (*run)(native_call&);
  std::int64_t cost = 1;  // of the socket's rate
  bool is_cancel = false; // never refused for load
};

[[nodiscard]] std::span<const native_method> session_methods();
[[nodiscard]] std::span<const native_method> order_methods();
[[nodiscard]] std::span<const native_method> data_methods();
[[nodiscard]] std::span<const native_method> account_methods();
[[nodiscard]] std::span<const native_method> history_methods();
[[nodiscard]] std::span<const native_method> program_methods();

/// The API's description.
[[nodiscard]] std::string_view openrpc_document() noexcept;

/// Closes the writer's object, and gives it as a result.
[[nodiscard]] inline rpc_reply finished(json_writer& out) {
  return std::move(out.close_object()).take();
}

} // namespace cafnode::gateway
