#pragma once

#include "actors/orders/order_stream.hpp"
#include "actors/session/order_messages.hpp"
#include "gateway/market/exchange_read.hpp"
#include "gateway/market/topic.hpp"
#include "gateway/rpc/json.hpp"
#include "gateway/rpc/request.hpp"

#include <string>

namespace cafnode::gateway {

// Orders, trades, books and errors as Deribit writes them. Pure.

/// The codes of Deribit's errors that the gateway gives by itself.
enum class deribit_code : std::uint16_t {
  order_not_found = 10004,
  already_closed = 10010,
  too_many_requests = 10028,
  must_be_websocket = 10030,
  not_implemented = 10033,
  retry = 10040,
  not_open_order = 11044,
  bad_request = 11050,
  invalid_credentials = 13004,
  unauthorized = 13009,
  forbidden = 13021,
  temporarily_unavailable = 13028,
};

[[nodiscard]] rpc_error deribit_error(deribit_code code, std::string_view reason = {});
[[nodiscard]] rpc_error deribit_error(const param_fault& fault);
/// The exchange's own refusal keeps its code. A code that clients retry is given only when nothing was or will be sent.
[[nodiscard]] rpc_error deribit_error(const session::order_outcome& refused);
[[nodiscard]] rpc_error deribit_error(const read_result& failed);

/// "limit", "market", "stop_limit", "take_market" and so on.
[[nodiscard]] std::string_view deribit_type_of(const orders::order_terms& terms) noexcept;

[[nodiscard]] inline bool is_waiting_stop(const orders::order_view& order) noexcept {
  return order.terms.trigger && !order.has_fired;
}

/// What is pending is shown as open, and what is rejected as cancelled: clients drop other states.
void write_deribit_order(json_writer& out, const orders::order_view& order, numeric average_price);
/// Of an event that has a fill.
void write_deribit_trade(json_writer& out, const orders::order_event& event);

/// Up to the value of "data"; `end_subscription` closes it.
[[nodiscard]] json_writer begin_subscription(std::string_view channel);
[[nodiscard]] std::string end_subscription(json_writer& out);

/// `is_top`: a channel with a depth, whose every message is the whole top of the book.
[[nodiscard]] std::string book_message(std::string_view channel, const topic& of, const market_update& update,
                                       bool is_top);
/// The exchange's own data, under the channel that the client has asked for.
[[nodiscard]] std::string passed_message(std::string_view channel, const market_update& update);

} // namespace cafnode::gateway
