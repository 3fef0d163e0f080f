#pragma once

#include "actors/venues/machine.hpp"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>

/// What Deribit fixes: addresses, limits, costs. Sources: docs.deribit.com (API reference, articles rate-limits and
/// connection-management-best-practices), compared 2026-11-22.
namespace cafnode::deribit {

/// The close code of a connection that did not answer a test request; its reason is "heartbeat close" (measured on the
/// production socket, 2026-09-22).
inline constexpr std::uint16_t heartbeat_close_code = 4000;

/// A request beyond this is answered -32600 "request entity too large".
inline constexpr std::size_t request_bytes_max = 32 * 1024;

/// What the exchange suggests for one subscribe call.
inline constexpr std::size_t channels_per_call_max = 500;

/// What an account can save up for subscriptions, in credits; they come back as fast as those for other requests.
inline constexpr std::int64_t subscribe_pool = 30'000;

/// What a query costs.
inline constexpr std::int64_t query_credits = 500;

/// Our own bound for one connection: ten calls, what the subscription budget holds without waiting.
inline constexpr std::size_t channels_max = 60'000;

inline constexpr std::size_t label_bytes_max = 64;

/// Good-til-day orders expire at 08:00 UTC.
inline constexpr std::chrono::hours day_ends_at{8};

/// Recent trades are kept for 24 hours. Older ones are in the history, which lacks the newest (docs.deribit.com,
/// accessing-historical-trades-orders). A listing that begins before the first age starts in the history, and goes on
/// with recent trades from the second.
inline constexpr std::int64_t history_from_age_ms = 23 * 3'600'000;
inline constexpr std::int64_t recent_from_age_ms = 22 * 3'600'000;

/// The largest page of a query for trades or for closed orders.
inline constexpr std::int64_t rows_per_page_max = 1000;

/// The list of instruments is read in parts, since all of it together (a few thousand, 800 bytes each) comes near to
/// what a frame may have: all futures first, then all spot pairs, then all of each currency that a future settles in.
inline constexpr std::string_view part_spot = "spot";

/// An account's trades are listed by these. Unlike its positions, they cannot be asked for under "any".
inline constexpr std::array<std::string_view, 5> trade_currencies{"BTC", "ETH", "USDC", "USDT", "EURR"};

/// Every request that the machine makes.
enum class request_kind : std::uint8_t {
  authenticate,
  refresh_token,
  set_heartbeat,
  answer_heartbeat,
  enable_cancel_on_disconnect,
  disable_cancel_on_disconnect,
  subscribe_public,
  subscribe_private,
  unsubscribe_public,
  unsubscribe_private,
  buy,
  sell,
  edit,
  cancel,
  cancel_by_label,
  cancel_all,
  cancel_all_of_instrument,
  open_orders,
  order_state,
  order_state_by_label,
  trades_of_order,
  trades_of_instrument,
  old_trades_of_instrument,
  trades_of_currency,
  closed_orders,
  closed_orders_of_currency,
  positions,
  instruments,
  log_out,
  balances,
  any_read,
};

inline constexpr std::size_t request_kind_count = static_cast<std::size_t>(request_kind::any_read) + 1;

/// The currency whose lists of trades and closed orders include this instrument; empty: none is known to.
[[nodiscard]] std::string_view widest_list_of(std::string_view instrument) noexcept;

/// Whether it names a combination, such as BTC-FS-25DEC26_PERP, whose legs are in the list of a currency.
[[nodiscard]] bool has_legs(std::string_view instrument) noexcept;

/// The method's name on the wire, for example "private/buy".
[[nodiscard]] std::string_view method_of(request_kind kind) noexcept;

/// What a request costs. Matching requests count one each against the account's tier (5 per second with a burst of 20
/// at the lowest); others take credits of 50,000 that come back at 10,000 per second. Subscriptions have a pool of
/// their own, 30,000 credits. Lists of instruments have one too, of 500,000: each costs 10,000, so one a second can
/// be had for ever. They are free here, since they are read by a few requests an hour (orders::instrument_book).
/// Heartbeats are asked for before the login, when nobody knows whose they are: free.
[[nodiscard]] venues::request_cost cost_of(request_kind kind) noexcept;

/// Whether the owner of a machine asks for this; the machine asks for the others by itself.
[[nodiscard]] constexpr bool is_owners(request_kind kind) noexcept {
  return kind >= request_kind::buy && kind != request_kind::log_out;
}

/// Whether losing the answer leaves open what happened to an order.
[[nodiscard]] bool changes_orders(request_kind kind) noexcept;

/// The currency under which the exchange files an instrument's orders: what it settles in. "BTC" for BTC-PERPETUAL,
/// "USDC" for ETH_USDC-PERPETUAL and for spot BTC_USDC.
[[nodiscard]] std::string_view currency_of(std::string_view instrument) noexcept;

/// Whether the name is of a linear instrument (or spot pair): "ETH_USDC-PERPETUAL", not "BTC-FS-26MAR27_PERP".
[[nodiscard]] bool is_linear(std::string_view instrument) noexcept;

} // namespace cafnode::deribit
