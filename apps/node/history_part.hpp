#pragma once

#include "apps/node/housekeeping.hpp"
#include "control/control_actions.hpp"

namespace cafnode::node {

/// Gives a node its history. The thread reads the trading state and asks other nodes, so this goes before both.
class history_part {
public:
  /// Before the views are copied. `sight` outlives it.
  history_part(node_sight& sight, housekeeping_inputs inputs);
  history_part(const history_part&) = delete;
  history_part& operator=(const history_part&) = delete;
  ~history_part();

  void use_cluster(decltype(control::control_actions::ask_node) ask_node) { ask_node_ = std::move(ask_node); }

  [[nodiscard]] const std::shared_ptr<node::housekeeping>& housekeeping() const noexcept { return housekeeping_; }

  /// Once the node has joined its cluster and opened its ledgers.
  void start(std::shared_ptr<const orders::order_records> records, std::uint64_t seed);

private:
  node_sight& sight_;
  std::string state_folder_;
  std::shared_ptr<node::housekeeping> housekeeping_;
  decltype(control::control_actions::ask_node) ask_node_;
};

} // namespace cafnode::node
