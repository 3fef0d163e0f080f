#pragma once

#include "sim/engine/market_control.hpp"
#include "sim/engine/options.hpp"
#include "sim/host/host_services.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::sim {

/// The protocol of one exchange: it reads requests, calls its engine and encodes what comes of it. The host calls it on
/// one thread. Sending on a line or closing it may call `on_closed` from within; a client stays valid until the host's
/// next turn.
class dialect {
public:
  virtual ~dialect() = default;

  /// An HTTP request that is no upgrade; it waits for `line::respond`.
  virtual void on_call(client& from, const http_call& call) = 0;

  /// The session for an upgrade, which the host then carries out unless a fault refuses it. Null: the dialect has
  /// answered with an error.
  [[nodiscard]] virtual std::unique_ptr<socket_session> on_upgrade(client& from, const http_call& call) = 0;

  virtual void on_message(client& from, std::string_view text) = 0;
  virtual void on_oversized(client& from) = 0;

  /// A WebSocket has ended. `is_stopping`: so does the simulator, and orders stay as they are.
  virtual void on_closed(client& gone, bool is_stopping) = 0;

  /// Answers a request from a banned address. `left` is zero when the end is not known.
  virtual void refuse_banned(client& from, base::duration /*left*/) { from.line->refuse(403); }

  /// Every `step_ms`: moves the engine on, and publishes.
  virtual void step(base::moment now) = 0;

  /// Every 50 ms: heartbeats, idle sessions, timers.
  virtual void watch_sessions() = 0;

  /// For the control API, which calls `publish` after it has filled or cancelled. Null: there is no engine.
  [[nodiscard]] virtual market_control* market() = 0;
  virtual void publish() = 0;

  /// What a connection is subscribed to.
  [[nodiscard]] virtual std::vector<std::string> channels_of(const client& one) const = 0;

  /// A fault begins, also one that is over at once; or a lasting one has ended.
  virtual void on_fault(const fault_spec& /*fault*/, bool /*begins*/) {}

  /// A fault that is over at once hits one session. The host itself does `close` and `garble`.
  virtual void strike(const fault_spec& /*fault*/, client& /*one*/) {}

  /// The text for the `garble` shapes wrong_shape, reply_to_nobody and foreign_subscription.
  [[nodiscard]] virtual std::string misplaced_text(std::string_view shape) const = 0;

  /// The host closes the sessions of that key next.
  virtual void on_key_revoked(std::string_view /*client_id*/) {}

  /// Access tokens that are alive, for GET /status.
  [[nodiscard]] virtual std::size_t tokens() const { return 0; }
};

/// `market` has the seed, and what a test wants of the engine. The keys are in `host` already.
using dialect_factory = std::function<std::unique_ptr<dialect>(host_services& host, const exchange_options& market)>;

/// One exchange that can be simulated. sim/dialects/venues.cpp lists them.
struct venue {
  std::string_view name;        // "deribit"
  std::string_view socket_path; // for the lines that exchange-sim prints at its start
  std::string_view http_path;
  std::vector<fault_type> faults; // any other is refused
  std::function<std::unique_ptr<host_settings>()> make_settings;
  dialect_factory make_dialect;
  bool logs_requests = true; // writes `order_requested` unasked
};

} // namespace cafnode::sim
