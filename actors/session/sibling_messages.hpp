#pragma once

#include "actors/venues/order.hpp"
#include "runtime/process/messages.hpp"

#include <memory>
#include <vector>

// What the connections of a pool do for each other. A pool's keeper sends these to a gate, and gets no answer.
namespace cafnode::session {

/// What another connection has heard of this one's orders.
struct witnessed {
  std::vector<venues::order_report> reports{};
  std::vector<venues::fill_report> fills{};
};

/// An exit that a silent connection has sent. It goes out once more under the same label, and stays that one's order.
struct repeat_exit {
  venues::order_request order;
  std::shared_ptr<bool> is_sent; // until the gate sets it, the keeper asks again
};

} // namespace cafnode::session

CAFNODE_LOCAL_MESSAGE(cafnode::session::witnessed)
CAFNODE_LOCAL_MESSAGE(cafnode::session::repeat_exit)
