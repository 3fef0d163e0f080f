#pragma once

#include "actors/orders/order_stream.hpp"
#include "control/stream/subscription_hub.hpp"
#include "gateway/account_views.hpp"
#include "gateway/backlog_table.hpp"
#include "gateway/directory.hpp"
#include "gateway/early_orders.hpp"
#include "gateway/market/market_service.hpp"
#include "gateway/native/rpc_responder.hpp"
#include "gateway/order_entry.hpp"
#include "gateway/peer_gateways.hpp"
#include "gateway/refused_logins.hpp"
#include "gateway/shadow/placement_table.hpp"
#include "gateway/slot_table.hpp"
#include "gateway/stall_watch.hpp"
#include "gateway/status_board.hpp"
#include "gateway/wait_table.hpp"
#include "runtime/base/token_bucket.hpp"

#include <memory>

namespace cafnode::history {
class service;
} // namespace cafnode::history

namespace cafnode::gateway {

class client_socket;
class program_registry;

using sessions_by_key = std::multimap<std::string, std::string>;

/// What a gateway works with.
struct gateway_inputs {
  std::string node;
  std::string version;
  conf::gateway_config config;
  event_loop loop;
  directory_inputs names;
  std::shared_ptr<trading::order_service> orders;
  std::shared_ptr<trading::strategy_service> strategies;
  decltype(control::control_actions::ask_node) ask_node{}; // empty: it is in no cluster
  std::function<std::vector<std::string>()> other_nodes{}; // that this one hears; empty: it is in no cluster
  std::shared_ptr<egress::board> proxies{};                // null: exchanges are dialed directly
  /// Whether the node could trade, through this pool unless that is empty. Empty: it always could.
  std::function<bool(std::string_view pool)> is_node_ready{};
  std::shared_ptr<std::atomic<bool>> is_full{};  // where the gateway shows that it has no room; null: nowhere
  std::function<void(observe::event)> publish{}; // of refused logins and of leverage; may be empty
  /// Shared by all incarnations, or a restart would end these sessions and cancel their orders.
  std::shared_ptr<sessions_by_key> kept_sessions = std::make_shared<sessions_by_key>();
  std::shared_ptr<history::service> history{};              // null: the node keeps none
  std::shared_ptr<const base::clock_source> market_clock{}; // set by the gateway_service
  std::shared_ptr<program_registry> programs{};             // likewise
};

/// An order, an edit or a cancel of the native API, until its response.
struct open_order_request {
  rpc_responder respond;
  std::string pool;
  std::string keyed_id;
  std::string instrument; // of a new order
  bool is_cancel = false;
};

/// What the sockets and the requests of one gateway share. Of its thread.
struct gateway_context {
  gateway_context(gateway_inputs given, relay_finder find_relay);

  [[nodiscard]] std::shared_ptr<const risk::rule_book> rules() const { return risk->rules(); }

  /// Null: this node has not caught up with the log.
  [[nodiscard]] std::shared_ptr<orders::order_stream> stream() const { return risk->stream(); }

  [[nodiscard]] bool is_in_cluster() const noexcept { return inputs.names.pools != nullptr; }

  /// The key's live orders from before this node's last pause: those that it has sent, and those that nobody has
  /// changed since. So none of them was placed by a client that had left this node. Empty if the stream no longer shows
  /// what has happened since.
  [[nodiscard]] std::vector<orders::order_view> orders_from_before_pause(const std::string& key) const;

  /// The orders may have changed: the hub asks their followers at its next turn.
  void ring_order_followers();
  /// Topics have changed.
  void serve_readers();

  /// Lets the operator know of a refused login.
  void report(const login_fault& fault);

  /// A completion for a change of leverage, which publishes the event before it calls `done`.
  [[nodiscard]] on_read telling_of_leverage(std::string scope, const std::string& pool, const std::string& instrument,
                                            base::numeric leverage, on_read done) const;

  const gateway_inputs inputs;
  const event_loop& loop;
  const event_loop market_loop; // the same, with the market's clock
  const std::shared_ptr<risk::risk_board> risk;
  const std::shared_ptr<control::subscription_hub> hub;
  const std::string relay_token; // with which other nodes ask for market data
  base::time_point readers_served_from{};
  directory names;
  market_service market;
  early_orders early;
  slot_table<open_order_request> open_requests;
  order_entry orders;
  wait_table waits{loop};
  status_board status;
  peer_gateways peers{loop, inputs.other_nodes, inputs.ask_node};
  account_views accounts{*risk};
  backlog_table backlogs;
  refused_logins refused;
  stall_watch stalls;
  placement_table placements;
  std::vector<std::weak_ptr<client_socket>> sockets; // the oldest first
  std::vector<std::weak_ptr<std::function<void()>>> order_followers;
  /// Sessions whose sockets have logged out, by key: they last as long as the key is used.
  sessions_by_key& kept_sessions = *inputs.kept_sessions;
  /// By key and session. Each socket through which a copy of an exclusive key keeps its lease here shares one.
  std::map<std::pair<std::string, std::string>, std::weak_ptr<void>> open_copies;
  std::map<std::string, base::token_bucket> saves; // by key
  std::string why_closed; // empty while the gateway serves; a socket that is still closing keeps this context
};

/// Whose orders a key sees: its own, or all of its pools if it may only look.
[[nodiscard]] inline orders::stream_scope scope_of(const risk::strategy_key& key) {
  orders::stream_scope scope;
  if (key.may_trade)
    scope.key = key.name;
  else
    scope.pools = key.pools;
  return scope;
}

} // namespace cafnode::gateway
