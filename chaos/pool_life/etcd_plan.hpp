#pragma once

#include "chaos/driver/mutant.hpp"
#include "chaos/life/world.hpp"
#include "chaos/pool_life/pool_plan.hpp"

#include <array>

namespace cafnode::chaos {

inline constexpr std::array etcd_mutants{
    driver::mutant{"etcd_write_unfenced", "runtime/consensus/etcd/log_writer.cpp", "writes without conditions"},
    driver::mutant{"etcd_renewal_unfenced", "runtime/consensus/etcd/log_writer.cpp", "renews a lease without its claim",
                   "I6_two_masters"},
    driver::mutant{"etcd_lease_not_awaited", "runtime/consensus/etcd/log_writer.cpp",
                   "acts before the last master's lease has ended", "I6_two_masters"},
    driver::mutant{"etcd_gap_ignored", "runtime/consensus/etcd/log_mirror.cpp",
                   "goes on after its watch has left a revision out"},
};

/// Puts the log of this run on etcd. A storm also gets faults of etcd.
void move_to_etcd(pool_life_plan& plan);

/// Each is told in `lines` when it strikes; all outlive that. Gives when the last one is over.
[[nodiscard]] base::time_point schedule_etcd_faults(world& in, const std::vector<planned_etcd_fault>& faults,
                                                    base::time_point begins,
                                                    std::multimap<std::int64_t, std::string>& lines);

} // namespace cafnode::chaos
