#pragma once

#include "chaos/plan/fault_flow.hpp"
#include "chaos/plan/order_flow.hpp"
#include "chaos/plan/world_plan.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// How much of everything lives have. One in six is shorter than this and has less, one in fifty is longer.
struct life_size {
  std::size_t nodes = 1;
  std::size_t connections = 6; // of all nodes
  std::size_t operations = 100;
  std::size_t faults = 10;
  std::chrono::milliseconds span{10'000}; // then all heals, and rest is awaited
  conf::venue venue = conf::venue::deribit;
};

/// One whole life as data: what is, what users ask for, what breaks. Made from a seed by streams that do not touch each
/// other, so that taking one part out leaves the others as they were.
struct life_plan {
  std::uint64_t seed = 0;
  life_size size; // of this life
  world_plan world;
  std::vector<user_operation> operations; // by time
  std::vector<other_operation> others;    // by time
  std::vector<planned_fault> faults;      // by time
  std::optional<fault_order> lasting;     // begins when all has healed, and stays
  std::string mutant;                     // of the product, that is on; empty: none
};

/// "c3", as the nodes of lives call their connections.
[[nodiscard]] std::string connection_name(std::size_t index);

[[nodiscard]] life_plan plan_of(std::uint64_t seed, const life_size& size);

/// Sends all its nodes through proxies, with faults of their own.
void add_proxies(life_plan& plan);

/// As text, a line for each thing, for people.
[[nodiscard]] std::string to_text(const life_plan& plan);

} // namespace cafnode::chaos
