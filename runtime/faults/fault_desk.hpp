#pragma once

#include "runtime/faults/brakes.hpp"
#include "runtime/faults/fault_kind.hpp"
#include "runtime/faults/lease_table.hpp"

#include <caf/actor_system.hpp>

#include <atomic>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::faults {

/// A fault has begun, has ended, or cannot be healed; its state says which.
using news_function = std::function<void(const fault_view& fault, base::moment at)>;

struct desk_options {
  std::string root;                     // path of the tree: only this process and those below it can be struck
  fault_kinds of_node{};                // beside those of actors
  news_function on_news{};              // on the thread of whoever begins or heals: take it and return
  std::string beside = "cluster/pools"; // what begins so is within reach, too
};

/// What is under way of a node, for whoever shows it.
struct desk_view {
  std::optional<holder> held_by;
  std::vector<fault_view> faults; // oldest first
};

/// Carries out faults on the processes of one node, and heals them: when their time is over, when they are told to,
/// when their run is not heard of any more, and when the node ends. Any thread.
class fault_desk {
public:
  /// Opens the processes of `system`, which has timers, to faults. Before the first of its processes is spawned.
  [[nodiscard]] static std::shared_ptr<fault_desk> open(caf::actor_system& system, desk_options options);

  ~fault_desk();
  fault_desk(const fault_desk&) = delete;
  fault_desk& operator=(const fault_desk&) = delete;

  /// Carries out `wish`. What it does to actors they notice when they run next.
  [[nodiscard]] outcome<fault_begun> begin(const fault_wish& wish);

  /// The run of `wish` takes the node before its first fault, for its lease; the rest of the wish does not matter. The
  /// refusal says who has it.
  [[nodiscard]] outcome<bool> hold(const fault_wish& wish);

  /// `run` is still there. False: it does not hold this node.
  [[nodiscard]] bool renew(std::string_view run);

  /// Heals the faults of `run`, newest first, and lets the node go; empty: whoever has it. Gives how many there were.
  std::size_t heal_run(std::string_view run);

  /// False: there is no such fault now.
  bool heal(std::uint64_t id);

  /// Heals everything; from now on nothing is begun. For the end of the node, before its processes are asked to stop.
  void close();

  [[nodiscard]] desk_view look() const;

  /// Whether the process at a path is under a fault, and which.
  [[nodiscard]] std::string fault_at(std::string_view path) const;

  [[nodiscard]] std::size_t count() const noexcept { return count_.load(std::memory_order_relaxed); }

private:
  class alarm;
  struct told;

  fault_desk(caf::actor_system& system, desk_options options);

  /// Heals what is due. Gives when to be called again, max: not before something changes; none: it is closed.
  std::optional<base::time_point> tick();

  outcome<fault_begun> strike(const fault_wish& wish, told& news);
  outcome<const fault_kind*> kind_of(const fault_wish& wish) const;
  outcome<std::vector<process::live_process>> find(fault_kind::aim at, const std::string& pattern) const;
  [[nodiscard]] std::vector<process::live_process> within_reach(fault_kind::aim at) const;
  void heal_now(const std::vector<std::uint64_t>& which, told& news);

  process::services& services_;
  const desk_options options_;
  std::shared_ptr<brakes> brakes_;
  fault_kinds kinds_;
  mutable std::mutex mutex_; // guards what follows
  lease_table table_;
  std::map<std::uint64_t, heal_function> heals_;
  bool is_closed_ = false;
  std::atomic<std::size_t> count_{0}; // of the table; read without the lock
};

} // namespace cafnode::faults
