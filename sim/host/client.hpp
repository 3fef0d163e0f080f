#pragma once

#include "runtime/base/time.hpp"
#include "sim/line/line.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace cafnode::sim {

/// Heartbeats of one connection, or of many.
struct beat_counts {
  std::uint64_t asked = 0; // by the exchange
  std::uint64_t answered = 0;
  std::uint64_t late = 0;
  base::duration worst_answer{};

  void add(const beat_counts& other) noexcept {
    asked += other.asked;
    answered += other.answered;
    late += other.late;
    worst_answer = std::max(worst_answer, other.worst_answer);
  }
};

/// The frames of one channel that a fault holds back. Later ones wait behind them.
struct channel_backlog {
  base::time_point due{}; // of the last
  std::size_t frames = 0;
};

/// What the host knows of one WebSocket. A dialect derives from it to keep its own state.
struct socket_session {
  virtual ~socket_session() = default;

  /// The exchange is sending a frame.
  virtual void on_send(base::time_point /*now*/) {}

  /// For GET /heartbeats.
  [[nodiscard]] virtual bool awaits_heartbeat() const { return false; }

  [[nodiscard]] virtual base::duration heartbeat_interval() const { return {}; }

  std::string account; // the dialect sets these two at a login
  std::string client_id;
  std::string client_name;
  bool cancel_on_disconnect = false;
  std::uint64_t requests = 0; // counted by the host
  beat_counts beats;
  base::time_point last_due{}; // nothing may leave before what was delayed until then
  std::map<std::string, channel_backlog, std::less<>> channel_backlogs;
};

/// Whoever is at the other end of a line and, after the upgrade, its session.
struct client {
  std::shared_ptr<sim::line> line;
  std::string address;
  base::time_point opened{};
  base::time_point closing_since{};
  std::unique_ptr<socket_session> ws;

  [[nodiscard]] std::string_view account() const noexcept {
    return ws ? std::string_view{ws->account} : std::string_view{};
  }
};

} // namespace cafnode::sim
