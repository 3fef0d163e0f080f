#pragma once

#include "chaos/judge/testimony.hpp"
#include "chaos/plan/fault_order.hpp"
#include "chaos/plan/user_operation.hpp"
#include "chaos/pool/pool_judge.hpp"
#include "chaos/shim/socks_fault.hpp"
#include "runtime/base/result.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

struct run_history;

/// One actor of a supervisor tree as operators see it.
struct seen_actor {
  std::string path;
  std::string state;          // "running", "waiting", ...
  bool has_instances = false; // simple_one_for_one: its children are all of one kind
  std::size_t restarts_in_window = 0;
  std::size_t restarts_allowed = 0;
};

struct seen_connection {
  std::string name;
  std::string path;
  std::string phase; // "live", ...
};

struct seen_node {
  std::string name;
  std::string region;
  std::string role{};    // "MASTER", ...; empty: it is not known
  bool has_home = false; // of the first direct pool
};

/// What can be seen of all nodes at one moment.
struct sight {
  std::vector<std::string> nodes; // that answer
  std::vector<seen_actor> actors; // of all nodes; in a cluster, each is named "NODE:/PATH"
  std::vector<seen_connection> connections;
  std::vector<shown_member> members;
  std::size_t orders_in_doubt = 0;
  std::size_t orders_open = 0;
  std::map<std::string, double, std::less<>> metrics; // by name, summed over their labels; where there are any
  std::size_t faults = 0;                             // that nodes and exchange say are under way

  /// All nodes of a cluster of real processes, beginning with the node that the runner talks to. A node's own
  /// connections are then named "NODE:NAME".
  std::vector<seen_node> cluster{};

  /// Where events take a while to arrive, this may show what they have not told yet, up to this time.
  std::int64_t read_us = INT64_MIN;

  std::vector<std::string> regions{}; // of a cluster's nodes; each node has a root of that name
};

/// A fault that was carried out.
struct begun_fault {
  std::uint64_t id = 0;          // of this stage; 0: it is over already
  std::int64_t at_us = 0;        // when the target said that it holds
  std::vector<std::string> hits; // what it found to strike; never empty
};

/// What a script is played on: nodes and an exchange, either real processes or a simulation. All times are microseconds
/// on the clock of the exchange's audit log. Whatever is under way heals by itself when the stage goes, or when whoever
/// holds it dies. One thread.
class stage {
public:
  virtual ~stage() = default;

  /// "simulation" or "processes".
  [[nodiscard]] virtual std::string_view world() const noexcept = 0;

  [[nodiscard]] virtual std::int64_t now_us() const = 0;

  /// Lets time pass until then, or until something cuts the wait short.
  virtual void wait_until(std::int64_t at_us) = 0;

  /// The events of all nodes since the last call, by time. What a node does not say of itself is said here: `node_down`
  /// and `node_up`, with the node as their subject.
  [[nodiscard]] virtual std::vector<told_event> news() = 0;

  /// Until when `news` has told everything, where events take a while to arrive; none: they come at once.
  [[nodiscard]] virtual std::optional<std::int64_t> heard_until_us() const { return std::nullopt; }

  [[nodiscard]] virtual sight look() = 0;

  /// Carries a fault out; otherwise the reason why not, a sentence. An actor's target is a pattern, see pattern_of().
  virtual base::result<begun_fault, std::string> begin(const fault_order& order) = 0;

  /// Ends a fault before its time. Empty: it is healed; else why not.
  virtual std::string heal(std::uint64_t fault) = 0;

  /// A user asks for something; the answer becomes part of the testimony.
  virtual void ask(std::size_t index, const user_operation& wanted) = 0;

  /// What was told until now, and the exchange's audit log, a JSON object a line. For the end: all lists are looked at.
  [[nodiscard]] virtual testimony told() = 0;

  /// In its place, where the connections are a pool.
  [[nodiscard]] virtual std::optional<pool_testimony> told_of_pool() { return std::nullopt; }

  [[nodiscard]] virtual std::string audit() = 0;

  /// For the end, too: gives the whole history, where the stage records one. False: it is made of the three above.
  virtual bool copy_history(run_history& /*into*/) { return false; }

  /// Those that the runner has started.
  [[nodiscard]] virtual std::vector<proxy_status> proxies() { return {}; }

  /// After `told_of_pool`: takes the orders of the pool's other users out of the exchange's log.
  virtual void drop_other_orders(exchange_story& exchange) const { static_cast<void>(exchange); }

  /// The very end: what users of this run left on processes that go on without it is taken back, within `patience`.
  /// Gives what stays anyway, a sentence each.
  [[nodiscard]] virtual std::vector<std::string> leave(std::chrono::milliseconds patience) {
    static_cast<void>(patience);
    return {};
  }
};

} // namespace cafnode::chaos
