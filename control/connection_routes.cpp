#include "control/api_call.hpp"
#include "control/egress/egress_summary.hpp"
#include "control/generated/connections.hpp"
#include "control/generated/queries.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/request_reader.hpp"
#include "control/view_json.hpp"

namespace cafnode::control {

void get_connections(api_call& call) {
  const auto limit = read_count(call.request, api::get_connections::limit, page_rows_default, 1, page_rows_max);
  if (!limit)
    return call.fail(limit.fault());
  const auto asked_after = read_text(call.request, api::get_connections::after, text_kind::connection);
  if (!asked_after)
    return call.fail(asked_after.fault());
  const std::string& after = asked_after.value();
  const base::moment now = call.views.clock->now();
  const auto proxies = proxies_by_connection(view_of(call.views.egress.get()));
  api::list<api::connection> rows;
  std::optional<std::string> next, last;
  std::uint64_t written = 0;
  for (const auto& record : call.views.board->all()) {
    std::string name = record->view().name;
    if (!after.empty() && name <= after)
      continue;
    if (written == limit.value()) {
      next = last;
      break;
    }
    rows.add(describe_connection(*record, now, proxies));
    last = std::move(name);
    ++written;
  }
  call.answer(api::to_json(api::connection_page{.connections = std::move(rows), .next = next}));
}

void get_connection(api_call& call) {
  const auto record = call.views.board->find(call.name);
  if (record == nullptr)
    return call.fail(not_here(call.views, call.name));
  const auto proxies = proxies_by_connection(view_of(call.views.egress.get()));
  call.answer(api::to_json(describe_connection(*record, call.views.clock->now(), proxies)));
}

namespace {

/// Has something done to the connection that the call names, and answers with `success` once it is done.
void change_connection(
    api_call& call, std::string success,
    const std::function<void(const std::string&, std::chrono::milliseconds, completion<done>)>& change) {
  if (call.views.board->find(call.name) == nullptr && !is_pooled(call.views, call.name))
    return call.fail(no_such_connection(call.name));
  const auto deadline = read_deadline(call.request);
  if (!deadline)
    return call.fail(deadline.fault());
  if (!change)
    return call.fail({501, "not_implemented", "this node does not support that action on connections", {}});
  change(call.name, deadline.value(),
         [reply = call.reply, success = std::move(success)](base::result<done, action_failure> end) {
           if (!end)
             return reply->send(to_response(to_fault(end.fault())));
           reply->send({200, "application/json", success});
         });
}

} // namespace

void post_connection_close(api_call& call) {
  const api::connection_close_result success{
      .connection = call.name, .at = call.views.clock->now().wall, .closed = true};
  change_connection(call, api::to_json(success), call.actions.close_connection);
}

/// What comes of it is in the orders.
void post_connection_reconcile(api_call& call) {
  const api::connection_reconcile_result success{
      .connection = call.name, .at = call.views.clock->now().wall, .asked = true};
  change_connection(call, api::to_json(success), call.actions.reconcile);
}

} // namespace cafnode::control
