#pragma once

#include "actors/egress/views.hpp"
#include "actors/pool/forecast/evacuation_policy.hpp"
#include "actors/pool/plan/fitness.hpp"
#include "actors/pool/plan/hysteresis.hpp"
#include "actors/pool/plan/proof_progress.hpp"
#include "actors/pool/plan/return_wait.hpp"
#include "actors/pool/state/pool_tables.hpp"

#include <functional>

namespace cafnode::pool {

class pool_state;

/// How often a node looks at its pools.
inline constexpr std::chrono::milliseconds pool_tick{50};

/// What the links of this node say of another one.
struct linked_node {
  std::string node;
  bool is_heard = false;
  bool is_forgotten = false;
  std::uint32_t round_trip_us = 0;
  bool is_closed = false;  // its links to this node and to all others that are heard have ended
  bool is_refused = false; // its host says that nobody listens there
};

/// What the log cannot have: since when things are as they are, by this node's clock. Every node keeps it, so that a
/// new master has nothing to learn. Pure.
struct lookout {
  /// A connection has failed on a node that seemed well, as with a wrong secret, and no login has worked there since.
  struct setback {
    base::time_point until{};
    std::string why;
    std::uint32_t logins = 0; // of the node's spares by then; the next one ends the setback
  };

  struct node_sight {
    linked_node link;
    base::time_point link_since{}; // heard, or missed
    std::uint64_t run = 0;
    std::uint64_t heard_at = 0;
    base::time_point spoke{};     // in the log; by the lease clock
    base::time_point calm_from{}; // no connection that is well goes there before
    base::time_point failed{};
    double failures = 0;
    return_wait returns;
    by_name<noise> noises;                  // by pool
    by_name<setback> setbacks;              // likewise
    by_name<egress::node_standing> proxies; // likewise; none: it uses no proxies for that pool
    by_name<base::time_point> banned_at;    // likewise: when its connections last had to wait for a ban
  };

  struct connection_sight {
    base::time_point known_since{};
    std::uint64_t epoch = 0;
    bool is_live = false;
    bool is_moving = false;
    base::time_point since{}; // any of these three changed
    unsigned vain_moves = 0;  // since it was last live
    bool has_owner = false;
    proof_progress proof{};       // since `since`
    base::time_point rested_at{}; // when it was last seen to wait out a refusal that an earlier owner met
    std::string suspect{};        // the node that it has failed on, until the next node shows whose fault that was

    /// When it last changed, or got further on its way to being live.
    [[nodiscard]] base::time_point active_at() const noexcept { return std::max({since, proof.last(), rested_at}); }
  };

  /// Gives whether another second is full: the looks of the hysteresis. `lease_at` is the same moment by the lease
  /// clock, where that is another one.
  bool look(const pool_tables& tables, const std::vector<linked_node>& links, base::time_point at,
            std::optional<base::time_point> lease_at = {});
  /// After `look` at the tables of the same state: how far the connections that are not live have got.
  void look_at_orders(const pool_state& state);
  /// After `look` at the same tables: what each node says of its proxies for each pool.
  void look_at_proxies(const pool_tables& tables,
                       const std::function<std::optional<egress::node_standing>(std::string_view node,
                                                                                std::string_view pool)>& standing);

  /// After `look`: who is master, as far as this node knows; empty: nobody, or this node has no lease.
  void look_at_master(const std::string& name);

  /// For a node that the tables had at the last look, if it had so many connections.
  [[nodiscard]] fitness fitness_of(const pool_tables& tables, const std::string& node, const pool_spec& pool,
                                   std::uint32_t count) const;

  by_name<node_sight> nodes;
  by_name<connection_sight> connections;
  std::size_t strangers = 0; // nodes that are heard, and have not said yet which exchanges they reach
  bool has_voters = false;   // the nodes keep the log themselves, so a node without links cannot write to it
  base::time_point now{};
  base::time_point lease_now{};
  evacuation_policy evacuations;
  /// A master that has written nothing to the pools' log for longer than a lease, as when its pools are stuck.
  /// No connection fails over meanwhile. Empty: there is none.
  std::string silent_master;

private:
  void look_at_node(node_sight& seen, const node_row& row) const;
  void look_at_forecasts(const pool_tables& tables);
  void look_at_connection(const pool_tables& tables, const std::string& name, const connection_row& row);
  void count_loss(node_sight& loser) const;

  base::time_point second_due_{};
  std::string master_;
  base::time_point master_since_{}; // by the lease clock
};

} // namespace cafnode::pool
