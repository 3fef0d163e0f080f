#pragma once

#include "runtime/consensus/etcd/log_mirror.hpp"
#include "runtime/consensus/etcd/peer_table.hpp"

namespace cafnode::consensus::etcd {

/// Decides when this node claims the master key, and sends the claim. The mirror shows whether it was committed.
class claimant {
public:
  /// All outlive it.
  claimant(context& shared, const log_mirror& mirror, const peer_table& peers)
      : shared_{shared}, mirror_{mirror}, peers_{peers}, calls_{shared} {}

  /// While this node is not master; `may_claim`: nothing speaks against it. Gives when there is more to do.
  time_point turn(bool may_claim);

  /// The claim that would replace the present one, `leap` epochs later. It names the longest lease that may be open.
  [[nodiscard]] claim next_claim(term_number leap = 1, term_number epoch_least = 0) const;

  /// Of this node's last claim.
  [[nodiscard]] const election& attempt() const noexcept { return attempt_; }

private:
  [[nodiscard]] std::pair<time_point, candidacy> claim_time() const;
  [[nodiscard]] duration rank_delay() const;

  context& shared_;
  const log_mirror& mirror_;
  const peer_table& peers_;
  call_scope calls_;
  revision_number claim_seen_ = -1;
  bool was_heard_ = false;                 // the present master, as one
  time_point last_heard_{};                // or since when its claim is known
  std::optional<time_point> missed_since_; // by most nodes
  time_point retry_from_{};
  election attempt_{};
};

} // namespace cafnode::consensus::etcd
