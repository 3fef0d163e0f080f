#include "actors/venues/okx/stop_queries.hpp"

#include "actors/venues/rest/query_string.hpp"
#include "actors/venues/wire/json_tree.hpp"

namespace cafnode::okx {

namespace {

void read_stop_state(const venues::json::tree& row, venues::order_report& to) {
  const auto& state = row["state"].text;
  if (state == "live" || state == "pause") {
    to.state = venues::order_state::untriggered;
  } else if (state == "effective" || state == "partially_effective" || state == "partially_failed") {
    to.state = venues::order_state::triggered;
  } else if (state == "canceled") {
    to.state = venues::order_state::cancelled;
    to.cancel_reason = to_string(venues::cancel_cause::user);
  } else if (state == "order_failed") {
    const auto& code = row["failCode"];
    to.state = venues::order_state::cancelled;
    to.cancel_reason = known_errors().meaning_of(venues::whole_in(code)).reason == venues::refusal_reason::not_reducing
                           ? "reduce_only"
                           : "order_failed_" + code.text.substr(0, 16);
  }
}

bool read_stop_row(reader& in, stop_row& to) {
  venues::json::tree row;
  if (!read_tree(in, row))
    return false;
  const bool is_loss = !venues::exact_in(row["slTriggerPx"]).value_or(base::numeric{}).is_zero();
  const auto trigger_price = venues::exact_in(row[is_loss ? "slTriggerPx" : "tpTriggerPx"]);
  const auto price = venues::exact_in(row[is_loss ? "slOrdPx" : "tpOrdPx"]);
  auto& stop = to.order;
  stop.order_id = row["algoId"].text;
  stop.label = row["algoClOrdId"].text;
  stop.instrument = row["instId"].text;
  if (stop.order_id.empty() || stop.instrument.empty() || (!stop.label.empty() && (!trigger_price || !price)))
    return in.fail(fault_kind::wrong_shape, "lacks its id, its instrument or a price", "algo order");
  stop.trigger = {trigger_price.value_or(base::numeric{}),
                  is_loss ? venues::stop_kind::stop_loss : venues::stop_kind::take_profit,
                  row[is_loss ? "slTriggerPxType" : "tpTriggerPxType"].text == "mark" ? venues::price_source::mark
                                                                                      : venues::price_source::last};
  stop.side = row["side"].text == "buy" ? venues::side::buy : venues::side::sell;
  stop.price = std::max(price.value_or(base::numeric{}), base::numeric{}); // -1 is the market
  stop.kind = stop.price.is_zero() ? venues::order_kind::market : venues::order_kind::limit;
  stop.amount = venues::exact_in(row["sz"]).value_or(base::numeric{});
  if (stop.amount.is_zero()) // it closes a whole position
    stop.lacks |= venues::field_amount;
  stop.reduce_only = row["reduceOnly"].text == "true";
  stop.created_ms = venues::whole_in(row["cTime"]);
  stop.updated_ms = std::max(stop.created_ms, venues::whole_in(row["uTime"]));
  read_stop_state(row, stop);
  const auto& made = row["ordIdList"].items.empty() ? row["ordId"] : row["ordIdList"].at(0);
  if (stop.state == venues::order_state::triggered && made.text != "0")
    to.made_id = made.text;
  return true;
}

struct stop_pages {
  using wire_row = stop_row;
  using row = stop_row;

  bool read(reader& in, const list_request& /*request*/, venues::rest::page<stop_row>& to) const {
    if (in.is_null())
      return in.fail(fault_kind::wrong_shape, "is no list", "data");
    if (!in.records("data", to.rows, [&in](stop_row& one) { return read_stop_row(in, one); }))
      return false;
    to.unreadable = in.passed_over();
    if (has_pages && !to.rows.empty())
      to.cursor = to.rows.back().order.order_id;
    return true;
  }

  static void add_cursor(std::string& query, std::string_view cursor) {
    venues::rest::add_parameter(query, "after", cursor);
  }

  static std::size_t count(const std::vector<stop_row>& rows) { return rows.size(); }

  static std::string key(const stop_row& one) { return one.order.order_id; }

  void take(const list_request& /*request*/, stop_row& one, list_outcome<stop_row>& to) const {
    link->stops().note(one);
    to.rows.push_back(std::move(one));
  }

  connection* link = nullptr;
  bool has_pages = true;
};

} // namespace

void read_waiting_stops(rest_client& rest, list_handler<stop_row> done) {
  read_pages(rest, stop_pages{&rest.link()},
             {"/api/v5/trade/orders-algo-pending", {"ordType=conditional&" + page_query(rest.link(), {})}},
             std::move(done));
}

void read_fired_stops(rest_client& rest, std::string_view instrument, list_handler<stop_row> done) {
  read_pages(rest, stop_pages{&rest.link()},
             {.path = "/api/v5/trade/orders-algo-history",
              .queries = {"ordType=conditional&state=effective&" + page_query(rest.link(), instrument)},
              .rows_enough = 300},
             std::move(done));
}

void read_stop(rest_client& rest, const venues::order_ref& stop, list_handler<stop_row> done) {
  const bool by_id = !stop.order_id.empty();
  const std::string name{by_id ? stop.order_id : stop.label};
  std::string query;
  venues::rest::add_parameter(query, by_id ? "algoId" : "algoClOrdId", name);
  auto check = [by_id, name, done = std::move(done)](list_outcome<stop_row> list) {
    std::erase_if(list.rows,
                  [&](const stop_row& one) { return (by_id ? one.order.order_id : one.order.label) != name; });
    if (list.failure && list.failure->code == code_no_order)
      list.failure.reset();
    else if (list.rows.empty()) // only that code says that there is none
      list.unreadable = 1;
    done(std::move(list));
  };
  read_pages(rest, stop_pages{&rest.link(), false}, {"/api/v5/trade/order-algo", {std::move(query)}}, std::move(check));
}

} // namespace cafnode::okx
