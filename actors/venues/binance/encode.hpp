#pragma once

#include "actors/venues/binance/signer.hpp"
#include "actors/venues/event.hpp"
#include "actors/venues/settings.hpp"

#include <span>
#include <string>
#include <vector>

namespace cafnode::binance {

/// Binance takes a request only from `timestamp_ms` to `window_ms` later, by its own clock.
struct receive_window {
  std::int64_t timestamp_ms = 0;
  std::int64_t window_ms = 0;
};

/// One parameter of a request on the order socket.
struct parameter {
  std::string_view name;
  std::string value;
  bool is_number = false; // and so written without quotes
};

using parameters = std::vector<parameter>;

[[nodiscard]] parameters place_parameters(const venues::order_request& order, venues::self_trade_rule self_trade = {});
[[nodiscard]] parameters modify_parameters(const venues::edit_request& change);

/// Names an order by its id, or by its label if it has none.
[[nodiscard]] parameters order_parameters(const venues::order_ref& order);

[[nodiscard]] parameters stop_parameters(const venues::order_request& stop, venues::self_trade_rule self_trade);

/// Names a stop by its label if it has one: the request has no symbol, and ids count per symbol.
[[nodiscard]] parameter stop_name(const venues::order_ref& stop);

/// Why Binance cannot take this order; empty: it can.
[[nodiscard]] std::string_view unsupported_in(const venues::order_request& order);

/// A request of the order socket, signed over its parameters in the order of their names.
[[nodiscard]] std::string write_signed(venues::request_id id, std::string_view method, parameters all,
                                       std::string_view api_key, const signer& secret, receive_window window);

/// Appends the window and the signature to the query of a REST request.
void sign_query(std::string& query, const signer& secret, receive_window window);

/// A request without a signature; `words` are its parameters on a socket of streams.
[[nodiscard]] std::string write_plain(venues::request_id id, std::string_view method,
                                      std::span<const std::string> words = {});

} // namespace cafnode::binance
