#pragma once

#include "chaos/plan/run_plan.hpp"
#include "chaos/run/run_history.hpp"
#include "chaos/run/world.hpp"

#include <array>
#include <functional>
#include <memory>

namespace cafnode::chaos {

/// What runs with hedges have to go through to prove anything: over a few hundred each is above zero.
inline constexpr auto hedge_hazards = std::to_array<std::string_view>(
    {"fills", "hedge_orders", "remainders", "owed_again", "taken_over", "hedge_proven_absent", "alarms",
     "hedges_at_limit", "wrong_size_held", "id_taken_in_other_pool", "both_pools_at_limit", "hedged_pool_flattened",
     "account_at_limit", "other_unit_refused"});

/// From `at` on, gives every node the mark prices that it asks for, but for that of `spared`.
void supply_hedge_marks(world& where, base::time_point at, std::string_view spared);

/// Carries out a run's hedge_plan: faults of the second exchange and of the node that hedges, halts, and new rules.
class hedge_load {
public:
  /// The plan has hedges, and `where` their exchange. Both outlive this. `strike` takes faults of the catalogue.
  hedge_load(world& where, const run_plan& plan, std::function<void(const fault_order&)> strike)
      : world_{where}, plan_{plan}, strike_{std::move(strike)} {}

  /// Before the nodes have come up.
  void start();
  /// Of the target pool. False: the plan has none. They hold if `limits_within` passes before the first fill.
  bool set_limits();
  static constexpr std::chrono::seconds limits_within{2};

  void take(const hedge_step& step);

  /// Of the target pool, and lifts its limits. A halt without an answer may take effect after its resume, so ask more
  /// than once.
  void resume();

  /// Whether all nodes know both pools and the rule, and no hedge order is open.
  [[nodiscard]] bool is_at_rest() const;

  /// Moves all that is of the second exchange into the history's part for hedges, and adds the hazards.
  void record(run_history& into) const;

private:
  void change_order_max();
  void lift_halt();
  void strike_target(const fault_order& fault);

  world& world_;
  const run_plan& plan_;
  std::function<void(const fault_order&)> strike_;
  std::shared_ptr<bool> has_limits_ = std::make_shared<bool>(); // a node may answer after this has gone
  std::optional<std::int64_t> lifted_us_;
};

} // namespace cafnode::chaos
