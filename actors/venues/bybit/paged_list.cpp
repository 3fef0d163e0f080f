#include "actors/venues/bybit/paged_list.hpp"

#include "actors/venues/rest/query_string.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <charconv>
#include <type_traits>

namespace cafnode::bybit {

namespace {

// For each kind of row: what the wire has, what identifies it, and what becomes of it.

template<class Row>
struct wire_of;

template<>
struct wire_of<venues::order_report> : std::type_identity<order_row> {};

template<>
struct wire_of<venues::fill_report> : std::type_identity<execution_row> {};

template<>
struct wire_of<venues::position_report> : std::type_identity<position_row> {};

template<>
struct wire_of<venues::instrument_rules> : std::type_identity<instrument_row> {};

template<>
struct wire_of<wallet_row> : std::type_identity<wallet_row> {};

std::string key_of(const order_row& row) {
  return row.order.instrument + ' ' + row.order.order_id + ' ' + row.order.label;
}

std::string key_of(const execution_row& row) {
  return row.fill.trade_id + ' ' + row.fill.order_id;
}

std::string key_of(const position_row& row) {
  return row.position.instrument + (row.is_hedged ? " hedged" : "");
}

std::string key_of(const instrument_row& row) {
  return row.rules.name;
}

std::string key_of(const wallet_row& row) {
  return row.coins.empty() ? std::string{} : row.coins.front().currency;
}

void collect(connection& link, const list_request& request, order_row& row, list_outcome<venues::order_report>& to) {
  using enum venues::order_state;
  const auto state = row.order.state;
  const bool is_live = state == open || state == untriggered || state == triggered;
  if (!link.serves(row.category) || !row.is_state || (request.keeps_closed_only && is_live))
    return;
  if (row.is_hedged && is_live && link.trades())
    link.refuse_hedge_mode(row.order.instrument);
  to.rows.push_back(std::move(row.order));
}

void collect(connection& link, const list_request&, execution_row& row, list_outcome<venues::fill_report>& to) {
  if (!link.serves(row.category) || row.kind == execution_kind::funding)
    return;
  // With a label it may be what an order of ours did.
  if (row.kind == execution_kind::unknown && (row.type.empty() || !row.fill.label.empty())) {
    to.unreadable += row.fill.label.empty() ? 0U : 1U;
    return;
  }
  complete_fee_currency(row.fill, link.category());
  to.rows.push_back(std::move(row.fill));
}

void collect(connection& link, const list_request&, position_row& row, list_outcome<venues::position_report>& to) {
  if (!link.serves(row.category))
    return;
  if (!row.is_hedged)
    return to.rows.push_back(std::move(row.position));
  if (!link.trades() || link.refuse_hedge_mode(row.position.instrument))
    ++to.unreadable; // one side of two is not the position
}

void collect(connection&, const list_request&, instrument_row& row, list_outcome<venues::instrument_rules>& to) {
  if (!row.too_fine.empty())
    row.rules.unusable = row.rules.name.substr(0, 64) + " cannot be traded: its " + std::string{row.too_fine} +
                         " has more than 18 decimal places";
  to.rows.push_back(std::move(row.rules));
}

void collect(connection&, const list_request&, wallet_row& row, list_outcome<wallet_row>& to) {
  to.rows.push_back(std::move(row));
}

template<class Row>
std::size_t rows_found(const std::vector<Row>& rows) {
  return rows.size();
}

/// The refusal of a second order under a label does not end the search for the first.
std::size_t rows_found(const std::vector<venues::order_report>& rows) {
  return static_cast<std::size_t>(std::count_if(
      rows.begin(), rows.end(), [](const auto& one) { return one.cause() != venues::cancel_cause::duplicate_label; }));
}

/// Beside an order's name Bybit may ignore all else, the limit too. So a page of the default size may be full.
template<class Row>
bool has_room(const list_request& request, std::size_t rows) {
  constexpr std::string_view parameter = "limit=";
  constexpr std::size_t default_rows = std::is_same_v<Row, venues::fill_report> ? 50 : 20;
  const std::string_view query = request.queries.front();
  std::size_t limit = 0;
  if (const auto at = query.rfind(parameter); at != std::string_view::npos)
    std::from_chars(query.data() + at + parameter.size(), query.data() + query.size(), limit);
  return rows < limit && rows != default_rows;
}

template<class Row>
struct list_format {
  using row = Row;
  using wire_row = typename wire_of<Row>::type;

  static bool read(reader& in, const list_request& request, venues::rest::page<wire_row>& to) {
    page<wire_row> found;
    const bool is_read = read_page(in, found);
    const bool is_short = has_room<Row>(request, found.rows.size() + found.unreadable);
    to = {std::move(found.rows), found.unreadable,
          std::string{CAFNODE_MUTANT(bybit_first_page_only) ? "" : found.cursor}, is_short};
    return is_read;
  }

  static void add_cursor(std::string& query, std::string_view cursor) {
    venues::rest::add_parameter(query, "cursor", cursor, "%"); // it comes escaped
  }

  static std::string key(const wire_row& one) { return key_of(one); }

  static std::size_t count(const std::vector<Row>& rows) { return rows_found(rows); }

  void take(const list_request& request, wire_row& one, list_outcome<Row>& to) const {
    collect(link, request, one, to);
  }

  connection& link;
};

} // namespace

template<class Row>
void read_list(rest_client& rest, list_request request, list_handler<Row> done) {
  venues::rest::read_pages(rest, list_format<Row>{rest.link()}, std::move(request), std::move(done));
}

template void read_list(rest_client&, list_request, list_handler<venues::order_report>);
template void read_list(rest_client&, list_request, list_handler<venues::fill_report>);
template void read_list(rest_client&, list_request, list_handler<venues::position_report>);
template void read_list(rest_client&, list_request, list_handler<venues::instrument_rules>);
template void read_list(rest_client&, list_request, list_handler<wallet_row>);

std::vector<std::string> queries_for(const connection& link, std::string_view instrument, std::string_view more) {
  const auto query = [&](std::string_view key, std::string_view value) {
    auto text = "category=" + std::string{word_of(link.category())};
    if (!value.empty())
      venues::rest::add_parameter(text, key, value);
    return text.append("&").append(more);
  };
  const auto& coins = link.config().own.bybit.settle_coins;
  if (!instrument.empty() || link.category() != venues::bybit_category::linear || coins.empty())
    return {query("symbol", instrument)};
  std::vector<std::string> all;
  for (const auto& coin : coins)
    all.push_back(query("settleCoin", coin));
  return all;
}

} // namespace cafnode::bybit
