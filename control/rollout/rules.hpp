#pragma once

#include "control/rollout/records.hpp"
#include "runtime/base/time.hpp"
#include "runtime/consensus/group/node_role.hpp"

#include <span>

namespace cafnode::control::rollout {

/// A node of the cluster, as the rollout sees it.
struct member {
  std::string name{};
  std::string region{};
  std::uint64_t life_id = 0;
  consensus::node_role role = consensus::node_role::standby;
  bool is_heard = true;
  bool is_gone = false; // it has left, or has not been heard for `loss_after`
  std::optional<node_report> report{};

  /// What it reported in this life; null: nothing yet.
  [[nodiscard]] const node_report* current_report() const noexcept {
    return report && report->life_id == life_id ? &*report : nullptr;
  }
};

inline constexpr std::chrono::seconds loss_after{2};
/// A node's stage may take this long beyond its health gate: it waits for orders, and then for its supervisors.
inline constexpr std::chrono::seconds stage_margin{45};

/// At most `bytes_max` bytes, cut between two characters.
[[nodiscard]] std::string shortened(std::string text, std::size_t bytes_max);

/// The latest version; null: there is none.
[[nodiscard]] const version* head_of(const cluster_state& state) noexcept;
[[nodiscard]] bool is_rolling(const cluster_state& state) noexcept;

/// The version that `node` must run now; null: none, so it keeps what it has.
[[nodiscard]] const version* target_of(const cluster_state& state, std::string_view node) noexcept;

/// `state` with `next` as its new head, under the next number.
[[nodiscard]] cluster_state with_version(cluster_state state, version next);

/// What the master knows when it decides.
struct rollout_view {
  std::span<const member> members;
  base::duration in_stage{};  // since the state last changed, or since this node became master
  std::string pool_trouble{}; // empty: the pools are healthy
  std::int64_t now_ms = 0;
};

/// The next state of a rollout; none: it waits, or there is no rollout. One node at a time is released, STANDBY before
/// HEDGE before MASTER. If one of them fails or is lost, a new version with the text of the last good one follows, and
/// all nodes take that at once. A node that is away before its turn is skipped, and catches up when it returns.
[[nodiscard]] std::optional<cluster_state> advance(const cluster_state& state, const rollout_view& view);

} // namespace cafnode::control::rollout
