#pragma once

#include "actors/venues/bybit/decode_rest.hpp"
#include "actors/venues/bybit/rest_client.hpp"

#include <functional>
#include <string>
#include <vector>

namespace cafnode::bybit {

/// A list of Bybit's REST API. It may have several parts, such as settle coins; they are read side by side.
struct list_request {
  std::string path;
  std::vector<std::string> queries; // one for each part, without a cursor
  std::size_t pages_max = 100;      // of each part
  std::size_t rows_enough = 0;      // no further page is asked for with so many rows; 0: all are wanted
  std::string cursor = {};          // to begin at
  bool keeps_closed_only = false;   // of orders
  bool is_signed = true;
  bool is_urgent = false;
};

/// What came of it. `Row` is order_report, fill_report, position_report, instrument_rules or balance_report.
template<class Row>
struct list_outcome {
  std::optional<venues::request_failed> failure;
  bool is_too_long = false; // that is the failure, and `rows` has what was read
  bool repeats = false;     // likewise
  std::vector<Row> rows;    // in the exchange's order, each once
  std::size_t unreadable = 0;
  std::int64_t exchange_ms = 0; // of the earliest first page
  std::string cursor;           // where it goes on, after `rows_enough`
};

template<class Row>
using list_handler = std::function<void(list_outcome<Row>)>;

/// Reads all pages of all parts, and calls `done` once, as `rest_client::ask` does. Rows of other categories are left
/// out; one in hedge mode ends a connection that trades.
template<class Row>
void read_list(rest_client& rest, list_request request, list_handler<Row> done);

/// The queries that together cover an instrument, or the whole category if that is empty. `more` is added to each.
[[nodiscard]] std::vector<std::string> queries_for(const connection& link, std::string_view instrument,
                                                   std::string_view more);

} // namespace cafnode::bybit
