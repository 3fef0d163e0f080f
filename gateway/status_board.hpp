#pragma once

#include "actors/risk/risk_board.hpp"
#include "control/control_actions.hpp"
#include "gateway/directory.hpp"
#include "gateway/event_loop.hpp"
#include "gateway/rpc/json.hpp"

#include <map>
#include <optional>
#include <string>

namespace cafnode::gateway {

/// How a pool's connections are. A node's own connection is a pool of one.
struct connection_status {
  std::string_view state = "starting"; // as in control::pool_health
  bool can_trade = false;
  std::uint32_t healthy = 0;
  std::uint32_t total = 0;
  std::string home{}; // the node, of a direct pool

  friend bool operator==(const connection_status&, const connection_status&) = default;
};

/// How many requests could be sent at once.
struct budget_status {
  std::int64_t orders_left = 0;            // by the quotas of all nodes that have a live connection of the pool
  std::int64_t edits_left = 0;             // by the smallest of these quotas, since an edit cannot choose its node
  std::optional<std::int64_t> rate_left{}; // by the rate limits of the key and the pool; none: they have none
  bool is_complete = true;                 // false: a node has not told its quota, which is left out

  friend bool operator==(const budget_status&, const budget_status&) = default;
};

struct status_inputs {
  const event_loop& loop;
  directory& names;
  const directory_inputs& boards;
  risk::risk_board& risk;
  std::string node;
  decltype(control::control_actions::ask_node) ask_node{}; // empty: other nodes' quotas stay unknown
};

/// What strategies are told of their pools. It reads the node's boards, and asks other nodes for their quotas, only as
/// often as its callers need it. Of the gateway's thread.
class status_board {
public:
  static constexpr std::chrono::milliseconds connections_every{100};
  static constexpr std::chrono::milliseconds budget_every{250};
  static constexpr std::chrono::seconds quota_good_for{2}; // of another node
  static constexpr std::string_view peer_route = "/api/v1/gateway/relay";

  /// What `inputs` refers to outlives this.
  explicit status_board(status_inputs inputs) : inputs_{std::move(inputs)} {}

  [[nodiscard]] const connection_status& connections_of(const std::string& pool);
  [[nodiscard]] budget_status budget_of(const trading_pool& pool, const std::string& key);

  /// This node's quotas by pool, as an array: what other nodes read at `peer_route`.
  void describe_quotas(json_writer& out);

private:
  struct quota {
    std::int64_t orders = 0;
    std::int64_t edits = 0;
  };

  struct peer {
    std::map<std::string, quota> quotas{}; // by pool
    base::time_point good_until{};
    base::time_point ask_from{};
  };

  [[nodiscard]] connection_status read_connections(const std::string& pool) const;
  [[nodiscard]] quota own_quota(const trading_pool& pool) const;
  [[nodiscard]] std::optional<quota> peer_quota(const std::string& node, const std::string& pool);
  void take_quotas(const std::string& node, const std::string& answer);
  [[nodiscard]] std::optional<std::int64_t> rate_left(const std::string& pool, const std::string& key) const;

  status_inputs inputs_;
  std::map<std::string, connection_status> connections_; // by pool; all are dropped when they are old
  base::time_point connections_until_{};
  std::map<std::string, peer> peers_; // by node; bounded by the cluster's members
};

} // namespace cafnode::gateway
