#pragma once

#include "runtime/base/turn_order.hpp"
#include "runtime/process/home.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/system_config.hpp"
#include "runtime/process/tell.hpp"
#include "runtime/process/timer_queue.hpp"

#include <caf/actor_system.hpp>
#include <caf/behavior.hpp>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace cafnode::virtual_time {

/// What the clocks of a virtual world show at first. Not zero, so that a time that was never set is seen.
inline constexpr base::moment first_moment{base::time_point{} + std::chrono::hours{1},
                                           base::wall_time{} + std::chrono::days{20'000}};

/// A home on the thread that made it, where time passes only when told to. Everything that is pinned here runs in
/// `run`, one process at a time, in the order in which they became ready or, with a seed, in an order drawn from it.
/// All of it is for that one thread. To have a whole system of processes, use virtual_world; a home of its own stands
/// for one I/O thread among others.
class manual_home final : public process::home, private process::timer_source {
public:
  explicit manual_home(caf::actor_system& system, base::turn_order order = {}, base::moment start = first_moment);
  ~manual_home() override;

  /// Resumes what is ready until nothing is. Gives how often a process was resumed.
  std::size_t run();

  /// Lets `span` pass: each timer that falls due fires at its own time, in due order, with a run() after each.
  void pass(base::duration span);

  /// Time passes and nothing runs: the process was stopped. What was due is late from then on.
  void stop_for(base::duration span) { now_ = now_ + span; }

  /// Sets both clocks, and runs nothing. The steady one never goes back; the wall clock may jump.
  void set_clocks(base::moment now);

  /// Fires one of the timers that are due; those of one time in the order of this home. False: none is due.
  bool fire_due();

  /// How many messages a process handles before the next ready one gets its turn, at least 1; by default as many as in
  /// a node.
  void set_messages_per_turn(std::size_t count);

  /// How long until the next timer; none when nothing is armed.
  [[nodiscard]] std::optional<base::duration> next_due() const;

  [[nodiscard]] std::size_t armed_timers() const noexcept { return queue_.size(); }

  [[nodiscard]] std::size_t ready() const noexcept { return ready_.size(); }

  // -- home and clock -------------------------------------------------------------------------------------------------

  void exec_later(caf::resumable* what) override;

  [[nodiscard]] process::timer_source& timers() noexcept override { return *this; }

  [[nodiscard]] bool is_here() const noexcept override { return std::this_thread::get_id() == thread_; }

  [[nodiscard]] base::moment now() const override { return now_; }

private:
  ticket arm(base::time_point due, caf::weak_actor_ptr target, std::uint64_t token) override;
  void cancel(ticket armed) override;
  caf::resumable* take_next();

  base::turn_order order_;
  std::deque<caf::resumable*> ready_;
  process::timer_queue queue_;
  std::vector<process::timer_queue::due_timer> due_; // at once, and not fired yet
  base::moment now_;
  std::size_t messages_per_turn_ = process::system_config::throughput_max;
  std::thread::id thread_ = std::this_thread::get_id();
  bool running_ = false;
};

/// The settings of a virtual_world: CAF's scheduler becomes a queue that the world drains on the test's thread.
class virtual_config final : public process::system_config {
public:
  /// Changes them before the system is made: adds types of messages, say. May be empty.
  using change = std::function<void(process::system_config&)>;

  explicit virtual_config(const change& configure = {});
};

/// A whole actor system in one thread and in virtual time, to test processes and supervisors with: nothing sleeps, an
/// hour passes at once, and each run with the same seed is the same.
///
///     virtual_world world;
///     const auto who = world.spawn<my_process>("name");
///     world.run();                        // until nobody has anything to do
///     process::tell_anonymous(who, my_message{});
///     world.pass(30s);                    // timers fire, each at its own time
///     CHECK(world.ended(who).has_value());
///
/// A tree of supervisors: `start_supervisor(world.system(), &world.home(), plan)`.
///
/// Without a seed, ready processes run in the order in which they became ready; with one, in an order drawn from it, so
/// that a test can go through many. Processes that never come to rest are a broken invariant. Its end kills what is
/// left. Of one thread; several worlds may stand side by side. CAF's own clock goes with that of the world.
class virtual_world {
public:
  explicit virtual_world(base::turn_order order = {}, base::moment start = first_moment,
                         const virtual_config::change& configure = {});
  ~virtual_world();
  virtual_world(const virtual_world&) = delete;
  virtual_world& operator=(const virtual_world&) = delete;

  [[nodiscard]] caf::actor_system& system() noexcept { return system_; }

  [[nodiscard]] manual_home& home() noexcept { return home_; }

  [[nodiscard]] process::services& services() noexcept { return config_.services(); }

  [[nodiscard]] base::moment now() const { return home_.now(); }

  /// Runs whatever is ready, pinned here or on CAF's scheduler, until nothing is.
  void run();

  /// As manual_home::pass, for everything in this world.
  void pass(base::duration span);

  /// Time passes and nothing runs: the process was stopped. What was due is late from then on.
  void stop_for(base::duration span) { home_.stop_for(span); }

  // -- for whoever drives several worlds ------------------------------------------------------------------------------

  /// Whether somebody could run right now.
  [[nodiscard]] bool is_ready();

  /// When the next timer is due, of processes or of CAF, by this world's steady clock; max(): none is armed.
  [[nodiscard]] base::time_point next_due();

  /// As manual_home::set_clocks.
  void set_clocks(base::moment now) { home_.set_clocks(now); }

  /// Runs whatever is ready or due, until nothing is.
  void run_due();

  /// Kills every process, and runs until they are gone. What belongs to whoever made this world may go after it.
  void end();

  /// Spawns a `T` that is pinned to this world's home. It begins in the next run().
  template<class T, class... Arguments>
  caf::actor spawn(Arguments&&... arguments) {
    return process::spawn_process<T>(system_, &home_, std::forward<Arguments>(arguments)...);
  }

  /// A process whose behavior is what `behave` gives; it may use all that a process_base offers.
  caf::actor spawn_function(std::string label, std::function<caf::behavior(process::process_base& self)> behave);

  /// Whether `who` has ended, and why; none while it lives. Runs the world.
  [[nodiscard]] std::optional<caf::error> ended(const caf::actor& who);

private:
  void fire_of_caf();

  virtual_config config_;
  caf::actor_system system_;
  manual_home home_;
};

/// A process made from a function.
class function_process final : public process::process_base {
public:
  using behave_function = std::function<caf::behavior(process::process_base& self)>;
  function_process(caf::actor_config& config, std::string label, behave_function behave);

private:
  caf::behavior behave() override { return behave_(*this); }

  behave_function behave_;
};

} // namespace cafnode::virtual_time
