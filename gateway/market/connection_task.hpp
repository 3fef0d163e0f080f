#pragma once

#include "gateway/event_loop.hpp"

#include <string>

namespace cafnode::gateway {

class connection_actor;

/// What the actor of one of the gateway's connections owns and runs. Destroying it closes its sockets.
class connection_task {
public:
  virtual ~connection_task() = default;

  /// Handles the input for which it has called event_loop::wake.
  virtual void step() = 0;
  /// Dials, and checks deadlines.
  virtual void tick() = 0;
};

/// Keeps a supervised actor running for one connection, from `start` until this is destroyed. Of the gateway's thread.
class connection_handle {
public:
  struct hooks {
    /// Makes the task of each incarnation. The loop outlives the task.
    std::function<std::unique_ptr<connection_task>(const event_loop&)> make_task;
    /// The actor has ended, and its task is destroyed after this call. Not called when the handle is destroyed.
    std::function<void(const std::string& why)> on_end;
  };

  /// `id` is the actor's name in the tree. `loop` outlives this.
  connection_handle(const event_loop& loop, std::string id, hooks calls);
  connection_handle(const connection_handle&) = delete;
  connection_handle& operator=(const connection_handle&) = delete;
  /// Destroys the task at once.
  ~connection_handle();

  /// Asks for the actor, unless it runs. Call it for as long as the actor is missed: a first start is not retried.
  void start();
  /// Ticks the task, if there is one. An exception crashes only its actor.
  void tick();

private:
  friend class connection_actor;

  const event_loop& loop_;
  std::string id_;
  hooks hooks_;
  connection_actor* actor_ = nullptr;
  base::time_point ask_from_ = base::time_point::min();
};

} // namespace cafnode::gateway
