#pragma once

#include "runtime/cluster/beats/beat_role.hpp"

#include <algorithm>
#include <span>
#include <string_view>

namespace cafnode::cluster {

/// One of a group, by its last heartbeat.
struct voice {
  std::string_view name;
  bool is_heard = false;
  beat_role role;
};

/// What heartbeats say of the leader of the latest term. A suspicion, and no more.
struct master_sight {
  std::uint64_t term = 0;
  bool is_online = false;
  bool should_take_over =
      false; // most of the group miss it, and of all who are heard the one who looks has the first name
};

/// `group` begins with the one who looks, and has those who are not heard, too. Pure.
[[nodiscard]] inline master_sight look_for_master(std::span<const voice> group) {
  master_sight seen;
  for (const auto& each : group)
    seen.term = std::max(seen.term, each.role.term);
  std::size_t missing = 0;
  bool is_first = true;
  for (const auto& [name, is_heard, role] : group) {
    seen.is_online = seen.is_online || (is_heard && role.leads && role.has_quorum && role.term == seen.term);
    missing += is_heard && role.suspects != 0 && role.suspects >= seen.term ? 1 : 0;
    // One that is heard and has not said so yet may, in a moment: two must not take it for their turn.
    is_first = is_first && !(is_heard && name < group.front().name);
  }
  seen.should_take_over = !seen.is_online && is_first && group.front().role.suspects != 0 && 2 * missing > group.size();
  return seen;
}

} // namespace cafnode::cluster
