#include "actors/venues/okx/stop_requests.hpp"

#include "actors/venues/okx/decode_frame.hpp"
#include "actors/venues/okx/encode.hpp"
#include "actors/venues/okx/stop_queries.hpp"
#include "actors/venues/rest/json_params.hpp"

namespace cafnode::okx {

namespace {

std::string stop_name(std::string_view id, std::string_view label) {
  std::string text;
  venues::rest::add_text(text, id.empty() ? "algoClOrdId" : "algoId", id.empty() ? label : id);
  return text;
}

void add_stop_prices(std::string& text, const std::string& prefix, const venues::order_report& stop) {
  venues::rest::add_text(text, prefix + "TriggerPx", price_of(stop.trigger).to_string());
  venues::rest::add_text(text, prefix + "OrdPx", stop.price.is_zero() ? "-1" : stop.price.to_string());
}

/// What the stop is once the request has succeeded. `price` is zero at the market.
template<class Request>
venues::order_report stop_after(const Request& request, base::numeric price) {
  venues::order_report stop;
  stop.label = request.label;
  stop.instrument = request.instrument;
  stop.side = request.side;
  stop.kind = price.is_zero() ? venues::order_kind::market : venues::order_kind::limit;
  stop.state = venues::order_state::untriggered;
  stop.price = price;
  stop.amount = request.amount;
  stop.reduce_only = request.reduce_only;
  stop.trigger = request.trigger;
  return stop;
}

} // namespace

stop_requests::request_id stop_requests::place(const venues::order_request& stop) {
  const auto id = calls_.begin(venues::endpoint_place, stop.instrument, stop.valid_until_ms);
  if (id == 0)
    return 0;
  if (const auto why = unsupported_in(stop, link_.market()); !why.empty()) {
    calls_.refuse({id, 0, venues::disposition::reject, std::string{why}, false, venues::refusal_reason::bad_request});
    return id;
  }
  auto report = stop_after(stop, stop.kind == venues::order_kind::limit ? stop.price : base::numeric{});
  report.created_ms = link_.exchange_ms();
  const std::string prefix = stop.trigger->kind == venues::stop_kind::stop_loss ? "sl" : "tp";
  auto text = stop_name({}, stop.label);
  venues::rest::add_text(text, "tdMode", word_of(link_.trade_mode()));
  venues::rest::add_text(text, "side", stop.side == venues::side::buy ? "buy" : "sell");
  venues::rest::add_text(text, "ordType", "conditional");
  venues::rest::add_text(text, "sz", stop.amount.to_string());
  add_stop_prices(text, prefix, report);
  venues::rest::add_text(text, prefix + "TriggerPxType",
                         stop.trigger->by == venues::price_source::mark ? "mark" : "last");
  text.append(R"(,"reduceOnly":)").append(stop.reduce_only ? "true" : "false");
  post({.path = "/api/v5/trade/order-algo",
        .body = write_rest_row(stop.instrument, text),
        .is_urgent = stop.reduce_only,
        .order_request = id},
       [this, id, report](std::string stop_id) mutable {
         report.order_id = std::move(stop_id);
         tell_waiting(id, std::move(report));
       });
  return id;
}

stop_requests::request_id stop_requests::amend(const venues::edit_request& change) {
  const auto id = calls_.begin(venues::endpoint_edit, change.instrument, change.valid_until_ms);
  if (id == 0)
    return 0;
  auto report = stop_after(change, change.price);
  auto text = stop_name(change.order_id, change.label);
  if (!change.keeps_amount)
    venues::rest::add_text(text, "newSz", change.amount.to_string());
  add_stop_prices(text, change.trigger->kind == venues::stop_kind::stop_loss ? "newSl" : "newTp", report);
  text += R"(,"cxlOnFail":false)";
  post({.path = "/api/v5/trade/amend-algos", .body = write_rest_row(change.instrument, text), .order_request = id},
       [this, id, report](std::string stop_id) mutable {
         report.order_id = std::move(stop_id);
         tell_waiting(id, std::move(report));
       });
  return id;
}

stop_requests::request_id stop_requests::cancel(const venues::order_ref& stop) {
  const auto id = calls_.begin(venues::endpoint_cancel, stop.instrument, 0);
  if (id != 0)
    post({.path = "/api/v5/trade/cancel-algos",
          .body = '[' + write_rest_row(stop.instrument, stop_name(stop.order_id, stop.label)) + ']',
          .is_urgent = true,
          .order_request = id},
         [this, id, label = std::string{stop.label}](const std::string& stop_id) {
           tell_cancelled(id, stop_id, label);
         });
  return id;
}

void stop_requests::post(venues::rest::call what, std::function<void(std::string)> on_success) {
  auto done = [this, id = what.order_request, path = what.path,
               on_success = std::move(on_success)](const rest_outcome& answer) {
    std::vector<result_row> rows;
    if (answer.failure)
      calls_.fail(id, *answer.failure);
    else if (!read_rows(*answer.result, rows) || rows.size() != 1 || (rows[0].code == 0 && rows[0].order_id.empty()))
      calls_.fail(id, rest_.unreadable(path, *answer.result));
    else if (rows[0].code != 0)
      calls_.fail(id, failure_of(path, rows[0].code, rows[0].message));
    else if (calls_.take(id))
      on_success(std::string{rows[0].order_id});
    else
      static_cast<void>(calls_.was_late(id));
  };
  rest_.ask(std::move(what), std::move(done));
}

/// The answer has no time. The report is dated after all that is known, so that a list that lags cannot undo it.
void stop_requests::tell_waiting(request_id id, venues::order_report stop) {
  stop.updated_ms = link_.exchange_ms();
  if (const auto* known = link_.stops().find(stop.label)) {
    stop.created_ms = known->created_ms;
    if (known->updated_ms >= stop.updated_ms && venues::rest::clock_offset::is_plausible(known->updated_ms))
      stop.updated_ms = known->updated_ms + 1;
  }
  link_.stops().note({stop});
  link_.out().emit(venues::order_accepted{id, std::move(stop), {}});
}

void stop_requests::tell_cancelled(request_id id, const std::string& stop_id, const std::string& label) {
  if (auto stop = link_.stops().take_cancelled(label, link_.exchange_ms()))
    return link_.out().emit(venues::order_accepted{id, std::move(*stop), {}});
  link_.out().emit(venues::order_acknowledged{id, stop_id});
  read_stop(rest_, {{}, stop_id, label}, [this](list_outcome<stop_row> list) {
    for (auto& row : list.rows) { // a query that lags still shows it as waiting
      auto cancelled = link_.stops().take_cancelled(row.order.label, link_.exchange_ms());
      link_.out().emit(venues::order_updated{cancelled.value_or(row.order)});
    }
  });
}

} // namespace cafnode::okx
