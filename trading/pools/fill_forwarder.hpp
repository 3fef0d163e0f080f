#pragma once

#include "actors/orders/order_stream.hpp"
#include "trading/pools/peer_directory.hpp"

namespace cafnode::pool {

/// Takes an early fill from the order's owner to the other nodes that hold a lease of its key, so that strategies there
/// need not wait for the log. A fill that is not delivered is not sent again: its numbered event follows anyway.
class fill_forwarder {
public:
  /// Sets the context's `forward_fill`.
  fill_forwarder(keeper_context& context, peer_directory& keepers);
  ~fill_forwarder();
  fill_forwarder(const fill_forwarder&) = delete;
  fill_forwarder& operator=(const fill_forwarder&) = delete;

  /// Notes where the fills of each key go.
  void tick();

  /// Of another node.
  void receive(orders::order_event fill);

private:
  class receivers;

  keeper_context& at_;
  peer_directory& keepers_;
  std::shared_ptr<receivers> receivers_;
  by_name<base::time_point> next_look_up_; // by node
};

} // namespace cafnode::pool
