#pragma once

#include <caf/io/fwd.hpp>

#include <cstdint>

namespace caf {
class actor_system;
} // namespace caf

namespace cafnode::cluster {

constexpr std::uint16_t agent_port = 1; // a name only: each node offers its agent, and nothing else

/// One end of a link that two nodes have made: carries bytes both ways, and becomes one of CAF's. Any thread.
class actor_wire {
public:
  actor_wire() = default;
  actor_wire(const actor_wire&) = delete;
  actor_wire& operator=(const actor_wire&) = delete;
  virtual ~actor_wire() = default;

  /// As CAF's broker of `system` has it, which owns it from now on. Once.
  [[nodiscard]] virtual caf::io::scribe_ptr hand_over(caf::actor_system& system) = 0;

  /// Ends the link at once: the broker notices.
  virtual void cut() noexcept = 0;
};

} // namespace cafnode::cluster
