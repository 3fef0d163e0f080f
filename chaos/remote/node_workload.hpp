#pragma once

#include "chaos/remote/remote_cluster.hpp"
#include "chaos/stage/crowd.hpp"
#include "chaos/stage/list_history.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// A workload on the first node's own connections, where there is no pool, and what the checker needs to know of that
/// node. One thread.
class node_workload {
public:
  static constexpr std::size_t events_max = 1'000'000;

  /// `cluster` outlives it. `trader` is the first node with a token that may trade. IDs are `id_stem`, a dash and a
  /// number.
  node_workload(const remote_cluster& cluster, const api_address& trader, const node_snapshot& node,
                const std::string& id_stem, simulated_market market);

  void ask(std::size_t index, user_operation wanted);

  /// An event of any node, under that node's own names.
  void note(const told_event& happened);

  void note(trouble injected) { told_.troubles.push_back(std::move(injected)); }

  /// Samples the node's orders when that is due. `members` is how all nodes see each other.
  void look(const node_snapshot& node, const std::vector<shown_member>& members);

  [[nodiscard]] testimony told() const;

  [[nodiscard]] std::size_t unanswered() const;

  /// Cancels its open orders. Gives what stays anyway, a sentence each.
  [[nodiscard]] std::vector<std::string> cancel_all(std::chrono::milliseconds patience);

private:
  const remote_cluster& cluster_;
  const std::vector<std::string> connections_;
  const bool is_clustered_;
  const json_caller trader_;
  crowd users_;
  list_history lists_;
  testimony told_;
};

} // namespace cafnode::chaos
