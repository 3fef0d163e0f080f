#pragma once

#include "actors/venues/bybit/decode_rest.hpp"
#include "actors/venues/bybit/rest_client.hpp"
#include "actors/venues/rest/paged_list.hpp"

#include <string>
#include <vector>

namespace cafnode::bybit {

using venues::rest::list_handler;
using venues::rest::list_outcome;
using venues::rest::list_request;

/// Reads all pages of all parts, and calls `done` once, as `rest_client::ask` does. Rows of other categories are left
/// out; one in hedge mode ends a connection that trades. `Row` is order_report, fill_report, position_report,
/// instrument_rules or balance_report.
template<class Row>
void read_list(rest_client& rest, list_request request, list_handler<Row> done);

/// The queries that together cover an instrument, or the whole category if that is empty. `more` is added to each.
[[nodiscard]] std::vector<std::string> queries_for(const connection& link, std::string_view instrument,
                                                   std::string_view more);

} // namespace cafnode::bybit
