#pragma once

#include "chaos/judge/testimony.hpp"
#include "chaos/stage/node_window.hpp"
#include "chaos/stage/own_house.hpp"

#include <cstdint>
#include <optional>

namespace cafnode::chaos {

/// Looks after a node of our own as a service manager would: what ended is started again, and what stands still goes on
/// when its time is over. All times are of the stage, in microseconds. One thread, that which opened the house.
class node_keeper {
public:
  /// Both outlive it.
  node_keeper(own_house& house, std::size_t place, node_window& window) noexcept
      : house_{house}, place_{place}, window_{window} {}

  [[nodiscard]] bool is_running() const noexcept { return !back_us_; }

  /// Null: it has none.
  [[nodiscard]] small_disk* disk() const noexcept { return house_.disk(place_); }

  /// The node is killed; it is started again at `back_us`.
  void kill(std::int64_t now_us, std::int64_t back_us);

  /// It is asked to end; it is started again when it has, not before `back_us`.
  void stop(std::int64_t back_us);

  /// It stands still until then, and is asked nothing.
  void freeze(std::int64_t until_us);

  /// Whatever was done to it is over: it goes on, or is started again.
  void heal(std::int64_t now_us);

  /// Does what is due. Gives what happened to the node meanwhile that nobody here did.
  std::optional<trouble> pass(std::int64_t now_us);

  /// When something is due; max: nothing is.
  [[nodiscard]] std::int64_t due_us() const noexcept;

private:
  void wake();

  own_house& house_;
  std::size_t place_; // of the node in it
  node_window& window_;
  std::optional<std::int64_t> back_us_; // when it is started again
  std::optional<std::int64_t> wake_us_; // when it goes on
};

} // namespace cafnode::chaos
