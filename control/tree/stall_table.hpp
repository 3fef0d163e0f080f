#pragma once

#include "supervisors/event.hpp"

#include <map>
#include <mutex>
#include <string>
#include <vector>

namespace cafnode::control {

/// What stands still in a node now, in sentences for the operator. Reading it waits for no actor. Any thread.
class stall_table {
public:
  /// At most so many stalled children are named, and raise an alert each.
  static constexpr std::size_t named_max = 8;

  /// A child stands still from its `child_stalled` until it has ended or is given up.
  void take(const supervision::event& happened);

  /// What the node's watchdog has found at its last look. No supervisor can replace a root or a thread.
  void set_unsupervised(std::vector<std::string> roots, std::vector<std::string> threads);

  /// Empty: nothing stands still.
  [[nodiscard]] std::vector<std::string> sentences() const;

  [[nodiscard]] std::size_t stalled_children() const;

  /// Whoever reads the trading state may then wait without end.
  [[nodiscard]] bool has_stuck_thread() const;

private:
  mutable std::mutex mutex_;
  std::map<std::string, std::uint32_t> children_; // the incarnations, by path; bounded by the tree
  std::vector<std::string> roots_;
  std::vector<std::string> threads_;
};

} // namespace cafnode::control
