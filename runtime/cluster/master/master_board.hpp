#pragma once

#include "runtime/base/lease.hpp"
#include "runtime/consensus/group/log_status.hpp"

#include <atomic>

namespace cafnode::cluster {

/// Where a node shows what it knows of the log and its master. Any thread.
class master_board {
public:
  /// `lease_clock` outlives it.
  explicit master_board(const base::clock_source& lease_clock) : lease{lease_clock} {}

  base::lease_cell lease;
  std::string folder;                      // of the log; empty: it is kept in memory. Set before anybody looks.
  std::atomic<std::uint64_t> takeovers{0}; // by this node
  std::atomic<std::uint64_t> lapses{0};    // of its lease, while it went on leading
  std::atomic<std::uint64_t> dropped{0};   // packets that were not understood, or found no room

  void show(consensus::log_status status) {
    const std::lock_guard guard{mutex_};
    latest_ = std::move(status);
    shown_at_ = lease.now();
  }

  /// MASTER only while the lease holds at this very moment, however old the rest is.
  [[nodiscard]] consensus::log_status latest() const {
    std::unique_lock guard{mutex_};
    auto status = latest_;
    const bool is_old = lease.now() - shown_at_ > std::chrono::seconds{1};
    guard.unlock();
    if (is_old || (status.role == consensus::node_role::master && lease.left().epoch != status.term)) {
      status.role = consensus::node_role::standby;
      status.master.clear();
      status.why_not = is_old ? "this node's log does not run: see `cafctl sup show cluster/log`"
                              : "this node's lease has just run out";
      for (auto& each : status.seats)
        each.role = consensus::node_role::standby;
    }
    return status;
  }

private:
  mutable std::mutex mutex_;
  consensus::log_status latest_;
  base::time_point shown_at_{};
};

} // namespace cafnode::cluster
