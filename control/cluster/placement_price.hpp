#pragma once

#include "runtime/cluster/cluster_board.hpp"
#include "runtime/consensus/group/log_status.hpp"

namespace cafnode::control {

/// What a choice of voters costs, by the round trips that the nodes have measured and the time that a disk takes.
struct placement_price {
  std::vector<std::string> voters; // the master first
  base::duration commit{};
  std::optional<base::duration> takeover; // none: nobody could
  bool survives_region = false;           // whichever is lost
};

/// None: not all round trips between them are known. Pure.
[[nodiscard]] std::optional<placement_price>
price_of(const consensus::roster& members, const consensus::log_status& log, const cluster::cluster_view& view);

/// The roster that there is where it is of this placement, else the one that these nodes would found; none: too few.
[[nodiscard]] std::optional<consensus::roster> roster_for(bool is_metro, const consensus::log_status& log);

} // namespace cafnode::control
