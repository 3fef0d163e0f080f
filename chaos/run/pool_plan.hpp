#pragma once

#include "chaos/plan/run_plan.hpp"

namespace cafnode::chaos {

/// On Deribit, nodes keep spares in every run without proxies from this seed to the next constant.
inline constexpr std::uint64_t spare_seeds_from = 8'000'000;
/// Strategies trade in every run from this seed to push_seeds_from, and in one in four elsewhere.
inline constexpr std::uint64_t strategy_seeds_from = 10'000'000;
/// Among those, each run from this seed to halt_seeds_from has a direct pool, and loses its home or times its
/// answers. Elsewhere a third of the runs with strategies has a direct pool, and one in eight is such a run.
inline constexpr std::uint64_t direct_seeds_from = 12'000'000;
/// Among those, each run from this seed to halt_seeds_from is an aimed one, as is one in eight before.
inline constexpr std::uint64_t aimed_seeds_from = 14'000'000;
/// Among the aimed runs, each from this seed to reconnect_seeds_from loses an order that only a family's lists have.
inline constexpr std::uint64_t family_seeds_from = 14'400'000;
/// Among the aimed runs, the home reconnects in each from this seed on, and is not lost.
inline constexpr std::uint64_t reconnect_seeds_from = 14'500'000;
/// Among the runs with strategies, each from this seed on has one fault, which meets a halt or a cancel timer at the
/// worst moment.
inline constexpr std::uint64_t halt_seeds_from = 15'000'000;

/// Configurations are pushed in every run from this seed to proxy_seeds_from, with strategies in one in four;
/// elsewhere in one in sixteen.
inline constexpr std::uint64_t push_seeds_from = 20'000'000;

/// The instrument list of that venue comes late, for longer than a pool needs to come up.
[[nodiscard]] fault_order draw_late_list(base::rng& chance, conf::venue venue);

/// One of the faults of which a storm is made.
[[nodiscard]] fault_order draw_storm_fault(base::rng& chance, const world_plan& world);

/// Three or five nodes in two or three regions.
[[nodiscard]] run_plan draw_pool_plan(std::uint64_t seed, conf::venue venue = conf::venue::deribit);

} // namespace cafnode::chaos
