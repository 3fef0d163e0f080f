#include "control/history/history_routes.hpp"

#include "control/api_call.hpp"
#include "control/generated/queries.hpp"
#include "control/request_reader.hpp"
#include "history/page_json.hpp"
#include "history/service.hpp"

namespace cafnode::control {

namespace {

/// The lists have the same parameters, and a copy has those of the span.
reading<history::query> read_history_span(const net::http_request& request, history::row_kind kind) {
  namespace names = api::get_history_fills;
  const auto from = read_count(request, names::from_ms, 0, 0, history::no_end);
  const auto to = read_count(request, names::to_ms, history::no_end, 0, history::no_end);
  if (!from || !to)
    return base::failure{from ? to.fault() : from.fault()};
  if (to.value() < from.value())
    return base::failure{bad_request("to_ms is before from_ms")};
  const auto after = read_text(request, names::after, text_kind::path);
  if (!after || !(after.value().empty() || history::is_place(after.value())))
    return base::failure{bad_request("after is not the `next` of a page")};
  return history::query{.kind = kind,
                        .from_ms = static_cast<std::int64_t>(from.value()),
                        .to_ms = static_cast<std::int64_t>(to.value()),
                        .after = after.value()};
}

reading<history::query> read_history_filter(const net::http_request& request, history::row_kind kind) {
  namespace names = api::get_history_fills;
  auto wanted = read_history_span(request, kind);
  const auto limit = read_count(request, names::limit, page_rows_default, 1, page_rows_max);
  if (!wanted || !limit)
    return base::failure{wanted ? limit.fault() : wanted.fault()};
  const auto key = read_text(request, names::key, text_kind::connection);
  const auto pool = read_text(request, names::pool, text_kind::connection);
  const auto instrument = read_text(request, names::instrument, text_kind::instrument);
  for (const auto* text : {&key, &pool, &instrument})
    if (!*text)
      return base::failure{text->fault()};
  wanted.value().key = key.value();
  wanted.value().instrument = instrument.value();
  wanted.value().limit = limit.value();
  if (!pool.value().empty())
    wanted.value().pools = {pool.value()};
  return wanted;
}

void answer_from_history(const api_call& call, const reading<history::query>& wanted) {
  if (!wanted)
    return call.fail(wanted.fault());
  if (!call.views.history)
    return call.fail({503, "unavailable", "this node keeps no history", {}});
  const auto answer = [reply = call.reply, kind = wanted.value().kind,
                       is_copy = wanted.value().is_copy](const history::page_result& page) {
    if (!page)
      reply->send(to_response({503, "unavailable", "the history cannot be read: " + page.fault(), {}}));
    else if (is_copy)
      reply->send({200, "application/octet-stream", history::encode(page.value())});
    else
      reply->send({200, "application/json", history::page_json(kind, page.value())});
  };
  if (!call.views.history->read(wanted.value(), answer))
    call.fail(history_busy());
}

} // namespace

api_fault history_busy() {
  return {503, "busy", "too many queries wait for the history", "try again in a moment"};
}

void get_history_fills(api_call& call) {
  answer_from_history(call, read_history_filter(call.request, history::row_kind::fills));
}

void get_history_orders(api_call& call) {
  answer_from_history(call, read_history_filter(call.request, history::row_kind::orders));
}

void get_history_changes(api_call& call) {
  answer_from_history(call, read_history_filter(call.request, history::row_kind::changes));
}

void get_history_days(api_call& call) {
  answer_from_history(call, read_history_filter(call.request, history::row_kind::days));
}

void get_history_copy(api_call& call) {
  const auto first = read_count(call.request, api::get_history_copy::first_number, 0, 1, history::no_end);
  const auto last = read_count(call.request, api::get_history_copy::last_number, history::no_end, 1, history::no_end);
  if (!first || !last)
    return call.fail(first ? last.fault() : first.fault());
  for (const auto kind : history::row_kinds) {
    if (call.request.query_value("kind") != history::to_string(kind))
      continue;
    auto wanted = read_history_span(call.request, kind);
    if (wanted) {
      wanted.value().source = history::pools_source;
      wanted.value().first_number = static_cast<std::int64_t>(first.value());
      wanted.value().last_number = static_cast<std::int64_t>(last.value());
      wanted.value().is_copy = true;
    }
    return answer_from_history(call, wanted);
  }
  call.fail(bad_request("kind is none of fills, orders, changes, days"));
}

net::http_request history_copy_request(const history::query& wanted) {
  net::http_request request;
  request.method = "GET";
  request.path = "/api/v1/history/copy";
  request.query = {{"kind", std::string{history::to_string(wanted.kind)}},
                   {"from_ms", std::to_string(wanted.from_ms)},
                   {"to_ms", std::to_string(wanted.to_ms)},
                   {"after", wanted.after}};
  return request;
}

} // namespace cafnode::control
