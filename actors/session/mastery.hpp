#pragma once

#include "runtime/base/lease.hpp"

#include <memory>

namespace cafnode::session {

/// What ties the orders of a node to its being master.
struct mastery {
  std::shared_ptr<const base::lease_cell> lease; // null: nothing does
  std::chrono::milliseconds way{};               // so long after the lease the exchange still takes an order
};

} // namespace cafnode::session
