#pragma once

#include "sim/dialects/deribit/account_registry.hpp"
#include "sim/dialects/deribit/session_clock.hpp"
#include "sim/host/client.hpp"

#include <optional>

namespace cafnode::sim {

/// What Deribit knows of one WebSocket.
struct session final : socket_session {
  explicit session(session_clock clock) noexcept : beat{clock} {}

  void on_send(base::time_point now) override { beat.server_spoke(now); }

  [[nodiscard]] bool awaits_heartbeat() const override { return beat.waiting_for_answer(); }

  [[nodiscard]] base::duration heartbeat_interval() const override { return beat.interval(); }

  session_clock beat;
  std::optional<login> who;
  bool logged_out = false;
};

/// Of a client that is upgraded.
[[nodiscard]] inline session& rpc_session_of(const client& one) {
  return static_cast<session&>(*one.ws);
}

} // namespace cafnode::sim
