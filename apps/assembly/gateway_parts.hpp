#pragma once

#include "control/control_actions.hpp"
#include "gateway/event_loop.hpp"
#include "runtime/observe/event.hpp"
#include "runtime/process/home.hpp"

namespace cafnode::history {
class service;
} // namespace cafnode::history

namespace cafnode::node {

/// What a node's gateway gets from the machine.
struct gateway_parts {
  std::string version;
  gateway::event_loop loop;
  process::home* home = nullptr;                              // the loop's thread
  std::function<void(std::function<void()>)> run_and_wait;    // on that thread
  decltype(control::control_actions::ask_node) ask_node{};    // empty: no other node relays market data
  std::function<bool(std::string_view pool)> is_node_ready{}; // as in gateway_inputs
  std::shared_ptr<std::atomic<bool>> is_full{};               // likewise
  std::function<void(observe::event)> publish{};              // likewise
  std::shared_ptr<history::service> history{};                // likewise
};

} // namespace cafnode::node
