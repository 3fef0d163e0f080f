#pragma once

#include "actors/orders/exchange_clock.hpp"
#include "actors/session/board.hpp"

namespace cafnode::risk {
class risk_board;
} // namespace cafnode::risk

namespace cafnode::session {

/// Takes the time of each answer on one connection. It tells the node's connections to that exchange of a step back,
/// and confirms the node's time. Of the connection's thread.
struct time_sharer {
  void operator()(const orders::clock_reading& reading);

  std::shared_ptr<orders::clock_step_finder> steps;
  std::shared_ptr<board> connections;
  std::string exchange;
  std::shared_ptr<risk::risk_board> risk; // may be null
  const base::clock_source* clock = nullptr;
  std::int64_t confirmed_ms = 0; // the last time that it has passed on
};

} // namespace cafnode::session
