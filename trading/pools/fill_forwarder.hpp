#pragma once

#include "actors/orders/order_stream.hpp"
#include "trading/pools/peer_directory.hpp"

namespace cafnode::pool {

/// Takes an early fill from the order's owner to the other nodes that hold a lease of its key, so that strategies there
/// need not wait for the log. A fill that cannot be sent at once is dropped: its numbered event follows anyway.
class fill_forwarder {
public:
  /// Sets the context's `forward_fill`.
  fill_forwarder(keeper_context& context, peer_directory& keepers);

  /// Looks up the keepers that a fill would be sent to.
  void tick();

  /// Of another node.
  void receive(orders::order_event fill);

private:
  [[nodiscard]] bool is_heard(std::string_view node) const;
  void send(const orders::order_event& fill);

  keeper_context& at_;
  peer_directory& keepers_;
  by_name<base::time_point> next_look_up_; // by node
};

} // namespace cafnode::pool
