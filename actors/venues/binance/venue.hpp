#pragma once

#include "actors/venues/registry.hpp"

#include <array>
#include <chrono>
#include <memory>
#include <string>

namespace cafnode::binance {

/// Makes the protocol machine for one connection to Binance's USD-M futures.
///
/// Its scratch memory belongs to the thread, not to the machine: use a machine on one thread at a time, and call
/// `receive` of no machine from inside an outbox call.
[[nodiscard]] std::unique_ptr<venues::machine> make_machine(venues::machine_config config);

/// Binance's stream for a feed. It has no raw feeds.
[[nodiscard]] std::string channel_of(venues::market_feed feed, std::string_view instrument, bool is_raw);

/// The account's alias in the answer of /fapi/v3/balance; empty: it has none.
[[nodiscard]] std::string account_id_in(std::string_view result);

extern const venues::data_dialect dialect_of_data;

/// What each REST request costs of `credits::other`.
inline constexpr std::int64_t query_credits = 500;

/// Cancels count against neither.
inline constexpr std::array<venues::rate_rule, 2> rate_rules{
    {{.endpoints = venues::endpoint_place | venues::endpoint_edit, .limit = 300, .window = std::chrono::seconds{10}},
     {.endpoints = venues::endpoint_place | venues::endpoint_edit, .window = std::chrono::minutes{1}}}};

/// Its streams on the socket of books, and on the other.
[[nodiscard]] std::array<std::size_t, 2> load_of(venues::market_feed feed, std::string_view instrument,
                                                 const venues::venue_settings& own);

/// Binance's row in the registry.
inline constexpr venues::venue registry_row{
    .name = "binance",
    .make = &make_machine,
    .subscribe_credits = 30'000, // Binance does not count subscriptions, so they cost nothing of this
    .query_credits = query_credits,
    .keep_alive = venues::keep_alive::asks,
    .labels = {36, "._-"},
    .channel_of = &channel_of,
    .account = {"/fapi/v3/balance", "{}", &account_id_in},
    // A query without dates sees the trades of seven days. Older ones, up to three months, are the history.
    .proof = {.lag_max_ms = 10'000,
              .closed_kept_ms = std::int64_t{71} * 3'600'000,
              .trades_kept_ms = std::int64_t{6} * 24 * 3'600'000,
              .answers_are_dated = false,
              .remembers_labels = false,
              .cancels_absent = true,
              .forgets_by_creation = true},
    .orders = {.end_with_connection = false,
               .has_day_orders = false,
               .only_acknowledges = false,
               .signs_deadline = true,
               .polled_per_account = true,
               .has_cancel_timer = true,
               .tells_cancel_cause = false,
               .poll_every = std::chrono::seconds{15},
               .list_gap = std::chrono::seconds{2},
               .streams_requests = true,
               .edits_spent_code = -5026,
               .edits_stops = false},
    .rate_rules = rate_rules,
    .address = {.http_requests = 2400,
                .http_window = std::chrono::minutes{1},
                .dials = 300,
                .dial_window = std::chrono::minutes{5},
                .ban_status = 418,
                .ban_lasts = std::chrono::minutes{2},
                .warning_status = 429,
                .region_status = 451,
                .used_header = "x-mbx-used-weight-1m"},
    // Trips: the order socket (4), the time and the listen key over new REST connections (4), the account's stream
    // beside the check of the account (4), and the open orders (1).
    .takeover = {.setup_trips = 13,
                 .open_orders_per_page = 0,
                 .closed_orders_per_page = 1000,
                 .setup_queries = 5,
                 .lookup_requests = 1},
    .has_public_socket = true,
    .market = {.mark_every = std::chrono::seconds{1},
               .checks_quiet_tickers = false,
               .leaves_out_unknown = false,
               .load_of = &load_of,
               .socket_room = 1'024},
    .data = &dialect_of_data};

} // namespace cafnode::binance
