#pragma once

#include "actors/venues/registry.hpp"

#include <array>
#include <chrono>
#include <memory>
#include <string>

namespace cafnode::bybit {

/// Makes the protocol machine for one connection to Bybit.
///
/// Its scratch memory belongs to the thread, not to the machine: use a machine on one thread at a time, and call
/// `receive` of no machine from inside an outbox call.
[[nodiscard]] std::unique_ptr<venues::machine> make_machine(venues::machine_config config);

/// Bybit's topic for a feed. It has no raw feeds.
[[nodiscard]] std::string channel_of(venues::market_feed feed, std::string_view instrument, bool is_raw);

/// The user ID in the result of /v5/user/query-api; empty: it has none.
[[nodiscard]] std::string account_id_in(std::string_view result);

extern const venues::data_dialect dialect_of_data;

/// What each REST request costs of `credits::other`.
inline constexpr std::int64_t query_credits = 500;

inline constexpr std::array<venues::rate_rule, 5> rate_rules{{{.endpoints = venues::endpoint_place},
                                                              {.endpoints = venues::endpoint_edit},
                                                              {.endpoints = venues::endpoint_cancel},
                                                              {.endpoints = venues::endpoint_cancel_all},
                                                              {.endpoints = venues::endpoint_cancel_batch}}};

/// The characters of its topics.
[[nodiscard]] std::array<std::size_t, 2> load_of(venues::market_feed feed, std::string_view instrument,
                                                 const venues::venue_settings& own);

/// Bybit's row in the registry.
inline constexpr venues::venue registry_row{
    .name = "bybit",
    .make = &make_machine,
    .subscribe_credits = 30'000, // Bybit does not count subscriptions, so they cost nothing of this
    .query_credits = query_credits,
    .keep_alive = venues::keep_alive::asks,
    .labels = {36, "-_"},
    .channel_of = &channel_of,
    .account = {"/v5/user/query-api", "{}", &account_id_in},
    .proof = {.lag_max_ms = 10'000,
              .closed_kept_ms = std::int64_t{23} * 3'600'000,
              .trades_kept_ms = std::int64_t{700} * 24 * 3'600'000,
              .answers_are_dated = false,
              .remembers_labels = true,
              .has_bid_floor = true},
    .orders = {.end_with_connection = false,
               .has_day_orders = false,
               .only_acknowledges = true,
               .signs_deadline = true,
               .polled_per_account = true,
               .cancel_batch_min = 1,
               .streams_requests = true,
               .clamps_edits = true},
    .rate_rules = rate_rules,
    .address = {.http_requests = 600,
                .http_window = std::chrono::seconds{5},
                .dials = 500,
                .dial_window = std::chrono::minutes{5},
                .ban_status = 403,
                .ban_lasts = std::chrono::minutes{10}},
    // Trips: the sockets (4), the time over a new REST connection (4), the login (1), the subscription beside the
    // checks of the account (4 on a new REST connection), the first page (1), and the empty one that ends a list (1).
    .takeover = {.setup_trips = 15,
                 .open_orders_per_page = 50,
                 .closed_orders_per_page = 50,
                 .setup_queries = 5,
                 .lookup_requests = 2},
    .has_public_socket = true,
    .market = {.leaves_out_unknown = false, .load_of = &load_of, .socket_room = 21'000},
    .data = &dialect_of_data};

} // namespace cafnode::bybit
