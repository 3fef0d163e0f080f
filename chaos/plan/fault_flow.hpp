#pragma once

#include "chaos/plan/fault_order.hpp"
#include "chaos/plan/user_operation.hpp"
#include "chaos/plan/world_plan.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// A fault of a life, and when it strikes.
struct planned_fault {
  std::chrono::microseconds at{};
  fault_order what;
};

/// What breaks in the first `span` of a life, by time. Which kinds there are is drawn for each seed: some hide others.
/// Half of them strike where a user waits for an answer. Two out of three come in pairs close together, some of those
/// twice on the same target. Each has its own stream.
[[nodiscard]] std::vector<planned_fault> draw_faults(std::uint64_t seed, std::size_t count,
                                                     std::chrono::milliseconds span, const world_plan& world,
                                                     const std::vector<user_operation>& operations);

/// In one life of six that has faults: the state is copied, orders are lost and placed again, and the copy is put back.
void add_rollback(std::vector<planned_fault>& faults, std::uint64_t seed, std::chrono::milliseconds span);

/// What stays broken at the end of one life in five, and must not matter; none: all heals.
[[nodiscard]] std::optional<fault_order> draw_lasting_fault(std::uint64_t seed, const world_plan& world);

/// The types of faults that lives have; each occurs within a few hundred seeds.
[[nodiscard]] std::vector<std::string> drawn_fault_types(conf::venue venue = conf::venue::deribit);

} // namespace cafnode::chaos
