#pragma once

#include "actors/risk/rule_command.hpp"
#include "actors/session/order_messages.hpp"
#include "runtime/base/time.hpp"

#include <variant>

namespace cafnode::pool {

/// What the keeper of the pools is called on each node.
inline constexpr std::string_view keeper_name = "cluster/pools/keeper";
/// Likewise the process that places connections and rotates keys.
inline constexpr std::string_view controller_name = "cluster/pools/placement/controller";

struct reconcile_wish {};

struct close_wish {};

/// Crosses nodes: append, never move.
using order_wish =
    std::variant<session::place_order, session::edit_order, session::cancel_order, reconcile_wish, close_wish>;

[[nodiscard]] inline bool is_reduce_only(const order_wish& wish) noexcept {
  const auto* order = std::get_if<session::place_order>(&wish);
  return order != nullptr && order->reduce_only;
}

/// Asked of any node's keeper; answered with an order_outcome by `until`.
struct pool_request {
  std::string target; // a pool or one of its connections; empty: whichever has the order
  order_wish wish;
  base::time_point until{};
};

/// Likewise, of a controller. The sentence is in `text`.
struct move_request {
  std::string connection;
  std::string node; // empty: the fittest
  bool by_force = false;
  base::time_point until{};
};

/// Of a keeper: cancels the matching orders of these connections, whoever has them.
struct bulk_cancel_request {
  std::vector<std::string> connections;
  orders::order_filter filter;
  base::time_point until{};
};

/// Likewise: changes keys, limits, halts or leases. It is `answered` once the log has it: as done, or as refused.
struct rule_request {
  risk::command::any what;
  base::time_point until{};
};

/// Of a controller: every node reads the pool's key again, checks it at the exchange and renews its connections.
struct rotate_request {
  std::string pool;
  bool by_force = false;
  base::time_point until{};
};

using session::as_done;
using session::order_outcome;
using session::request_end;

[[nodiscard]] inline order_outcome answer_of(request_end end, session::refusal_reason reason, std::string text) {
  return end == request_end::answered ? session::refusal_of(reason, std::move(text))
                                      : session::failure_of(end, reason, std::move(text));
}

[[nodiscard]] inline order_outcome answer_of(request_end end, std::string text) {
  return answer_of(end, session::refusal_reason::none, std::move(text));
}

[[nodiscard]] inline order_outcome superseded_edit() {
  return answer_of(request_end::answered, session::refusal_reason::superseded,
                   "a newer edit of this order has replaced it: nothing was sent");
}

using on_answer = std::function<void(order_outcome)>;

} // namespace cafnode::pool

CAFNODE_LOCAL_MESSAGE(cafnode::pool::pool_request)
CAFNODE_LOCAL_MESSAGE(cafnode::pool::move_request)
CAFNODE_LOCAL_MESSAGE(cafnode::pool::bulk_cancel_request)
CAFNODE_LOCAL_MESSAGE(cafnode::pool::rule_request)
CAFNODE_LOCAL_MESSAGE(cafnode::pool::rotate_request)
