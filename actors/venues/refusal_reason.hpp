#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace cafnode::venues {

/// Why a request for an order was not carried out, for programs. Crosses nodes: append, never renumber.
enum class refusal_reason : std::uint8_t {
  none,
  other,              // only the text says why
  filled,             // the order is filled, or filled beyond the new amount
  cancelled,          // the order is cancelled, or is being cancelled
  not_found,          // no order, connection or pool has that name
  id_taken,           // the id stands for another order
  superseded,         // a newer edit replaced this one
  over_budget,        // the account's rate budget
  too_many_requests,  // a cap on requests that wait
  too_many_orders,    // a cap on open orders
  not_live,           // the connection is down, or is changing nodes
  not_master,         // this node is not master, or does not reach one
  config_changing,    // the configuration of the connection is being changed
  expired,            // the request became too old on its way
  not_durable,        // the journal or the log did not take it
  order_in_doubt,     // the state of the order is being found out
  no_answer,          // the outcome is not known
  off_tick,           // the price
  bad_amount,         // below the minimum, or not a whole number of lots
  unknown_instrument, // the exchange does not list it
  instrument_closed,  // expired, locked or in maintenance
  would_cross,        // post-only
  price_out_of_range, // outside the exchange's band
  no_funds,           // margin, or a position limit
  not_reducing,       // reduce-only
  not_permitted,      // the key may not do that
  exchange_refused,   // see the exchange's code
  bad_request,        // the request itself is malformed or ambiguous
  halted,             // trading is halted, or reduce-only
  lease_ended,        // the strategy's lease
  limit_amount,       // the size of one order
  limit_value,        // the value of one order
  limit_collar,       // the distance from the mark price
  limit_position,     // the position, with all open orders
  limit_rate,         // orders and edits per second
  stale_mark,         // a limit needs a mark price, and there is no fresh one
  no_instrument_data, // a limit needs the instrument's contract size, and the node has not read it
  trigger_passed,     // the market is beyond the trigger already
  fired,              // the stop has fired, so its trigger cannot change
};

/// The word that the API uses. A reason that a later version has added is "other".
[[nodiscard]] constexpr std::string_view to_string(refusal_reason reason) noexcept {
  constexpr auto words = std::to_array<std::string_view>({"none",
                                                          "other",
                                                          "filled",
                                                          "cancelled",
                                                          "not_found",
                                                          "id_taken",
                                                          "superseded",
                                                          "over_budget",
                                                          "too_many_requests",
                                                          "too_many_orders",
                                                          "not_live",
                                                          "not_master",
                                                          "config_changing",
                                                          "expired",
                                                          "not_durable",
                                                          "order_in_doubt",
                                                          "no_answer",
                                                          "off_tick",
                                                          "bad_amount",
                                                          "unknown_instrument",
                                                          "instrument_closed",
                                                          "would_cross",
                                                          "price_out_of_range",
                                                          "no_funds",
                                                          "not_reducing",
                                                          "not_permitted",
                                                          "exchange_refused",
                                                          "bad_request",
                                                          "halted",
                                                          "lease_ended",
                                                          "limit_amount",
                                                          "limit_value",
                                                          "limit_collar",
                                                          "limit_position",
                                                          "limit_rate",
                                                          "stale_mark",
                                                          "no_instrument_data",
                                                          "trigger_passed",
                                                          "fired"});
  static_assert(words.size() == static_cast<std::size_t>(refusal_reason::fired) + 1);
  const auto at = static_cast<std::size_t>(reason);
  return at < words.size() ? words[at] : words[1];
}

} // namespace cafnode::venues
