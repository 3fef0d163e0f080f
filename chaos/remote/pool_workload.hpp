#pragma once

#include "chaos/remote/own_orders.hpp"
#include "chaos/remote/remote_cluster.hpp"
#include "chaos/stage/pool_crowd.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// A workload on a pool. Where others use the pool too, it knows its orders by the prefix of their IDs, and edits,
/// cancels and is checked on those alone. On launched nodes the prefix is empty, and users ask any node. One thread.
class pool_workload {
public:
  /// `cluster` outlives it. `trader` is the first node with a token that may trade.
  pool_workload(const remote_cluster& cluster, const api_address& trader, const seen_pool& pool, std::string id_prefix,
                std::uint64_t seed, simulated_market market);

  void ask(user_operation wanted);

  /// Requests without an answer yet.
  [[nodiscard]] std::size_t waiting() { return users_.waiting(); }

  [[nodiscard]] std::size_t unanswered() const noexcept { return users_.unanswered(); }

  /// Waits for the answers, and reads the lists of each node that answers.
  [[nodiscard]] pool_testimony told();

  /// After `told`.
  [[nodiscard]] const order_marks& marks() const noexcept { return marks_; }

  /// Cancels its open orders and waits until none is listed. Gives what stays anyway, a sentence each.
  [[nodiscard]] std::vector<std::string> cancel_all(std::chrono::milliseconds patience);

private:
  [[nodiscard]] std::optional<pool_lists> lists_of(const std::string& node);

  const remote_cluster& cluster_;
  const json_caller trader_;
  const std::string id_prefix_;
  const std::size_t connections_;
  std::int64_t fills_before_ = 0; // the number of the last one before the run
  order_marks marks_;
  pool_crowd users_;
};

} // namespace cafnode::chaos
