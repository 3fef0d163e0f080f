#pragma once

#include "actors/orders/order_filter.hpp"
#include "actors/pool/state/forecast.hpp"
#include "actors/pool/state/hedge_tables.hpp"
#include "actors/pool/state/pool_spec.hpp"
#include "actors/session/label_block.hpp"
#include "runtime/base/level.hpp"

#include <algorithm>
#include <map>
#include <variant>

namespace cafnode::pool {

/// All that can happen to the pools of a cluster. Alternatives and enumerators are appended, never moved.

/// From when a node sent a batch that was committed: so long it sends orders and has its shares.
inline constexpr std::chrono::milliseconds node_lease{3000};

/// How a node's probe finds an exchange.
struct reach {
  std::string exchange;
  std::uint32_t round_trip_us = 0;
  std::uint32_t jitter_us = 0;
};

/// How long an order has to wait at a connection before it leaves, as for credits. No part of its latency.
struct queue_wait {
  std::string connection;
  std::uint32_t us = 0;
};

/// How much of an account's rate for orders a node could use.
struct rate_demand {
  static constexpr std::uint32_t at_hand = 999;   // a home that strategies use keeps the rate while they pause
  static constexpr std::uint32_t short_of = 1000; // its requests have had to wait

  std::string account;
  std::uint32_t permille = 0;

  friend bool operator==(const rate_demand&, const rate_demand&) = default;
};

/// How often a node has dialed and logged in with a spare of a pool. Each time proves that a connection could, too.
struct spare_logins {
  std::string pool;
  std::uint32_t count = 0;
};

enum class pool_grade : std::uint8_t { starting, healthy, degraded, down };
enum class move_cause : std::uint8_t { first, lost, failed, drained, balance, fitness, asked, retired };

struct order_part {
  std::string connection;
  base::numeric amount;
};

namespace command {

// -- of any node ------------------------------------------------------------------------------------------------------

/// The first of each run. What the run before it had is lost.
struct enrol {
  std::string region;
  std::string host;
  std::vector<pool_spec> offers;
};

struct node_report {
  std::int64_t stamp_ms = 0; // by its own steady clock: a request that quotes it shows its age
  bool is_draining = false;
  std::uint32_t cpu_permille = 0; // of its machine
  std::uint32_t memory_permille = 0;
  std::uint32_t lateness_us = 0;
  std::uint32_t clock_error_us = 0;
  std::uint32_t commit_us = 0;
  std::uint32_t voter_trip_us = 0; // to the farthest voter
  std::uint32_t master_lease_us = 0;
  std::vector<reach> reaches{}; // of the exchanges that answer it
  std::vector<queue_wait> waits{};
  node_outlook outlook{};
  std::vector<rate_demand> demands{}; // those above 0
  bool is_stopping = false;           // its process is about to end, so it will not vote either
  std::vector<spare_logins> logins{};
  std::map<std::string, std::int64_t> exchange_times_ms{}; // by exchange: the least that its clock showed at `stamp_ms`

  [[nodiscard]] std::uint32_t logins_of(std::string_view pool) const noexcept {
    const auto found = std::ranges::find(logins, pool, &spare_logins::pool);
    return found != logins.end() ? found->count : 0;
  }

  [[nodiscard]] std::uint32_t demand_of(std::string_view account) const noexcept {
    const auto found = std::ranges::find(demands, account, &rate_demand::account);
    return found != demands.end() ? found->permille : 0;
  }

  [[nodiscard]] std::uint32_t wait_of(std::string_view connection) const noexcept {
    const auto found = std::ranges::find(waits, connection, &queue_wait::connection);
    return found != waits.end() ? found->us : 0;
  }
};

/// Changes nothing. Who reads its own knows all that was committed before; others know how far it has read.
struct sign {
  /// How many holders of exclusive keys have ended, as its sender has read. The cancels that it took from them come
  /// before this. 0: it says nothing of that.
  std::uint64_t holders_ended = 0;
};

/// One order is to be several.
struct split {
  std::string pool;
  std::string id;
  orders::order_terms terms;
  std::vector<order_part> parts;
};

/// A cancel that goes past the owner of the order's connection.
struct unwanted {
  std::string connection;
  std::uint64_t intent = 0;
  std::string note{};       // the rule that cancels it, if no user does
  std::uint64_t holder = 0; // as of orders::order_origin
};

struct cover_ended {
  std::uint64_t number = 0;
  std::uint32_t attempt = 0;
  bool tries_again = false;
  std::string failure{}; // empty: none

