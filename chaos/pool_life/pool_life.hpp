#pragma once

#include "chaos/judge/judge.hpp"
#include "chaos/pool_life/pool_hazards.hpp"
#include "chaos/pool_life/pool_plan.hpp"

namespace cafnode::chaos {

/// The rules whose verdicts count what they have checked; the others have teeth.
inline constexpr std::array<std::string_view, 8> pool_checks{"I1_I2",  "I3",     "I4_I5_I7", "I6",
                                                             "I8_I12", "I9_I10", "I11",      "place"};

struct pool_verdict {
  std::vector<violation> violations;
  std::map<std::string_view, std::size_t> teeth;
  std::uint64_t fingerprint = 0; // of the exchange's log
  std::string story;             // where it was asked for
  bool mutant_reached = false;
};

/// Real nodes, log, pools and ledgers against the simulator, in virtual time; the same plan gives the same.
[[nodiscard]] pool_verdict live_pool(const pool_life_plan& plan, bool tells = false);

} // namespace cafnode::chaos
