#pragma once

#include "actors/venues/okx/rest_client.hpp"
#include "actors/venues/rest/paged_list.hpp"

namespace cafnode::okx {

using venues::rest::list_handler;
using venues::rest::list_outcome;
using venues::rest::list_request;

inline constexpr const char* open_orders_path = "/api/v5/trade/orders-pending";

/// Reads a list backwards, and calls `done` once, as `rest_client::ask` does. OKX does not say whether more follows, so
/// only an empty page ends a list. An open order in hedge mode ends a connection that trades.
void read_orders(rest_client& rest, list_request request, list_handler<venues::order_report> done);
void read_fills(rest_client& rest, list_request request, list_handler<venues::fill_report> done);

/// Reads bills, and gives the IDs of the orders that have traded in the other margin mode.
void read_other_mode_orders(rest_client& rest, list_request request, list_handler<std::string> done);

/// The query for the pages of an instrument, or of the whole market if that is empty.
[[nodiscard]] std::string page_query(const connection& link, std::string_view instrument);

} // namespace cafnode::okx
