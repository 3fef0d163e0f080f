#pragma once

#include "chaos/plan/user_operation.hpp"
#include "runtime/base/numeric.hpp"
#include "runtime/observe/event.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// A second on the clock of the exchange's audit log (`t_us`). All times here are microseconds on it.
inline constexpr std::int64_t log_second = 1'000'000;

/// What a user was answered.
struct told_answer {
  std::int64_t asked_us = 0;
  std::int64_t at_us = 0;
  std::size_t operation = 0; // of the plan or the workload
  std::string node;
  std::string connection;
  user_act act = user_act::place;
  std::string outcome; // "done", "refused", "in_doubt"; empty: no answer came (gate away, deadline over)
  std::string label;
  std::string order_id;
  std::string text;
  std::string reason{};   // of a refusal, as the API has it; empty: it is not known
  base::numeric amount{}; // that an edit asked for; zero: it is not known
  base::numeric price{};  // likewise
};

/// Something that a node told its operators, as its event log and its API have it.
struct told_event {
  std::int64_t at_us = 0;
  std::string node;
  observe::event what;
};

/// One order as a list of the node shows it.
struct shown_order {
  std::string node;
  std::string connection;
  std::string label;
  std::string order_id;
  bool is_live = false; // what is in doubt is live
  bool in_doubt = false;
  base::numeric filled;
  std::string state{};    // "open", "filled", "cancelled", ...; empty: it is not shown
  base::numeric amount{}; // zero: it is not shown
  base::numeric price{};  // likewise
  std::string key{};      // of the strategy that placed it; empty: none did
};

/// One node as the list of another shows it, or its own.
struct shown_member {
  std::string by;
  std::string node;
  std::string state; // "up", "suspect", ...
  std::string incarnation;
  std::string role{}; // "MASTER", ...; empty: it is not shown
};

/// A time in which a node's lease held, by the world's clock.
struct told_lease {
  std::string node;
  std::uint64_t epoch = 0;
  std::int64_t from_us = 0;
  std::int64_t to_us = 0;
  std::int64_t meant_us = 0; // when it would have ended, had it not been given up
};

/// An order or an edit, as a node that needs a lease for it wrote it to its socket.
struct told_write {
  std::string node;
  std::int64_t at_us = 0;
  std::int64_t valid_us = 0; // its `valid_until`, less what the node allows for the way
};

/// A POST request, as a node of a cluster handed it to its REST connection.
struct told_post {
  std::string node;
  std::string connection;
  std::string target;
  std::int64_t at_us = 0;
  bool may_write = true; // the node had the lease that it needs for orders, and owned the connection
};

/// A message that a process has got from one on another node.
struct told_letter {
  std::int64_t at_us = 0;
  std::string to; // the nodes
  std::string from;
  std::string incarnation; // of that one
};

/// A look at the lists of all nodes at one moment.
struct shown_lists {
  std::int64_t at_us = 0;
  std::vector<shown_order> orders;
  std::vector<shown_member> members{};
  bool is_pool_healthy = false; // at the node that has read most of the log; false also where that is not recorded
  std::int64_t took_us = 0;     // from `at_us` until a real node had answered
};

/// A time in which something was wrong on purpose. Whoever breaks something says so; what the exchange broke by itself,
/// its log says.
struct trouble {
  std::int64_t from_us = 0;
  std::int64_t to_us = -1; // -1: it was never healed
  std::string type;        // of the fault: "cut_link"
  std::string target;
};

[[nodiscard]] inline bool lasts_between(const trouble& fault, std::int64_t from_us, std::int64_t to_us) {
  return fault.from_us <= to_us && (fault.to_us < 0 || fault.to_us >= from_us);
}

[[nodiscard]] inline bool ends_process(const trouble& fault) {
  return fault.type == "kill_node" || fault.type == "stop_node" || fault.type == "put_back_state";
}

/// Whether it may keep what fault node knows from another.
[[nodiscard]] inline bool may_hinder_log(const trouble& fault) {
  return fault.type.starts_with("net_") || fault.type.starts_with("disk_") || fault.type.starts_with("etcd_") ||
         fault.type.ends_with("_node") || fault.type == "kill_agent" || fault.type == "not_master";
}

/// What the rules have to know of a pool beside that.
struct pool_facts {
  bool has_only_users = true; // no strategy trades and the pool places no hedge orders, so each order has a request
  std::set<std::string, std::less<>> restorable{}; // intents that have to be placed again after a loss
};

/// Everything that users and operators saw of the nodes in one life, whether simulated or of real processes. The judge
/// reads this and the exchange's audit log, and nothing else.
struct testimony {
  std::vector<told_answer> answers; // by time
  std::vector<told_event> events;   // by time
  std::vector<shown_lists> looks;   // by time; the last one is at rest
  std::vector<trouble> troubles;    // but for those of the exchange
  std::vector<told_letter> letters; // by time; only in lives of a cluster
  std::vector<told_lease> leases;   // by their beginnings; only in a simulated cluster
  std::vector<told_write> writes;   // likewise
  std::int64_t rest_us = 0;         // what the exchange logged later need not be known yet
  std::vector<told_post> posts{};   // only in a simulated cluster
  std::optional<pool_facts> pool{}; // none: the nodes have connections of their own
  bool is_simulated = false;        // so nothing has happened that `troubles` and the exchange's log lack
};

} // namespace cafnode::chaos
