#include "control/api_call.hpp"
#include "control/egress/egress_summary.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/request_reader.hpp"
#include "control/view_json.hpp"

namespace cafnode::control {

void get_connections(api_call& call) {
  const auto limit = read_count(call.request, "limit", page_rows_default, 1, page_rows_max);
  if (!limit)
    return call.fail(limit.fault());
  const auto asked_after = read_text(call.request, "after", text_kind::connection);
  if (!asked_after)
    return call.fail(asked_after.fault());
  const std::string& after = asked_after.value();
  const base::moment now = call.views.clock->now();
  const auto proxies = proxies_by_connection(view_of(call.views.egress.get()));
  json_writer out;
  std::optional<std::string> next, last;
  std::uint64_t written = 0;
  out.open_object().key("connections").open_array();
  for (const auto& record : call.views.board->all()) {
    std::string name = record->view().name;
    if (!after.empty() && name <= after)
      continue;
    if (written == limit.value()) {
      next = last;
      break;
    }
    write_connection(out, *record, now, proxies);
    last = std::move(name);
    ++written;
  }
  out.close_array().field("next", next).close_object();
  call.answer(std::move(out).take());
}

void get_connection(api_call& call) {
  const auto record = call.views.board->find(call.name);
  if (record == nullptr)
    return call.fail(not_here(call.views, call.name));
  json_writer out;
  write_connection(out, *record, call.views.clock->now(), proxies_by_connection(view_of(call.views.egress.get())));
  call.answer(std::move(out).take());
}

namespace {

/// Has something done to the connection that the call names, and says under `word` that it was.
void change_connection(
    api_call& call, std::string_view word,
    const std::function<void(const std::string&, std::chrono::milliseconds, completion<done>)>& change) {
  if (call.views.board->find(call.name) == nullptr && !is_pooled(call.views, call.name))
    return call.fail(no_such_connection(call.name));
  const auto deadline = read_deadline(call.request);
  if (!deadline)
    return call.fail(deadline.fault());
  if (!change)
    return call.fail({501, "not_implemented", "this node cannot do that to connections", {}});
  change(call.name, deadline.value(),
         [reply = call.reply, name = call.name, word = std::string{word},
          at = call.views.clock->now().wall](base::result<done, action_failure> end) {
           if (!end)
             return reply->send(to_response(to_fault(end.fault())));
           json_writer out;
           out.open_object().field("connection", name).field(word, true).field("at", at).close_object();
           reply->send({200, "application/json", std::move(out).take()});
         });
}

} // namespace

void post_connection_close(api_call& call) {
  change_connection(call, "closed", call.actions.close_connection);
}

/// What comes of it is in the orders.
void post_connection_reconcile(api_call& call) {
  change_connection(call, "asked", call.actions.reconcile);
}

} // namespace cafnode::control
