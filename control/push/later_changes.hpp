#pragma once

#include "control/push/config_messages.hpp"

#include <optional>
#include <span>

namespace cafnode::control {

/// A version that is in force or was, and that is not the way back from a failed one.
struct past_change {
  std::uint64_t version = 0;
  std::string who;
  std::string why;
};

/// Refuses a rollback that would take back more than its author can have meant. With an index that is any change after
/// the index. Without one it is another author's change, unless only one change is taken back. `changes` are oldest
/// first. Pure.
[[nodiscard]] std::optional<config_answer> why_rollback_takes_more(const config_wish& rollback, std::uint64_t running,
                                                                   std::span<const past_change> changes);

} // namespace cafnode::control
