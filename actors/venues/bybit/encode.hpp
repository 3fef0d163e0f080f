#pragma once

#include "actors/venues/machine.hpp"
#include "actors/venues/rest/request_queue.hpp"

#include <span>
#include <string>
#include <string_view>

namespace cafnode::bybit {

/// What dates a request: Bybit refuses it after `timestamp_ms + window_ms`.
struct receive_window {
  std::int64_t timestamp_ms = 0;
  std::int64_t window_ms = 0;
};

/// What every frame of the trade lane begins with.
struct trade_request {
  venues::request_id id = 0;
  receive_window window;
  venues::bybit_category category = venues::bybit_category::linear;
  venues::self_trade_rule self_trade = venues::self_trade_rule::usual;
};

inline constexpr std::string_view ping_frame = R"({"op":"ping"})";

[[nodiscard]] std::string write_login(const venues::machine_config& config, std::int64_t expires_ms);

/// `op` is "subscribe" or "unsubscribe".
[[nodiscard]] std::string write_topics(std::string_view op, venues::request_id id, std::span<const std::string> topics);

[[nodiscard]] std::string write_place(const trade_request& head, const venues::order_request& order);
[[nodiscard]] std::string write_amend(const trade_request& head, const venues::edit_request& change);
[[nodiscard]] std::string write_cancel(const trade_request& head, const venues::order_ref& order);

/// One order of `write_cancel_batch`, whose `rows` are such between commas.
[[nodiscard]] std::string write_cancel_row(const venues::order_ref& order);
[[nodiscard]] std::string write_cancel_batch(const trade_request& head, std::string_view rows);

/// The body of the REST request that does what this frame of the trade lane does.
[[nodiscard]] std::string_view rest_body_of(std::string_view frame);

/// What Bybit would silently ignore of an order; empty: nothing.
[[nodiscard]] std::string_view unsupported_in(const venues::order_request& order, venues::bybit_category category);

/// The body of /v5/order/cancel-all. `key` is "symbol" or "settleCoin"; empty: the whole category.
[[nodiscard]] std::string write_cancel_all(venues::bybit_category category, std::string_view key,
                                           std::string_view value);

[[nodiscard]] venues::http_request write_http(const venues::rest::call& what, const venues::machine_config& config,
                                              receive_window window);

} // namespace cafnode::bybit
