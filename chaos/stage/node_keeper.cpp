#include "chaos/stage/node_keeper.hpp"

#include <algorithm>
#include <csignal>
#include <limits>

namespace cafnode::chaos {

namespace {

constexpr std::int64_t second_us = 1'000'000;

} // namespace

void node_keeper::kill(std::int64_t now_us, std::int64_t back_us) {
  house_.node_program(place_).kill();
  wake();
  window_.lose(now_us);
  back_us_ = back_us;
}

void node_keeper::stop(std::int64_t back_us) {
  house_.node_program(place_).signal(SIGTERM);
  back_us_ = back_us;
}

void node_keeper::freeze(std::int64_t until_us) {
  house_.node_program(place_).signal(SIGSTOP);
  wake_us_ = std::max(until_us, wake_us_.value_or(until_us));
  window_.leave_alone(std::numeric_limits<std::int64_t>::max()); // who waits for its answer cannot wake it
}

void node_keeper::wake() {
  house_.node_program(place_).signal(SIGCONT);
  wake_us_.reset();
  window_.leave_alone(0);
}

void node_keeper::heal(std::int64_t now_us) {
  if (wake_us_)
    wake();
  if (back_us_)
    back_us_ = now_us;
  static_cast<void>(pass(now_us));
}

std::optional<trouble> node_keeper::pass(std::int64_t now_us) {
  std::optional<trouble> found;
  if (wake_us_ && now_us >= *wake_us_)
    wake();
  if (!back_us_ && !house_.node_program(place_).is_running()) {
    window_.lose(now_us);
    back_us_ = now_us + second_us;
    found = trouble{now_us, *back_us_, "kill_node", window_.name()}; // whoever struck what, it is gone
  }
  if (!back_us_ || now_us < *back_us_)
    return found;
  if (house_.node_program(place_).is_running())
    back_us_ = now_us + second_us / 20; // it was asked to end, and does
  else {
    back_us_.reset();
    static_cast<void>(house_.start_node(place_)); // one that does not start is missed by every check
  }
  return found;
}

std::int64_t node_keeper::due_us() const noexcept {
  constexpr auto never = std::numeric_limits<std::int64_t>::max();
  return std::min(back_us_.value_or(never), wake_us_.value_or(never));
}

} // namespace cafnode::chaos
