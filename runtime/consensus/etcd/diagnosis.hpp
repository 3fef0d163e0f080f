#pragma once

#include "runtime/consensus/etcd/log_mirror.hpp"
#include "runtime/consensus/etcd/peer_table.hpp"

namespace cafnode::consensus::etcd {

/// What the operator is told about a log on etcd: the cause, and what to do.
struct diagnosis {
  const context& shared;
  const log_mirror& mirror;
  const peer_table& peers;

  /// The node whose backup of another log keeps this one from starting the log in etcd, with its old keys and limits.
  /// Null once there was a master: a stray node must not stop a cluster that runs.
  [[nodiscard]] const peer* awaited_restore() const;

  /// What keeps this node from being master until a person acts; empty: nothing.
  [[nodiscard]] std::string obstacle() const;

  /// That, or what else a person has to mend; empty: nothing.
  [[nodiscard]] std::string trouble() const;

  /// Why etcd does not answer; empty: it does.
  [[nodiscard]] std::string outage() const;

  /// What `log recover` would do here.
  [[nodiscard]] std::string recovery() const;
};

/// What to do about a failure.
[[nodiscard]] std::string remedy_for(const failure& why);

} // namespace cafnode::consensus::etcd
