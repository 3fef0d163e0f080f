#pragma once

#include "chaos/driver/mutant.hpp"

#include <array>

namespace cafnode::chaos {

/// A wrong behaviour of a cluster's membership that can be switched on: what the lives have to notice.
using member_mutant = driver::mutant;

inline constexpr std::array member_mutants{
    member_mutant{"dead_life_believed", "runtime/cluster/members/membership.cpp",
                  "believes what was last said, also of an earlier run of the node", 3},
    member_mutant{"own_past_unanswered", "runtime/cluster/members/membership.cpp",
                  "does not contradict when an earlier run of itself is taken for the later one", 15},
    member_mutant{"forgotten_returns", "runtime/cluster/members/membership.cpp",
                  "takes a forgotten node in again because others still speak of it", 1},
    member_mutant{"living_replaced", "runtime/cluster/members/membership.cpp",
                  "lets go of a node that is linked and well when another one takes its name elsewhere", 81},
    member_mutant{"down_by_one_voice", "runtime/cluster/members/membership_states.cpp",
                  "calls a node down although others reach it", 26},
    member_mutant{"first_seed_address_only", "runtime/cluster/members/seed_names.cpp",
                  "dials only the first address of a seed name", 2},
    member_mutant{"unresolved_seed_ignored", "runtime/cluster/members/seed_names.cpp",
                  "counts a seed name that has not been resolved as answered", 2},
};

} // namespace cafnode::chaos
