#pragma once

#include "chaos/plan/fault_order.hpp"
#include "chaos/plan/order_flow.hpp"
#include "chaos/ways/distances.hpp"
#include "conf/document.hpp"
#include "conf/node_config.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// What a check looks at.
enum class looks_at : std::uint8_t {
  connection, // in which phase connections are
  actor,      // in which state actors of the supervisor tree are
  event,      // how often something happened
  count,      // a figure that every world has: see count_names()
  metric,     // a metric of the node, summed over its labels
  node,       // in which state other nodes show it
};

/// Something that can be seen to be so or not.
struct script_check {
  std::string id;
  looks_at subject = looks_at::connection;
  std::string name;  // "c1", "c1/order_gate", "link_closed", "orders_in_doubt"
  std::string state; // of a connection or an actor; "live", "running"
  std::string of;    // of an event: whose, as actors are named; of a node: who sees it so; empty: all
  std::optional<std::uint64_t> at_least;
  std::optional<std::uint64_t> at_most;
  std::optional<std::uint64_t> rises_at_most; // of a figure: above what it was before the first step
  conf::position where;                       // in the text
};

/// When an expectation has to be so; times count from when the fault held.
enum class bound : std::uint8_t { within, never_within, throughout };

struct script_expectation {
  script_check what;
  bound when = bound::within;
  std::chrono::milliseconds span{0};
};

/// A time between two, drawn anew each time; often both are the same.
struct span_range {
  std::chrono::milliseconds least{0};
  std::chrono::milliseconds most{0};
};

struct script_fault {
  fault_order what; // its target as the script has it; see pattern_of()
  conf::position where;
  bool picks_one = false; // of the actors that the target names
};

/// One thing after the other, unless `at` says when.
struct script_step {
  std::string id;
  std::optional<std::chrono::microseconds> at; // since the steps began
  std::chrono::milliseconds wait{0};
  std::vector<script_fault> faults; // all at once
  std::vector<script_expectation> expects;
  conf::position where;
};

/// One kind of fault that random steps may have.
struct random_fault {
  script_fault what; // of several targets that match, one is drawn
  span_range lasts;
  std::uint64_t weight = 1;
};

/// Faults from the seed, in place of steps.
struct random_steps {
  std::chrono::milliseconds lasts{0};
  span_range every{std::chrono::seconds{2}, std::chrono::seconds{8}};
  std::size_t at_once = 2;
  std::vector<random_fault> faults; // none: there are no random steps
};

/// One fault for each kind of actor in the live trees, in place of steps.
struct sweep_steps {
  script_fault fault;                       // its target limits the sweep to these actors, and what is below them
  std::chrono::milliseconds within{30'000}; // for each recovery
};

/// What users do all the while: drawn from the seed, or a list.
struct script_workload : request_mix {
  std::vector<user_operation> operations; // by time since the steps began
};

/// What the script is played on, where the runner makes it.
struct script_stage {
  std::size_t connections = 4;
  std::size_t accounts = 1;
  std::string exchange_settings = "{}"; // JSON
  std::size_t nodes = 1;                // the first has the connections, the others are its neighbours in a cluster
  distances apart = distances::none;
  bool is_metro = false;                   // the first three nodes are in one region, and vote
  std::optional<conf::pool_config> pool{}; // the connections are those of a pool, on whichever nodes
  std::size_t proxies = 0;                 // that all connections go through
  conf::venue venue = conf::venue::deribit;
  bool has_program = false;     // on real processes, the shipped maker runs beside each node
  bool has_small_disks = false; // each node has a file system of its own, which disk_fills can fill
};

struct steady_state {
  std::chrono::milliseconds within{60'000};
  std::chrono::milliseconds hold{1'000};
  std::vector<script_check> checks;
  bool has_default_checks = false; // the script names none
};

/// A whole script as data.
struct script {
  std::string name;
  std::string description;
  std::uint64_t seed = 1;
  std::chrono::milliseconds timeout{600'000};
  script_stage stage;
  steady_state steady;
  std::vector<script_check> guard;      // broken: the run is given up, and all is healed
  std::vector<script_check> invariants; // hold at every look, from the first step to the end
  script_workload workload;
  std::vector<script_step> steps;
  random_steps random;
  std::chrono::milliseconds heal_within{30'000};
  std::string text; // as it was written
  std::optional<sweep_steps> sweep{};
  bool is_on_running_cluster = false; // so `stage` does not say what is there
};

} // namespace cafnode::chaos
