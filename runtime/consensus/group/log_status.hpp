#pragma once

#include "runtime/consensus/core/election.hpp"
#include "runtime/consensus/group/fitness.hpp"
#include "runtime/consensus/group/node_role.hpp"
#include "runtime/consensus/group/placement.hpp"
#include "runtime/consensus/log/kept_state.hpp"

namespace cafnode::consensus {

struct seat_status {
  seat sits;
  node_role role = node_role::standby;
  bool is_heard = false;
  fitness fit{};
  std::optional<std::size_t> rank{}; // among the successors, from 1
  term_number term = 0;              // the latest that it knows
  position last{};                   // as it has said last
  std::optional<log_index> match{};  // on its disk; only the master knows
  bool is_installing = false;
  bool is_lagging = false; // a voter that is heard, and whose disk lacks what was committed seconds ago
};

/// How a node reaches a log that is on etcd.
struct etcd_status {
  std::string prefix;
  std::string endpoint;      // that it uses now
  std::int64_t revision = 0; // etcd's own, up to which it has read
};

/// The log and its master as one node knows them, at one moment.
struct log_status {
  ownership owner;
  placement wanted;
  duration lease{};
  node_role role = node_role::standby;
  std::string master;    // empty: none is known
  std::string why_not;   // then, and what to do
  std::string trouble;   // that a person has to mend; empty: none
  bool is_split = false; // a node of this cluster has another log; `trouble` says which
  term_number term = 0;
  bool is_leader = false;
  bool is_by_hand = false;
  position base;
  position last;
  log_index commit = 0;
  log_index durable = 0;
  duration write_took{};
  std::size_t keys = 0;
  std::size_t bytes = 0;
  std::vector<seat_status> seats;
  std::optional<election> won;     // by this node, in this term
  std::optional<etcd_status> etcd; // none: the log is embedded

  /// Null: it has no seat.
  [[nodiscard]] const seat_status* find(std::string_view node) const noexcept {
    const auto found = std::ranges::find_if(seats, [node](const auto& each) { return each.sits.node == node; });
    return found == seats.end() ? nullptr : &*found;
  }
};

} // namespace cafnode::consensus
