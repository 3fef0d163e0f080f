#pragma once

#include "runtime/base/time.hpp"
#include "runtime/net/http_ask.hpp"
#include "runtime/net/signing.hpp"
#include "runtime/net/ws_link.hpp"

#include <functional>
#include <memory>

namespace cafnode::gateway {

class connection_registry;

/// The thread on which all of a gateway runs. Once the gateway has stopped, nothing that was posted runs any more.
struct event_loop {
  const base::clock_source* clock = nullptr;
  std::function<void(std::function<void()>)> post;     // from any thread; never runs it at once
  std::function<void(std::function<void()>)> dispatch; // the same, but at once if `is_here`; the server sets it
  std::function<void(base::duration, std::function<void()>)> post_after;
  /// Empty: the gateway reads no market data, and no client may ask for any.
  std::function<std::unique_ptr<net::ws_link>(net::dial_options, net::link_limits, net::ws_link_handler&)> make_link;
  /// Whether `dispatch` would run it at once. Any thread.
  std::function<bool()> is_here = [] { return false; };
  /// Over kept connections; empty: no HTTP request can be made.
  std::function<std::unique_ptr<net::http_ask>(net::http_ask_options, net::http_question,
                                               std::function<void(net::http_outcome)>)>
      ask_http{};
  /// So many random bytes in hex, for tokens and order IDs.
  std::function<std::string(std::size_t bytes)> random_hex = net::random_hex;
  /// Starts the actors of the gateway's connections. The gateway's server sets it.
  std::shared_ptr<connection_registry> connections{};
  /// Only in the loop of such an actor: has it call connection_task::step. Empty: input is handled where it arrives.
  std::function<void()> wake{};

  [[nodiscard]] base::time_point now() const { return clock->now().steady; }

  [[nodiscard]] std::int64_t unix_ms() const { return base::to_unix_ms(clock->now().wall); }
};

} // namespace cafnode::gateway
