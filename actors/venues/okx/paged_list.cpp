#include "actors/venues/okx/paged_list.hpp"

#include "actors/venues/okx/decode_frame.hpp"
#include "actors/venues/rest/query_string.hpp"

#include <algorithm>

namespace cafnode::okx {

namespace {

template<class WireRow, class Row>
struct backward_pages {
  using wire_row = WireRow;
  using row = Row;

  static bool read(reader& in, const list_request&, venues::rest::page<WireRow>& to) {
    if (!read_rows(in, to.rows))
      return false;
    to.unreadable = in.passed_over();
    const auto last =
        std::find_if(to.rows.rbegin(), to.rows.rend(), [](const WireRow& one) { return !cursor_of(one).empty(); });
    if (last != to.rows.rend())
      to.cursor = cursor_of(*last);
    return to.rows.empty() || !to.cursor.empty() || in.fail(fault_kind::wrong_shape, "has no id to go on from", "page");
  }

  static void add_cursor(std::string& query, std::string_view cursor) {
    venues::rest::add_parameter(query, "after", cursor);
  }

  static std::size_t count(const std::vector<Row>& rows) { return rows.size(); }

  static std::string_view cursor_of(const order_row& one) { return one.order.order_id; }

  static std::string_view cursor_of(const fill_row& one) { return one.bill_id; }

  static std::string_view cursor_of(const bill_row& one) { return one.bill_id; }

  static std::string key(const bill_row& one) { return std::string{one.bill_id}; }

  static std::string key(const order_row& one) {
    return one.order.instrument + ' ' + one.order.order_id + ' ' + one.order.label;
  }

  static std::string key(const fill_row& one) { return std::string{one.bill_id}; }

  void take(const list_request&, order_row& one, list_outcome<venues::order_report>& to) const {
    if (one.is_hedged && one.order.state == venues::order_state::open && link.trades())
      link.refuse_hedge_mode();
    to.rows.push_back(std::move(one.order));
  }

  static void take(const list_request&, fill_row& one, list_outcome<venues::fill_report>& to) {
    to.rows.push_back(std::move(one.fill));
  }

  void take(const list_request&, bill_row& one, list_outcome<std::string>& to) const {
    if (!one.order_id.empty() && link.is_other_margin_mode(one.margin_mode))
      to.rows.emplace_back(one.order_id);
  }

  connection& link;
};

} // namespace

void read_orders(rest_client& rest, list_request request, list_handler<venues::order_report> done) {
  venues::rest::read_pages(rest, backward_pages<order_row, venues::order_report>{rest.link()}, std::move(request),
                           std::move(done));
}

void read_fills(rest_client& rest, list_request request, list_handler<venues::fill_report> done) {
  venues::rest::read_pages(rest, backward_pages<fill_row, venues::fill_report>{rest.link()}, std::move(request),
                           std::move(done));
}

void read_other_mode_orders(rest_client& rest, list_request request, list_handler<std::string> done) {
  venues::rest::read_pages(rest, backward_pages<bill_row, std::string>{rest.link()}, std::move(request),
                           std::move(done));
}

std::string page_query(const connection& link, std::string_view instrument) {
  auto query = link.market_query();
  if (!instrument.empty())
    venues::rest::add_parameter(query, "instId", instrument);
  return query += "&limit=100";
}

} // namespace cafnode::okx
