#pragma once

#include "actors/orders/order_filter.hpp"
#include "actors/session/order_messages.hpp"
#include "runtime/base/result.hpp"

#include <string>
#include <vector>

/// A cancel of many orders, on all nodes of a cluster.
namespace cafnode::trading {

struct cancel_all_request {
  std::string pool{};       // empty: any, and connections of no pool
  std::string connection{}; // empty: any
  orders::order_filter filter{};
  /// Cancels nothing: only waits for the matching orders that are being cancelled already.
  bool only_waits = false;
};

struct order_left {
  std::string connection;
  std::string name; // its id, or its label
};

struct cancel_all_report {
  static constexpr std::size_t named_max = 20;

  std::size_t matched = 0;             // orders that lived, or might have, or were to be placed again
  std::size_t left = 0;                // that may still live; their cancels hold
  std::vector<order_left> named{};     // some of those
  bool is_durable = true;              // false: a crash or a takeover may undo it for some orders; ask again
  std::vector<std::string> warnings{}; // sentences: what could not be reached
  std::size_t protective = 0;          // protective stops that stay, and would have matched

  [[nodiscard]] bool is_complete() const noexcept { return left == 0 && is_durable && warnings.empty(); }
};

using cancel_all_result = base::result<cancel_all_report, session::order_outcome>;
using on_cancelled = std::function<void(const cancel_all_result&)>;

} // namespace cafnode::trading
