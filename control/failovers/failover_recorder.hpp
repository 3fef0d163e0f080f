#pragma once

#include "runtime/cluster/master/log_watch.hpp"
#include "runtime/consensus/group/wish.hpp"
#include "supervisors/child_spec.hpp"

#include <functional>
#include <memory>

namespace cafnode::pool {
class pool_board;
} // namespace cafnode::pool

namespace cafnode::process {
class home;
} // namespace cafnode::process

namespace cafnode::control {

class failover_board;

struct failover_inputs {
  std::shared_ptr<failover_board> board;
  std::shared_ptr<const pool::pool_board> pools;
  std::function<void(consensus::wish, consensus::on_answer)> ask_log;
  std::function<void(cluster::log_watch)> watch_log;
};

/// The actor `cluster/failovers`, which carries records between the board and the log.
[[nodiscard]] supervision::child_spec failover_recorder_child(process::home& home, failover_inputs inputs);

} // namespace cafnode::control
