#pragma once

#include "chaos/judge/testimony.hpp"
#include "chaos/life/world.hpp"
#include "chaos/plan/fault_order.hpp"

#include <vector>

namespace cafnode::chaos {

/// Adds how a node shows the nodes of its cluster; nothing where it is in none, or does not run.
void add_members(std::vector<shown_member>& into, computer& of);

/// Writes down for the judge what the nodes of a world show and tell.
class observer {
public:
  /// `where` outlives it.
  explicit observer(world& where) : world_{where} {}

  /// What the lists of all nodes show now. A node that does not run shows nothing.
  void look();

  /// A fault struck just now; it lasts for as long as its order says, unless it is healed.
  void note(const fault_order& fault);

  /// All that was told until now, which is at rest but for what happened last.
  [[nodiscard]] testimony told() const;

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
