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

[[nodiscard]] cluster::parcel parcel_of(const routed_wish& what);
[[nodiscard]] cluster::parcel parcel_of(const routed_answer& what);
// These get no answer.
[[nodiscard]] cluster::parcel parcel_of(const orders::order_event& fill);
[[nodiscard]] cluster::parcel parcel_of(const testimony& what);
[[nodiscard]] cluster::parcel parcel_of(const unanswered_exit& what);

// None: it is something else.
[[nodiscard]] std::optional<routed_wish> wish_in(const cluster::parcel& what);
[[nodiscard]] std::optional<routed_answer> answer_in(const cluster::parcel& what);
[[nodiscard]] std::optional<orders::order_event> early_fill_in(const cluster::parcel& what);
[[nodiscard]] std::optional<testimony> testimony_in(const cluster::parcel& what);
[[nodiscard]] std::optional<unanswered_exit> unanswered_exit_in(const cluster::parcel& what);

} // namespace cafnode::pool
