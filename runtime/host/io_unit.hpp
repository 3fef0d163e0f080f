#pragma once

#include "runtime/base/time.hpp"
#include "runtime/host/step_meter.hpp"
#include "runtime/process/home.hpp"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace boost::asio {

class io_context;

} // namespace boost::asio

namespace cafnode::host {

/// Hears of an exception that left a callback on an I/O thread. On that thread.
using escape_function = std::function<void(std::string_view text)>;

/// One I/O thread: an Asio event loop that is also the home of pinned processes.
///
/// A cycle has three phases: it reads sockets, runs the processes that became ready, and does what those have left to
/// base::deferred_work. At rest a cycle has one event, so a frame that is read, handed to a process, answered by
/// another and written again costs no thread hop and no extra system call. With a backlog it reads all sockets that are
/// ready.
class io_unit final : public process::home {
public:
  /// A process handles at most this many messages before the next one runs.
  static constexpr std::size_t messages_per_turn = 64;
  /// After this many turns the sockets are looked at, however much there is still to do.
  static constexpr std::size_t turns_per_event = 64;
  /// While processes wait for their turn, at most this many events are served at each look.
  static constexpr std::size_t events_per_look = 64;
  /// Where events or turns are slow, their phase ends early: once it has taken this long.
  static constexpr std::chrono::milliseconds phase_max{2};

  /// `name` is that of the thread, at most 15 characters. `clock` outlives this.
  io_unit(caf::actor_system& system, const base::clock_source& clock, std::string name);
  ~io_unit() override;

  void use_escape_hook(escape_function hook);

  /// Before `start`. After each event the thread polls its sockets for `spin_for` before it sleeps, which saves the
  /// wake-up and takes a whole core. `core` is the kernel's number of the one that it stays on.
  void use_spinning(std::chrono::microseconds spin_for, std::optional<unsigned> core);

  /// From now on each cycle's processor time is measured, which costs a system call at its end. Any thread.
  [[nodiscard]] std::shared_ptr<const step_meter> measure_cycles();

  void start();

  /// Ends the thread and waits for it. Only when no process is pinned here any more. Later calls change nothing.
  void stop();

  /// As `stop`, but leaves a thread that is stuck alone: then this object must never be destroyed.
  void abandon() noexcept;

  /// For sockets: whatever completes there runs on this unit's thread.
  [[nodiscard]] boost::asio::io_context& context() noexcept;

  // -- home -----------------------------------------------------------------------------------------------------------

  void exec_later(caf::resumable* what) override;
  [[nodiscard]] process::timer_source& timers() noexcept override;
  [[nodiscard]] bool is_here() const noexcept override;

private:
  struct machinery;

  std::unique_ptr<machinery> machinery_;
};

} // namespace cafnode::host
