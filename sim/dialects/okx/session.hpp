#pragma once

#include "sim/dialects/okx/params.hpp"
#include "sim/host/client.hpp"

namespace cafnode::sim::okx {

/// One argument of `subscribe`.
struct subscription {
  std::string channel;
  instrument_filter filter;

  /// As the audit log and the control API show it: `books:BTC-USDT`.
  [[nodiscard]] std::string name() const;

  /// The members of `arg`.
  [[nodiscard]] std::string members() const;
};

/// One WebSocket of OKX's.
struct session final : socket_session {
  void on_send(base::time_point now) override { last_sent = now; }

  [[nodiscard]] bool hears(std::string_view channel) const;

  [[nodiscard]] bool is_private() const { return client_name == "/ws/v5/private"; }

  [[nodiscard]] bool is_public() const { return client_name == "/ws/v5/public"; }

  [[nodiscard]] bool is_business() const { return client_name == "/ws/v5/business"; }

  std::string id; // connId
  base::time_point last_sent{};
  bool is_ending = false;                            // it has had notice 64008
  std::map<std::string, subscription> subscriptions; // by name
};

/// Only for a client that was upgraded.
[[nodiscard]] inline session& session_of(const client& one) {
  return static_cast<session&>(*one.ws);
}

} // namespace cafnode::sim::okx
