#pragma once

#include "actors/venues/rest/request_queue.hpp"

#include <span>
#include <string>
#include <string_view>

namespace cafnode::okx {

inline constexpr std::string_view ping_frame = "ping";
inline constexpr std::string_view pong_frame = "pong";

[[nodiscard]] std::string write_login(const venues::machine_config& config, std::int64_t now_ms);

/// `topics` are a channel and an instrument, joined by a dot. `op` is "subscribe" or "unsubscribe".
[[nodiscard]] std::string write_topics(std::string_view op, venues::request_id id, std::span<const std::string> topics);

/// The subscription of the account's orders and, unless the market is spot, positions.
[[nodiscard]] std::string write_account_topics(venues::okx_market market);

// The arguments of an operation, but for the instrument: members of an object, each behind a comma.
[[nodiscard]] std::string place_arguments(const venues::order_request& order, const venues::machine_config& config,
                                          venues::okx_trade_mode mode);
[[nodiscard]] std::string amend_arguments(const venues::edit_request& change, std::string_view edit_id);
[[nodiscard]] std::string cancel_arguments(const venues::order_ref& order);

/// `valid_until_ms`: OKX refuses it afterwards; 0: never.
[[nodiscard]] std::string write_operation(venues::request_id id, std::string_view op, std::int64_t valid_until_ms,
                                          std::int64_t instrument_code, std::string_view arguments);

/// The body of an operation by REST, which takes the instrument by its name.
[[nodiscard]] std::string write_rest_row(std::string_view instrument, std::string_view arguments);

/// One order of `write_cancel_batch`, whose `rows` are such between commas.
[[nodiscard]] std::string write_cancel_row(std::int64_t instrument_code, const venues::order_ref& order);
[[nodiscard]] std::string write_cancel_batch(venues::request_id id, std::string_view rows);

/// What OKX would silently ignore of an order, or cannot do; empty: nothing.
[[nodiscard]] std::string_view unsupported_in(const venues::order_request& order, venues::okx_market market);

[[nodiscard]] venues::http_request write_http(const venues::rest::call& what, const venues::machine_config& config,
                                              std::int64_t now_ms);

} // namespace cafnode::okx
