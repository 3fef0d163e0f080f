#pragma once

#include "actors/venues/label_rules.hpp"
#include "actors/venues/machine.hpp"
#include "actors/venues/proof_rules.hpp"
#include "actors/venues/wide_lists.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

namespace cafnode::venues {

/// Who begins an exchange of heartbeats.
enum class keep_alive : std::uint8_t {
  answers, // the exchange asks by `test_requested`, and must get `machine::answer_heartbeat`
  asks,    // the exchange asks nothing: once a heartbeat interval the machine pings, or emits `test_requested` for that
};

enum class market_feed : std::uint8_t { ticker, book, trades };

/// How market data behaves at an exchange. The defaults are Deribit's.
struct market_rules {
  std::chrono::seconds mark_every{0}; // its own stream repeats an unchanged mark price so often; 0: there is none
  bool checks_quiet_tickers = true;   // a new subscription is cheap, and begins with a ticker of that moment
  bool leaves_out_unknown = true;     // a wrong name fails nothing else of its request
  /// What a channel takes of each of two sockets, and how much a socket holds. Null: only their number is limited.
  std::array<std::size_t, 2> (*load_of)(market_feed feed, std::string_view instrument,
                                        const venue_settings& own) = nullptr;
  std::size_t socket_room = 0;
  /// Where requests to subscribe are scarce: one reader may cause so many, and then one in that time. 0: they are not.
  std::int64_t reader_requests = 0;
  std::chrono::seconds reader_request_every{0};
};

/// How a session with a login asks which account it is, by `machine::read`.
struct account_query {
  std::string_view method; // empty: the exchange does not say
  std::string_view params;
  /// The account's ID in the answer; empty: it has none.
  std::string (*id_in)(std::string_view result) = nullptr;
};

/// How orders behave at an exchange. The defaults are Deribit's.
struct order_traits {
  bool end_with_connection = true; // cancel-on-disconnect takes the orders of one connection, and no others
  bool has_day_orders = true;
  bool only_acknowledges = false;     // what a request did is told by the stream alone
  bool signs_deadline = false;        // `valid_until` goes out as a window from now: once it is over, nothing is sent
  bool polled_per_account = false;    // the open orders are dear: one connection asks for all of its account
  bool has_cancel_timer = false;      // `cancel_on_disconnect` is a timer that the machine renews
  bool tells_cancel_cause = true;     // false: a cancel by the timer, or by an edit, is reported as a user's
  std::chrono::seconds poll_every{5}; // between two routine lists of the open orders, where `polled_per_account`
  std::chrono::milliseconds list_gap{0}; // at least, between two lists that a connection needs for orders in doubt
  std::uint8_t cancel_batch_min = 0;     // so many cancels count against a limit of batches; 0: there is no such limit
  /// The trades of a whole account are listed under these names, in place of an instrument. None: under the empty name.
  std::span<const std::string_view> account_lists{};
  venues::wide_lists wide_lists{};
  bool streams_requests = false; // the stream also tells what the connection's own requests have done
  bool clamps_edits = false;     // an edit may take effect with a price short of the one asked for, and nothing says so
  int edits_spent_code = 0; // refuses the edit of an order that has been edited too often; 0: there is no such limit
  bool edits_stops = true;  // false: a stop is cancelled, and placed again with its new terms
  bool fences_stops = true; // false: a request for a stop has no deadline, and may arrive for `unfenced_ms`
  bool streams_stop_ends = true; // false: only a query shows that the exchange has cancelled a stop
};

/// Round trips and pages that the bounds of a takeover count with. The defaults are Deribit's.
struct takeover_costs {
  std::int64_t setup_trips = 9;          // from the dial to the first page of open orders
  std::int64_t open_orders_per_page = 0; // 0: all come at once
  std::int64_t closed_orders_per_page = 1000;
  std::int64_t setup_queries = 3;   // of a reconciliation that finds nothing in doubt
  std::int64_t lookup_requests = 1; // to find one order, at most
};

struct data_dialect;

/// What others must know of a venue, so that none of them names one.
struct venue {
  std::string_view name; // as configurations write it
  std::unique_ptr<machine> (*make)(machine_config config);
  std::int64_t subscribe_credits; // what an account can save up for subscriptions
  std::int64_t query_credits;     // what a query costs of `credits::other`
  venues::keep_alive keep_alive;
  label_rules labels;
  std::chrono::minutes day_ends_at{0}; // after midnight UTC: good-til-day orders expire
  /// The name of a channel for `machine_config::channels`. `is_raw`: every update at once, which may need a login.
  std::string (*channel_of)(market_feed feed, std::string_view instrument, bool is_raw) = nullptr;
  account_query account{};
  proof_rules proof{};
  order_traits orders{};
  std::span<const rate_rule> rate_rules{};
  address_rules address{};
  takeover_costs takeover{};
  bool has_public_socket = false; // market data comes on a socket of its own, and never needs a login
  market_rules market{};
  const data_dialect* data = nullptr; // see data_query.hpp
};

/// All that this program speaks, each name once.
[[nodiscard]] std::span<const venue> all_venues() noexcept;

/// nullptr where there is none of this name.
[[nodiscard]] const venue* find_venue(std::string_view name) noexcept;

} // namespace cafnode::venues
