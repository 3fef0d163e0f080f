#pragma once

#include "conf/fault.hpp"
#include "control/rollout/log_copy.hpp"
#include "control/rollout/rules.hpp"

namespace cafnode::control::rollout {

/// What one node said of a trial.
struct trial_result {
  member node;
  std::optional<trial_answer> answer; // none: it is away, and takes the version when it returns
};

/// Where a node stands: "synced", "pending", "applying", "nack", "differs" or "away".
[[nodiscard]] std::string_view standing_of(const member& node, const cluster_state& state) noexcept;

[[nodiscard]] std::string status_json(const cluster_state& state, std::span<const member> members);
[[nodiscard]] std::string history_json(const cluster_state& state);
[[nodiscard]] std::string version_json(const version& which, std::string_view text);
[[nodiscard]] std::string plan_json(std::uint64_t index, std::string_view hash, std::span<const trial_result> results,
                                    const std::vector<conf::fault>& warnings);
/// `result` is "applied", "unchanged" or "rolling". `plan` is from plan_json, or empty.
[[nodiscard]] std::string report_json(std::string_view result, std::uint64_t number, std::span<const member> members,
                                      const cluster_state& state, base::duration took, std::string_view plan);

/// A node's plan, with its lists cut to fit one value of the log; its counts stay whole.
struct plan_summary {
  std::string json;
  bool changes = false;
  std::string obstacle{}; // orders that stand against it; empty: none
};

[[nodiscard]] plan_summary summarize_plan(std::string_view json);

/// The first pool that a node's plan removes; empty: none.
[[nodiscard]] std::string pool_removed_by(std::string_view plan);

/// What the rollout needs of a node's own configuration status.
struct local_status {
  std::uint64_t version = 0;
  std::uint32_t after_restart = 0;
  bool differs = false;
};

[[nodiscard]] local_status local_status_of(std::string_view json);

} // namespace cafnode::control::rollout
