#pragma once

#include "runtime/base/time.hpp"
#include "runtime/consensus/log/value_table.hpp"

#include <functional>

namespace cafnode::cluster {

/// Somebody wants to know what has changed, from this node's copy of the log.
struct log_watch {
  consensus::log_index after = 0;
  std::string prefix;
  base::duration patience{}; // then it is told that nothing has

  /// Once, on any thread. None: too many watch.
  std::function<void(std::optional<consensus::changes>)> told;
};

} // namespace cafnode::cluster
