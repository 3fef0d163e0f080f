#pragma once

#include "actors/orders/order_stream.hpp"
#include "actors/pool/pool_messages.hpp"
#include "actors/session/sibling_messages.hpp"
#include "runtime/cluster/links/parcel.hpp"
#include "trading/pools/edit_guard.hpp"

namespace cafnode::pool {

/// A request on its way to the node that has the connection.
struct routed_wish {
  std::string connection;
  std::uint64_t epoch = 0;
  std::int64_t stamp_ms = 0; // of that node's last report
  order_wish wish;
  edit_stamp edit{};
};

struct routed_answer {
  order_outcome answer;
  std::uint64_t seen = 0;   // who has read the queue so far knows what the answer speaks of
  std::uint64_t ticket = 0; // not 0: the edit is to be sent again with this, if its user still waits
};

/// To the owner of a connection: what another node has heard of its orders.
struct testimony {
  std::string connection;
  std::uint64_t epoch = 0;
  session::witnessed heard{};
  std::string witness{};       // the node
  std::int64_t current_ms = 0; // its stream has answered a ping of that time, by the exchange's clock
};

/// From the owner of a silent connection: see session::repeat_exit.
struct unanswered_exit {
  std::string connection;
  std::string label;
  std::int64_t sent_ms = 0; // by the exchange's clock, both
  std::int64_t valid_until_ms = 0;
};

/// Only a routed_wish gets an answer. An order_event is a fill that the log does not have yet.
using keeper_message = std::variant<routed_wish, routed_answer, orders::order_event, testimony, unanswered_exit>;

[[nodiscard]] cluster::parcel parcel_of(const keeper_message& message);
/// None: it is something else.
[[nodiscard]] std::optional<keeper_message> message_in(const cluster::parcel& parcel);

} // namespace cafnode::pool
