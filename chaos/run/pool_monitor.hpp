#pragma once

#include "chaos/plan/run_plan.hpp"
#include "chaos/run/cancel_clock.hpp"
#include "chaos/run/run_history.hpp"
#include "chaos/run/world.hpp"

#include <array>

namespace cafnode::chaos {

/// What runs of a pool have to go through to prove anything: over a thousand each is above zero.
inline constexpr auto pool_hazards = std::to_array<std::string_view>(
    {"orders", "placed_again", "replaced", "moved", "adopted", "proven_absent", "refused_by_valid_until",
     "stopped_by_fence", "hedged", "distributed", "found_without_record", "held_to_bound", "cancel_held_to_bound",
     "cancel_took_a_second"});

/// The groups of the pools' own rules that count what they have checked.
inline constexpr auto pool_checks =
    std::to_array<std::string_view>({"I1_I2", "I3", "I4_I5_I7", "I8_I12", "I9_I10", "I11", "place"});

/// Watches the pools of a world for what no log shows: quotas, spares, what a node knew when it sent an order, and the
/// time that a takeover or a cancel needs.
class pool_monitor {
public:
  /// `where` has a pool. Both outlive this.
  pool_monitor(world& where, const run_plan& plan) : world_{where}, plan_{plan} {}

  /// Checks what must hold at every moment. Call it often.
  void look();

  /// A fault is about to strike.
  void expect(const fault_order& fault);

  /// Whether all connections take orders on all nodes' word, and no order is on its way.
  [[nodiscard]] bool is_at_rest() const;

  /// How long the pool has said that it needs after the run's only loss; none: there was no such loss.
  [[nodiscard]] std::optional<base::duration> stated_bound() const noexcept { return bound_; }

  /// Whether the connections of the lost nodes are live elsewhere, with their orders.
  [[nodiscard]] bool has_recovered() const;

  /// What strategies may expect of this run.
  [[nodiscard]] strategy_bounds bounds_for_strategies() const;

  /// Adds the rules that were broken and the hazards that occurred, and drops the phases of sessions that need not be
  /// live: spares, and connections that a push has retired or undone.
  void record(run_history& into) const;

private:
  void check_shares();
  void check_spares();

  world& world_;
  const run_plan& plan_;
  cancel_clock cancels_{world_};
  std::vector<violation> broken_;
  std::size_t spare_counts_ = 0;
  std::vector<std::pair<std::int64_t, std::int64_t>> outages_; // from and to: a connection may not be live
  std::vector<std::string> lost_;
  std::optional<base::duration> bound_;
  std::map<std::string, std::uint64_t> owed_; // of each lost connection, its last order
};

} // namespace cafnode::chaos