  base::numeric filled{};   // by the attempt, if another follows
  bool only_waits = false;  // nothing ends: `failure` is why the cover is stuck
  bool is_unplaced = false; // nothing happens if a ledger has the attempt; without a failure it is kept as a remainder
};

// -- of who has the connection under that epoch -----------------------------------------------------------------------

struct connection_report {
  std::string connection;
  std::uint64_t epoch = 0;
  bool is_live = false;
  bool is_swept = false;
  bool is_proven = false;       // and no order is in doubt
  std::string trouble{};        // why it is not live; of a live one, why it can send no order
  std::uint32_t latency_us = 0; // of orders, peak EWMA; 0: not measured
  std::uint32_t mean_us = 0;    // of heartbeats
  std::uint32_t p99_us = 0;
  session::label_block block{};
  bool is_silent = false; // see answer_watch
  bool is_witnessed =
      false; // the lost home's block is over, and this node has heard the account's stream all through it
  bool awaits_marker = false; // a halt has left the sweep without its proof
};

/// A command of the connection's ledger, as a journal has it.
struct record {
  std::string connection;
  std::uint64_t epoch = 0;
  std::uint64_t number = 0; // within the tenure
  std::string bytes;
};

/// A cancel of an id that no order has: none will have it.
struct bar {
  std::string connection;
  std::uint64_t epoch = 0;
  std::string id;
};

/// It has logged out, and all its records stand before this.
struct release {
  std::string connection;
  std::uint64_t epoch = 0;
};

// -- of the master ----------------------------------------------------------------------------------------------------

struct define {
  pool_spec pool;
  std::int64_t at_ms = 0;
};

/// Also of an operator's node. Nothing happens unless the connection still has that epoch.
struct assign {
  std::string connection;
  std::uint64_t epoch = 0;
  std::string node; // empty: nobody
  move_cause cause = move_cause::first;
  std::string why{};
  bool is_planned = false; // it waits for a release
  std::string hindrance{}; // why nobody can have it
};

/// Never more than is free.
struct grant {
  std::string node;
  std::string account;
  std::uint32_t share = 0; // thousandths
};

/// The lease of a node is over, unless it was heard after that entry.
struct lapse {
  std::string node;
  std::uint64_t heard_at = 0;
  bool is_forgotten = false; // by an operator: its floors are free, too
  bool is_of_quotas = false; // its process has ended, so its quotas pass on before its lease is over
};

struct grade {
  std::string pool;
  pool_grade now = pool_grade::starting;
};

/// A piece of the whole state as it was after the entry `base`.
struct checkpoint {
  std::uint64_t base = 0;
  std::uint64_t offset = 0;
  std::uint64_t total = 0;
  std::string bytes;
};

// -- of any node ------------------------------------------------------------------------------------------------------

/// The orders of a connection up to a number: those that existed when a request was made.
struct order_range {
  std::string connection;
  std::uint64_t last_intent = 0;
};

/// Cancels the matching orders of these ranges, whichever node has them. The ranges keep a late commit from cancelling
/// orders that were placed after the request.
struct cancel_matching {
  orders::order_filter filter;
  std::vector<order_range> ranges;
};

/// An edit for the next owner of a connection whose owner is lost. Ignored unless the connection still has that epoch,
/// its owner has committed nothing since the entry `seen`, and no other node has edited the order since.
struct takeover_edit {
  std::string connection;
  std::uint64_t epoch = 0;
  std::uint64_t seen = 0;
  std::uint64_t intent = 0;
  std::optional<base::numeric> amount{};
  std::optional<base::numeric> price{};
};

/// A change of keys, limits, halts or leases: a risk::command, as risk::written gives it.
struct rule {
  std::uint64_t ticket = 0; // by which its sender finds the result
  std::string bytes;
};

/// The pools of its configuration from now on. Unlike after `enrol`, it keeps its connections.
struct offer {
  std::vector<pool_spec> offers;
};

/// The exchange has said which account a key belongs to.
struct key_proof {
  std::uint64_t identity = 0; // as in pool_spec
  std::string account;        // the exchange's ID
};

/// Each node is to read the key of this pool again, check it, and renew its connections.
struct rotate {
  std::string pool;
  std::uint64_t ticket = 0; // by which its sender finds the results
};

/// What has come of that on one node.
struct rotated {
  std::uint64_t ticket = 0;
  std::uint32_t renewed = 0; // connections
  std::string failure{};     // empty: none
};

struct hedge {
  hedge_command::any what;
};

using any = std::variant<enrol, node_report, sign, split, unwanted, cover_ended, connection_report, record, bar,
                         release, define, assign, grant, lapse, grade, checkpoint, cancel_matching, takeover_edit, rule,
                         offer, key_proof, rotate, rotated, hedge>;

} // namespace command

/// One entry of the queue.
struct batch {
  std::string node{};
  std::uint64_t run = 0;      // drawn when its keeper starts; of a decree, the master's epoch
  std::uint64_t number = 0;   // counts only right after the one before it, so it can be sent again; 0: a decree
  std::uint64_t seen = 0;     // the last entry that its node has acted on
  bool wants_witness = false; // nodes of other regions say at once that they have seen it
  std::vector<command::any> commands{};
  std::uint64_t revision = 0;        // where the log has it; set by its reader
  std::uint32_t level = base::level; // of its writer
  bool is_unreadable = false;        // set by its reader, which leaves all else empty
};

[[nodiscard]] std::string written(const batch& what);
/// How many bytes it adds to a batch.
[[nodiscard]] std::size_t size_of(const command::any& what);
/// None: it cannot be read. The caller looks at its level.
[[nodiscard]] std::optional<batch> read_batch(std::string_view bytes);

} // namespace cafnode::pool
