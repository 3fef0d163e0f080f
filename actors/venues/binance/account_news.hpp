#pragma once

#include "actors/venues/binance/listen_key.hpp"

namespace cafnode::binance {

/// Tells the events of the private lane: orders, fills and positions. No fault that it tells holds the listen key.
class account_news {
public:
  account_news(connection& link, listen_key& key) : link_{link}, key_{key} {}

  /// Gives the id of the request that the frame answers; 0: it is no answer.
  venues::request_id receive(std::string_view text, reader& in);

private:
  bool read_positions(reader& in);
  void tell_order(order_update& update, reader& in);
  void tell_stop(std::string_view text, reader& in);
  void tell_other(std::string_view type, std::string_view text);
  void complain(venues::protocol_fault fault, std::string_view text);

  connection& link_;
  listen_key& key_;
  venues::event news_{venues::order_updated{}}; // each update is read into it
};

} // namespace cafnode::binance
