#pragma once

#include "chaos/plan/fault_flow.hpp"
#include "chaos/plan/order_flow.hpp"
#include "chaos/plan/push_plan.hpp"
#include "chaos/plan/world_plan.hpp"
#include "chaos/strategies/strategy_plan.hpp"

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

/// How hard a run is on a pool. The milder moods are held to more rules.
enum class pool_mood : std::uint8_t {
  gentle,   // moves, drains and restarts: no order loses its place
  one_loss, // all is live again within the time that was stated
  storm
};

/// Orders a second at which no request of a run waits for the account's rate limit.
inline constexpr std::int64_t ample_rate = 200;

/// The pool that takes the hedge orders, and the port of its exchange.
inline constexpr std::string_view target_pool = "hedger";
inline constexpr std::uint16_t target_port = 9444;

enum class hedge_step_kind : std::uint8_t {
  target_fault,    // on the second exchange
  executor_fault,  // on the node that has the first live connection of the target pool
  halt,            // of the target pool, for the time of the fault
  change_order_max // on one node after the other
};

struct hedge_step {
  std::chrono::microseconds at{};
  hedge_step_kind kind = hedge_step_kind::target_fault;
  fault_order fault{};
};

/// A second exchange, on which the fills of the world's pool are hedged.
struct hedge_plan {
  world_plan target; // describes that exchange; its nodes are those of the run
  std::vector<hedge_step> steps{};
  limit_set limits{};                      // of the target pool, until all is healed
  bool is_size_wrong = false;              // by a factor of 1,000, so no hedge order may be placed
  std::chrono::milliseconds marks_after{}; // from the start of the nodes
  std::optional<fault_order> late_list{};  // of that exchange, from the start of the nodes
};

enum class stop_act : std::uint8_t {
  place,
  place_pair,
  edit,
  edit_to_wrong_side,
  cancel,
  move_price,
  quote,
  cancel_all,
  strategy_dies,
  halt,
  flatten,   // another key's position
  limit_loss // of that key
};

struct stop_step {
  std::chrono::microseconds at{}; // below zero: before the faults begin
  stop_act act = stop_act::place;
  std::uint64_t seed = 0; // of its details
};

/// One simulation run as data: what exists, what users ask for, and what breaks. It is drawn from a seed by independent
/// random streams, so taking one part out leaves the others as they were. Times count from the start of the nodes, or,
/// with a pool, from when the pool is healthy.
enum class account_event : std::uint8_t {
  midnight,
  expiry,
  delisting,
  key_trades,
  person_trades,
  liquidation,
  loss,
  loss_without_prices,
  wrong_clock,
  bookings
};

/// What happens to an account, in this order. A node is lost at each event.
struct account_plan {
  bool has_earlier_holding = false;
  std::vector<account_event> events{};
  bool tries_protection = false; // instead of those events
  bool tries_takeover = false;   // likewise
  bool tries_succession = false; // likewise
  bool tries_restore = false;    // likewise
  bool tries_amounts = false;    // likewise
  /// Each list begins together with the loss of a node, in this order.
  std::vector<std::vector<fault_order>> storms{};
};

struct run_plan {
  std::uint64_t seed = 0;
  life_size size; // of this run
  world_plan world;
  std::vector<user_operation> operations;
  std::vector<other_operation> others;
  std::vector<planned_fault> faults;
  std::optional<fault_order> lasting; // begins when all has healed, and stays
  std::string mutant;                 // of the product, that is on; empty: none

  /// Without faults, at the end. The default is longer than anything may be in doubt.
  std::chrono::seconds quiet{40};
  bool takes_rare_branches = true; // those behind CAFNODE_MAYBE
  std::string sure_branch{};       // one of them that is always taken
  bool lifts_bans = false;         // an operator does, once the exchange has ended them; else they are waited out

  // Only with a pool.
  pool_mood mood = pool_mood::storm;
  bool users_vary = false;                // in what a loss means, in how long orders rest, and in what they edit
  std::optional<fault_order> late_list{}; // begins with the nodes, so that their first orders meet it
  strategy_plan trading{};
  std::vector<planned_push> pushes{};
  std::vector<planned_fault> etcd_faults{}; // their types are in etcd_fault_names; the target is a node or "master"
  std::optional<hedge_plan> hedging{};
  std::optional<std::vector<stop_step>> stops{}; // in place of users and strategies
  std::optional<account_plan> account{};         // likewise
};

/// "c3", as the nodes of lives call their connections.
[[nodiscard]] std::string connection_name(std::size_t index);

/// Nodes with connections of their own. chaos/run has the plans with pools.
[[nodiscard]] run_plan plan_of(std::uint64_t seed, const life_size& size);

/// Adds what an exchange does to its customers: liquidations and, where the venue has it, HTTP 451 for the nodes'
/// region.
void add_sanctions(run_plan& plan);

/// Sends all its nodes through proxies, with faults of their own.
void add_proxies(run_plan& plan);

/// As text, a line for each thing, for people.
[[nodiscard]] std::string to_text(const run_plan& plan);

/// In the seeds from 7,970,000 to 7,989,999, orders go by REST at Bybit and OKX, and take one or two edits at Binance.
void add_rare_paths(world_plan& world, std::uint64_t seed);

} // namespace cafnode::chaos
