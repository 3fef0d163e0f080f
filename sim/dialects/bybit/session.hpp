#pragma once

#include "sim/dialects/bybit/rows.hpp"
#include "sim/host/client.hpp"

#include <algorithm>
#include <deque>
#include <unordered_set>
#include <vector>

namespace cafnode::sim::bybit {

enum class socket_kind : std::uint8_t { trade, account, market };

/// One WebSocket of Bybit's.
struct session final : socket_session {
  static constexpr std::size_t request_ids_max = 10'000;

  void on_send(base::time_point now) override { last_active = now; }

  [[nodiscard]] bool hears(std::string_view name) const {
    return std::find(topics.begin(), topics.end(), name) != topics.end();
  }

  /// False when the id is among the latest `request_ids_max`.
  bool use_request_id(const std::string& request_id) {
    if (!used_ids.insert(request_id).second)
      return false;
    used_order.push_back(request_id);
    if (used_order.size() > request_ids_max) {
      used_ids.erase(used_order.front());
      used_order.pop_front();
    }
    return true;
  }

  socket_kind kind = socket_kind::market;
  category group = category::linear; // of a market socket
  std::string id;                    // connId
  base::duration idle_max{};
  base::time_point last_active{};
  std::vector<std::string> topics;
  std::unordered_set<std::string> used_ids;
  std::deque<std::string> used_order;
};

/// Only for a client that was upgraded.
[[nodiscard]] inline session& session_of(const client& one) {
  return static_cast<session&>(*one.ws);
}

} // namespace cafnode::sim::bybit
