#pragma once

#include "actors/orders/ledger.hpp"
#include "actors/session/board.hpp"
#include "runtime/cluster/links/parcel.hpp"
#include "runtime/process/process_base.hpp"
#include "trading/cancel_all.hpp"

#include <span>

/// One node's share of a cancel of many orders: the connections that run on it, its own and those of pools.
namespace cafnode::trading {

struct held_connection {
  std::string name;
  bool is_pooled = false;
  bool is_durable = true;
  std::uint64_t matched = 0;
  std::uint64_t left = 0;
  std::vector<std::string> named{}; // some of those
  bool is_unseen = false;           // it has not been live since its node started, so it may not know all its orders
};

struct held_orders {
  /// More connections of a node's own than this are added up in the last row, so that the answer fits into a parcel.
  static constexpr std::size_t rows_max = 500;

  std::vector<held_connection> connections; // that the request means; of the node's own, only those with orders
  bool has_named_connection = false;
  std::uint64_t protective = 0; // stops of its own connections that stay; not sent to other nodes
};

/// Whether this is the session of a pool's connection.
[[nodiscard]] bool is_of_pool(const session::connection_record& connection);

/// From ledger::live_of.
using live_orders = std::span<const orders::intent* const>;

/// Counts the matching orders that may live and are being cancelled; `also_wanted`: or are not yet.
void count_left(held_connection& row, live_orders live, const orders::order_filter& filter, bool also_wanted);

/// The wanted protective stops that the filter leaves out only for being protective.
[[nodiscard]] std::size_t count_protective(live_orders live, orders::order_filter filter);

/// Cancels what this node holds, unless the request only waits, and calls `done` once, perhaps at once. It needs no
/// master.
void cancel_held_orders(process::process_base& self, const session::board& board, const cancel_all_request& wanted,
                        std::function<void(const held_orders&)> done);

[[nodiscard]] cluster::parcel parcel_of(const cancel_all_request& what);
[[nodiscard]] cluster::parcel parcel_of(const held_orders& what);
// None: it is something else.
[[nodiscard]] std::optional<cancel_all_request> cancel_request_in(const cluster::parcel& what);
[[nodiscard]] std::optional<held_orders> held_orders_in(const cluster::parcel& what);

} // namespace cafnode::trading
