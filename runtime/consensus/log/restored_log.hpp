#pragma once

#include "runtime/consensus/log/kept_state.hpp"

#include <chrono>

namespace cafnode::consensus {

/// What a backup has of a log.
struct saved_log {
  std::string cluster;
  log_name name;
  position at;
  std::vector<shared_value> values{};
};

/// The state of a member that goes on from a backup as the only voter. Terms, revisions and the count of recoveries
/// skip more than the log can have used in the `age` of the backup, even if it was recovered or restored meanwhile: so
/// every copy of it that returns is the older one.
[[nodiscard]] kept_state restored_log(saved_log saved, const seat& voter, std::chrono::seconds age);

} // namespace cafnode::consensus
