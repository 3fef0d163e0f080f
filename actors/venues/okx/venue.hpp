#pragma once

#include "actors/venues/registry.hpp"

#include <array>
#include <chrono>
#include <memory>
#include <string>

namespace cafnode::okx {

/// Makes the protocol machine for one connection to OKX.
///
/// Its scratch memory belongs to the thread, not to the machine: use a machine on one thread at a time, and call
/// `receive` of no machine from inside an outbox call.
[[nodiscard]] std::unique_ptr<venues::machine> make_machine(venues::machine_config config);

/// OKX's channel and the instrument, joined by a dot. Its raw feeds are for high fee tiers, and are not used.
[[nodiscard]] std::string channel_of(venues::market_feed feed, std::string_view instrument, bool is_raw);

/// The `uid` in the data of /api/v5/account/config; empty: it has none.
[[nodiscard]] std::string account_id_in(std::string_view result);

extern const venues::data_dialect dialect_of_data;

/// What each REST request costs of `credits::other`.
inline constexpr std::int64_t query_credits = 500;

inline constexpr std::chrono::seconds rate_window{2};

/// OKX takes 20 of each kind from an account. The rest is room for the nodes of a pool, which round their parts up.
inline constexpr std::int64_t stop_requests_max = 17;

inline constexpr std::array<venues::rate_rule, 9> rate_rules{
    {{venues::endpoint_place, true, 0, rate_window},
     {venues::endpoint_edit, true, 0, rate_window},
     {venues::endpoint_cancel, true, 0, rate_window},
     {venues::endpoint_place | venues::endpoint_edit, false, 1000, rate_window},
     {venues::endpoint_cancel_all, false, 0, rate_window},
     {venues::endpoint_cancel_batch, true, 0, rate_window, 5},
     {venues::endpoint_place_stop, false, stop_requests_max, rate_window},
     {venues::endpoint_edit_stop, false, stop_requests_max, rate_window},
     {venues::endpoint_cancel_stop, false, stop_requests_max, rate_window}}};

/// OKX's row in the registry.
inline constexpr venues::venue registry_row{
    .name = "okx",
    .make = &make_machine,
    .subscribe_credits = 30'000, // OKX counts subscriptions per connection, so they cost nothing of this
    .query_credits = query_credits,
    .keep_alive = venues::keep_alive::asks,
    .labels = {32, ""},
    .channel_of = &channel_of,
    .account = {"/api/v5/account/config", "{}", &account_id_in},
    .proof = {.lag_max_ms = 10'000,
              .closed_kept_ms = std::int64_t{110} * 60'000,
              .trades_kept_ms = std::int64_t{71} * 3'600'000,
              .answers_are_dated = false,
              .cancels_absent = true},
    .orders = {.end_with_connection = false,
               .has_day_orders = false,
               .only_acknowledges = true,
               .signs_deadline = true,
               .polled_per_account = true,
               .has_cancel_timer = true,
               .cancel_batch_min = 2,
               .streams_requests = true,
               .fences_stops = false,
               .streams_stop_ends = false},
    .rate_rules = rate_rules,
    .address = {.dials = 3, .dial_window = std::chrono::seconds{1}, .region_status = 451},
    // Trips: the socket (4), the time and the instruments over new REST connections (4), the login beside the check of
    // the account (1), the subscription beside the timer (1), the first page (1), and the empty one that ends a list
    // (1).
    .takeover = {.setup_trips = 12,
                 .open_orders_per_page = 100,
                 .closed_orders_per_page = 100,
                 .setup_queries = 7,
                 .lookup_requests = 1},
    .has_public_socket = true,
    .market = {.mark_every = std::chrono::seconds{10},
               .checks_quiet_tickers = false,
               .leaves_out_unknown = false,
               .reader_requests = 80, // of 480 an hour on a socket; each is followed by one that unsubscribes
               .reader_request_every = std::chrono::seconds{60}},
    .data = &dialect_of_data};

} // namespace cafnode::okx
