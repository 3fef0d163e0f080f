#pragma once

#include "runtime/cluster/beats/detector.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/links/link_desk.hpp"
#include "supervisors/child_spec.hpp"

#include <functional>
#include <memory>

namespace cafnode::cluster {

class cluster_log;

/// Answers a question of another node, later and from any thread, once.
using answer_function = std::function<void(const std::string& question, std::function<void(std::string)> answered)>;

/// What an agent works with. The desks and the detector outlive it; each function may be empty, and is quick.
struct agent_inputs {
  member self;
  std::vector<std::string> seeds;
  std::vector<std::string> remembered; // by an earlier run
  std::uint64_t seed = 1;
  link_desk* links = nullptr;
  detector* beats = nullptr;
  cluster_log* log = nullptr; // null: the node has no part in the log
  std::shared_ptr<cluster_board> board;
  std::function<health()> feel;         // how this node does
  std::function<std::string()> trouble; // what is wrong with this node's own certificate
  answer_function answer;

  /// Hears of each member whose state has changed, and of each new run of one, which had none before.
  std::function<void(const member_row& now, std::optional<member_state> before)> on_change;

  /// Hears where the others are, to begin with after a restart.
  std::function<void(const std::vector<std::string>& addresses)> remember;

  /// The time that this node has heard from exchanges, in Unix ms, and the hearer of other nodes' such times.
  std::function<std::optional<std::int64_t>()> exchange_time;
  std::function<void(const std::string& node, std::int64_t exchange_ms)> on_exchange_time;

  /// What stands on the links and the log: started after them, and stopped before.
  std::vector<supervision::child_spec> tenants;
};

} // namespace cafnode::cluster
