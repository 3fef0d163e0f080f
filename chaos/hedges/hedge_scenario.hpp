#pragma once

#include "chaos/plan/fault_order.hpp"
#include "chaos/plan/user_operation.hpp"
#include "chaos/plan/world_plan.hpp"

namespace cafnode::chaos {

inline constexpr std::string_view target_pool = "hedger";
inline constexpr std::uint16_t target_port = 9444;

enum class hedge_step_kind : std::uint8_t {
  fault,           // of the catalogue: on nodes, their links, or the first exchange
  target_fault,    // on the second exchange
  executor_fault,  // on the node that has the first live connection of the target pool
  halt,            // of the target pool, for the time of the fault
  change_order_max // on one node after the other
};

struct hedge_step {
  std::chrono::microseconds at{};
  hedge_step_kind kind = hedge_step_kind::fault;
  fault_order fault{};
};

/// One run of a cluster whose pool trades on one exchange and hedges on another. Times count from when it is healthy.
struct hedge_scenario {
  std::uint64_t seed = 0;
  world_plan world{};  // its pool has the rule, and its nodes have the second exchange
  world_plan target{}; // describes the second exchange
  std::chrono::milliseconds span{};
  std::vector<user_operation> operations{};
  std::vector<hedge_step> steps{};
  std::string mutant{};

  [[nodiscard]] const conf::hedge_rule& rule() const { return world.pool->rules.hedges.front(); }
};

/// A venue that is not given is drawn; the two differ.
[[nodiscard]] hedge_scenario draw_hedge_scenario(std::uint64_t seed, std::optional<conf::venue> from,
                                                 std::optional<conf::venue> to);

} // namespace cafnode::chaos
