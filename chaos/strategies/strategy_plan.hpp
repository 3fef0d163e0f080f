#pragma once

#include "chaos/plan/venues/simulated_venue.hpp"
#include "runtime/base/numeric.hpp"
#include "runtime/base/rng.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// All limits of one key or pool. Zero is no limit.
struct limit_set {
  base::numeric amount{};
  base::numeric value{};
  base::numeric collar{}; // percent
  base::numeric position{};
  std::uint32_t rate = 0; // per second
};

enum class change_kind : std::uint8_t { create_key, revoke_key, set_limits, halt, resume, set_position };

/// What an operator asks for.
struct rule_change {
  change_kind kind = change_kind::halt;
  std::string scope; // "all", "pool:NAME" or "key:NAME"
  limit_set limits{};
  bool is_reduce_only = false;
  bool keeps_orders = false;
  bool needs_lease = true;           // of a new key
  std::chrono::milliseconds at{};    // not before; changes are made one after the other
  std::optional<std::size_t> node{}; // that is asked first; none: the next in turn
  std::string reads_pool{};          // of a new key: it may only look, at this pool
  base::numeric size{};              // of a position that is set
  bool is_for_any = false;           // its limits name no instrument
};

enum class strategy_act : std::uint8_t {
  place,
  race,     // two orders at once, by two strategies of one key
  twin,     // an order that is held up on its socket, and repeated at the next node
  burst,    // many small orders at once
  withdraw, // an order, and its cancel `lasts` later, without waiting for the answer
  overtake, // the cancel of an unused ID by its partner, and `lasts` later the order
  edit,
  cancel,
  fill,  // the market trades with any open order
  hang,  // for `lasts`; then it trades on under the lease that it had
  die,   // with no logout
  leave, // it releases its lease
  start, // a new session, if it has died or left
  move,  // to another node
  cut,   // its socket breaks
  stall, // its socket carries nothing for `lasts`, in one direction or both
};

enum class price_range : std::uint8_t { resting, beyond_collar, taking };

struct strategy_step {
  std::chrono::microseconds at{};
  std::size_t strategy = 0;
  strategy_act act = strategy_act::place;
  std::size_t pick = 0; // of an order, a delay or a direction
  bool buys = true;
  base::numeric amount{};
  price_range range = price_range::resting;
  bool is_reduce_only = false;
  std::chrono::milliseconds lasts{};
  bool is_of_partner = false; // the order that it edits or cancels
};

[[nodiscard]] inline std::string secret_of_key(const std::string& key) {
  return "secret of " + key;
}

struct strategy_traits {
  std::string key;
  std::chrono::milliseconds timeout{}; // of its lease; 0: its key needs none
  std::size_t node = 0;                // that it starts at
  bool dies_with_node = false;
  bool is_early = false;    // it merges early events and answers
  bool seeks_home = false;  // of a direct pool
  unsigned marks_first = 0; // of four new orders, so many
};

/// What strategies, operators and market data do in one run. Times count from the start of trading.
struct strategy_plan {
  static constexpr std::chrono::seconds span{8};
  static constexpr std::chrono::seconds warm_after{3};

  std::vector<strategy_traits> strategies{}; // empty: this run has none
  std::vector<rule_change> setup{};          // done before anybody trades
  std::vector<rule_change> changes{};        // by time
  std::vector<strategy_step> steps{};
  std::chrono::milliseconds mark_jumps_at = span;
  std::chrono::milliseconds marks_stop_at = span; // until the end of the span
  std::chrono::microseconds answers_within{};     // after `warm_after`, at the home; 0: nothing is promised
  bool restricts_users = false;                   // a rule of the pool may refuse to restore their orders
};

/// What the rest of a run allows.
struct strategy_setting {
  std::size_t nodes = 3;
  bool is_storm = true;
  bool hedges_losses = false; // hedge orders change the pool's position, and its limit does not hold for what reduces
};

[[nodiscard]] strategy_plan draw_strategies(std::uint64_t seed, const strategy_setting& setting);

/// Replaces the plan's changes: a halt, a resume that is given to `node` at `resumed_at`, and the same halt again.
void cross_changes(base::rng& chance, std::size_t node, std::chrono::milliseconds resumed_at, strategy_plan& plan);

/// Adds an operator who sets the positions of keys, often just as an order of theirs is filled.
void add_position_sets(base::rng& chance, const simulated_market& market, strategy_plan& plan);

/// Turns the amounts of a plan that was just drawn into those of this market.
void scale_to(const simulated_market& market, strategy_plan& plan);

} // namespace cafnode::chaos
