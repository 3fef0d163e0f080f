#pragma once

#include "runtime/cluster/members/membership.hpp"
#include "runtime/observe/event.hpp"

#include <string>

namespace cafnode::control {

/// The id of a life as users see it: sixteen hexadecimal digits.
[[nodiscard]] std::string incarnation_text(std::uint64_t life_id);

/// `node_changed`: its subject is the other node, its cause what the new state means. Without `before` this run of it
/// was not known.
[[nodiscard]] observe::event to_event(const cluster::member_row& row, std::optional<cluster::member_state> before,
                                      base::moment at);

} // namespace cafnode::control
