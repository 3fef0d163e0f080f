#pragma once

#include "sim/host/client.hpp"

#include <algorithm>
#include <vector>

namespace cafnode::sim::binance {

/// The order socket, and the three classes of streams: /private, /public and /market.
enum class socket_kind : std::uint8_t { orders, user, books, market };

/// One WebSocket of Binance's.
struct session final : socket_session {
  [[nodiscard]] bool hears(std::string_view name) const { return std::ranges::find(streams, name) != streams.end(); }

  socket_kind kind = socket_kind::orders;
  base::time_point pinged{};

  // The order socket.
  std::int64_t connected_ms = 0;
  std::string logon_key; // of session.logon
  std::int64_t logon_ms = 0;
  bool returns_limits = true;

  // Streams.
  std::vector<std::string> streams; // on /private: listen keys
  std::string events;               // the only ones wanted, with '/' between them; empty: all
  bool is_combined = false;
};

/// Only for a client that was upgraded.
[[nodiscard]] inline session& session_of(const client& one) {
  return static_cast<session&>(*one.ws);
}

/// The frame of a combined stream. `name` needs no escapes.
[[nodiscard]] inline frame_text combined_frame(const std::string& name, const std::string& payload) {
  return make_frame(R"({"stream":")" + name + R"(","data":)" + payload + "}");
}

} // namespace cafnode::sim::binance
