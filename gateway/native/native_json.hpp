#pragma once

#include "actors/orders/order_stream.hpp"
#include "actors/risk/rule_book.hpp"
#include "actors/session/order_messages.hpp"
#include "actors/venues/instrument.hpp"
#include "gateway/rpc/request.hpp"

#include <string>

namespace cafnode::gateway {

// Orders, fills, instruments and errors in the native API's words. Pure.

/// The codes of the native API's own errors. `data.reason` says more.
namespace native_code {
inline constexpr int refused = 1; // nothing has changed
inline constexpr int unknown = 2; // it may have been carried out
inline constexpr int not_logged_in = 3;
} // namespace native_code

[[nodiscard]] rpc_error native_error(int code, std::string_view reason, std::string message);
[[nodiscard]] rpc_error native_refusal(venues::refusal_reason reason, std::string message);
/// Of an outcome that is not `done`.
[[nodiscard]] rpc_error native_error(const session::order_outcome& outcome);

void write_order(json_writer& out, const orders::order_view& order, std::string_view pool);
/// Of an event that has a fill.
void write_fill(json_writer& out, const orders::order_event& event, std::string_view pool, std::string_view exchange,
                base::numeric position);
/// Of an early event. Only the log knows the position, so it has the change instead.
void write_early_fill(json_writer& out, const orders::order_event& event, std::string_view pool,
                      std::string_view exchange);
/// Adds the fields `epoch` and `record`, if the view has a version.
void write_version(json_writer& out, const orders::order_view& order);
void write_positions(json_writer& out, const std::vector<orders::key_position>& positions,
                     const risk::rule_book& rules);
/// Of a key's position. The one without a key is as certain as its pool's.
[[nodiscard]] bool is_position_certain(const risk::rule_book& rules, const std::string& key, std::string_view pool,
                                       std::string_view instrument);
void write_instrument(json_writer& out, const venues::instrument_rules& rules);

/// In a pool the response of the exchange is ahead of this node's copy of the log.
void overlay(orders::order_view& order, const venues::order_report& report);

} // namespace cafnode::gateway
