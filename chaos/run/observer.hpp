#pragma once

#include "chaos/judge/judge.hpp"
#include "chaos/judge/testimony.hpp"
#include "chaos/plan/fault_order.hpp"
#include "chaos/pool/pool_judge.hpp"
#include "chaos/run/world.hpp"

#include <vector>

namespace cafnode::chaos {

/// Adds how a node shows the nodes of its cluster; nothing where it is in none, or does not run.
void add_members(std::vector<shown_member>& into, computer& of);

/// Of a node that runs, stands not still and has its lease; null: this one is none.
[[nodiscard]] const pool::pool_picture* picture_at(world& where, computer& node);
/// Of the one of them that has read most.
[[nodiscard]] const pool::pool_picture* picture_of(world& where);
/// Orders of a connection that neither rest nor are over.
[[nodiscard]] std::size_t unsettled_of(const pool::pool_picture& picture, const std::string& connection);

/// The first sum or index that a node's own check finds wrong; none: all are right.
[[nodiscard]] std::optional<violation> verify_nodes(world& where);

/// Writes down for the judge what the nodes of a world show and tell.
class observer {
public:
  /// `where` outlives it.
  explicit observer(world& where) : world_{where} {}

  /// What the lists of all nodes show now. A node that does not run shows nothing. A pool's orders are those of the
  /// node that has read most of the log.
  void look();

  /// A fault struck just now; it lasts for as long as its order says, unless it is healed.
  void note(const fault_order& fault);

  /// All that lasts, but for bans, was healed just now.
  void note_healed();

  /// All that was told until now, which is at rest but for what happened last.
  [[nodiscard]] testimony told() const;

  /// What each node shows now of the world's pool, beside what its users know.
  [[nodiscard]] pool_testimony told_of_pool(std::span<const pool_order> orders) const;

  void forget() {
    looks_ = {};
    troubles_ = {};
  }

private:
  world& world_;
  std::vector<shown_lists> looks_;
  std::vector<trouble> troubles_;
};

} // namespace cafnode::chaos
