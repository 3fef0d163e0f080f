#pragma once

#include "actors/venues/okx/order_requests.hpp"
#include "actors/venues/okx/repeat_finder.hpp"

namespace cafnode::okx {

/// Tells the orders, fills and positions of the private lane.
class account_news {
public:
  account_news(connection& link, order_requests& orders, cancel_timer& timer)
      : link_{link}, orders_{orders}, timer_{timer} {}

  /// Takes the rows of the frame.
  void tell(decoded_frame& frame);

private:
  void tell_order(order_row& row);
  void tell_trade(const order_row& row);
  void tell_position(position_row& row);

  connection& link_;
  order_requests& orders_;
  cancel_timer& timer_;
  repeat_finder repeats_;
  venues::event news_{venues::order_updated{}}; // kept for the memory of its texts
};

} // namespace cafnode::okx
