#pragma once

#include "runtime/cluster/members/member.hpp"
#include "runtime/virtual/virtual_world.hpp"

namespace cafnode::chaos {

/// Who has written, by its node and the id of that one's life.
using letter_function = std::function<void(std::string from, std::uint64_t life_id)>;

/// Starts a user of distributed actors: it finds its like on each of the other `nodes` by name, watches it, and writes
/// to it three times a second.
void start_pen_pal(virtual_time::virtual_world& world, const cluster::member& self,
                   const std::vector<std::string>& nodes, letter_function on_letter);

} // namespace cafnode::chaos
