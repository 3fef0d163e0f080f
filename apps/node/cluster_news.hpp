#pragma once

#include "actors/session/board.hpp"
#include "control/telemetry/telemetry.hpp"
#include "runtime/cluster/members/membership.hpp"

namespace cafnode::node {

/// How many connections this node has, and how soon it answers heartbeats.
void add_connections(cluster::health& how, const session::board& board);

/// Tells operators that another node is up, down, or in between.
void tell_member(control::telemetry& told, const cluster::member_row& row, std::optional<cluster::member_state> before,
                 base::moment now);

} // namespace cafnode::node
