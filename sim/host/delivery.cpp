#include "sim/host/delivery.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::sim {

namespace {

std::chrono::milliseconds span_of(const fault_spec& fault, std::int64_t otherwise_ms) {
  return std::chrono::milliseconds{std::clamp<std::int64_t>(fault.number("ms", otherwise_ms), 0, 1'000'000'000)};
}

void note_fault(host_services& host, std::string_view kind, const request_tag& request,
                const boost::json::object& more = {}) {
  boost::json::object fields{
      {"connection", request.connection}, {"account", request.account}, {"method", request.method}};
  fields.insert(more.begin(), more.end());
  host.audit.record(kind, fields);
}

/// As `strike_request`, for the faults of queries: one without a `method` is for every query.
std::optional<fault_spec> strike_query(host_services& host, fault_type type, const request_tag& request) {
  const auto* fault = host.faults.look(type, request.connection, request.account);
  if (fault == nullptr)
    return std::nullopt;
  const std::string wanted = fault->text("method", "any");
  if (wanted != "any" && wanted != request.method)
    return std::nullopt;
  return host.faults.strike(type, request.connection, request.account);
}

} // namespace

std::optional<fault_spec> strike_request(host_services& host, fault_type type, const request_tag& request) {
  const auto* fault = host.faults.look(type, request.connection, request.account);
  if (fault == nullptr)
    return std::nullopt;
  const std::string wanted = fault->text("method", "");
  const bool is_meant = wanted.empty() ? request.is_order : wanted == "any" || wanted == request.method;
  return is_meant ? host.faults.strike(type, request.connection, request.account) : std::nullopt;
}

void deliver(host_services& host, client& to, frame_text frame, bool flush_now) {
  if (!to.ws || !to.line->is_open())
    return;
  const std::uint64_t id = to.line->id();
  if (host.faults.look(fault_type::mute, id, to.account()) != nullptr)
    return;
  const auto now = host.clock.now().steady;
  to.ws->on_send(now);
  const auto* held = host.faults.look(fault_type::delay, id, to.account());
  const bool overtakes = to.ws->last_due != base::time_point{};
  if (held == nullptr && !overtakes)
    return to.line->send(std::move(frame), flush_now);
  const auto delay =
      std::chrono::milliseconds{held == nullptr ? 0 : std::max<std::int64_t>(held->number("ms", 100), 0)};
  to.ws->last_due = std::max(to.ws->last_due, now + delay);
  host.at(to.ws->last_due, [&host, id, due = to.ws->last_due, frame = std::move(frame)] {
    client* later = host.find(id);
    if (later == nullptr || !later->ws)
      return;
    if (later->ws->last_due == due)
      later->ws->last_due = {};
    later->line->send(frame);
  });
}

void deliver_event(host_services& host, client& to, std::string_view account, const frame_text& frame) {
  const std::uint64_t id = to.line->id();
  auto& faults = host.faults;
  if (faults.strike(fault_type::lose_events, id, account))
    return;
  const bool twice = faults.strike(fault_type::duplicate_events, id, account).has_value();
  std::int64_t wait_ms = 0;
  if (const auto late = faults.strike(fault_type::delay_events, id, account))
    wait_ms = late->number("ms", 500);
  if (const auto mixed = faults.strike(fault_type::reorder_events, id, account))
    wait_ms = host.chance.between(0, std::max<std::int64_t>(mixed->number("ms", 200), 1));
  const auto send = [&host, id, frame] {
    if (client* later = host.find(id))
      deliver(host, *later, frame);
  };
  for (int copies = twice ? 2 : 1; copies > 0; --copies)
    wait_ms > 0 ? host.after(std::chrono::milliseconds{wait_ms}, send) : send();
}

void deliver_reply(host_services& host, const request_tag& request, const std::function<void(client&)>& send) {
  if (const auto late =
          request.lists_instruments ? strike_query(host, fault_type::late_instruments, request) : std::nullopt) {
    note_fault(host, "instruments_held", request, {{"ms", span_of(*late, 5000).count()}});
    return host.after(span_of(*late, 5000), [&host, id = request.connection, send] {
      if (client* to = host.find(id))
        send(*to);
    });
  }
  if (strike_request(host, fault_type::drop_acks, request)) {
    const client* from = host.find(request.connection);
    if (from == nullptr)
      return;
    note(host, "reply_dropped", *from, {{"method", request.method}});
    if (request.over_http)
      from->line->reset("fault"); // over HTTP a lost answer is a lost connection
    return;
  }
  const bool twice = host.faults.strike(fault_type::duplicate_replies, request.connection, request.account).has_value();
  for (int copies = twice && !request.over_http ? 2 : 1; copies > 0; --copies) {
    if (host.options.shuffle_ms > 0)
      host.after(std::chrono::milliseconds{host.chance.between(0, host.options.shuffle_ms)},
                 [&host, id = request.connection, send] {
                   if (client* to = host.find(id))
                     send(*to);
                 });
    else if (client* to = host.find(request.connection))
      send(*to);
  }
}

bool events_go_first(host_services& host) {
  return host.options.events_before_reply_percent > 0 &&
         host.chance.chance(host.options.events_before_reply_percent, 100);
}

void pass_to_engine(host_services& host, const request_tag& request, order_steps steps) {
  if (const auto late = strike_request(host, fault_type::execute_late, request))
    return host.after(span_of(*late, 1000), std::move(steps.execute));
  if (const auto hidden = strike_request(host, fault_type::unknown_outcome, request)) {
    const bool executes = hidden->text("execute", "true") != "false";
    note_fault(host, "outcome_hidden", request, {{"executed", executes}});
    if (executes)
      host.after(span_of(*hidden, 0), std::move(steps.execute));
    return steps.answer_unknown();
  }
  if (const auto failed = steps.fail_late ? strike_request(host, fault_type::fail_edits, request) : std::nullopt) {
    note_fault(host, "edit_failed_late", request);
    host.after(span_of(*failed, 0), std::move(steps.fail_late));
    return steps.answer_taken();
  }
  if (const auto held = strike_request(host, fault_type::hold_orders, request)) {
    note_fault(host, "order_held", request, {{"ms", span_of(*held, 1000).count()}});
    host.after(span_of(*held, 1000), std::move(steps.execute));
    return steps.answer_taken();
  }
  if (events_go_first(host)) {
    steps.execute();
    return steps.answer_taken();
  }
  steps.answer_taken();
  steps.execute();
}

void serve_query(host_services& host, const request_tag& request, query_reader read) {
  const auto stale = strike_query(host, fault_type::query_lag, request);
  const auto lag = stale ? span_of(*stale, 1000) : std::chrono::milliseconds{0};
  const auto slow = strike_query(host, fault_type::delay_queries, request);
  if (!slow)
    return deliver_reply(host, request, read(lag));
  // The books are read at any moment between the request and its answer.
  const std::int64_t answer_ms = host.chance.between(0, span_of(*slow, 1000).count());
  const std::int64_t read_ms = host.chance.between(0, answer_ms);
  note_fault(host, "query_delayed", request, {{"ms", answer_ms}});
  host.after(std::chrono::milliseconds{read_ms},
             [&host, request, lag, rest_ms = answer_ms - read_ms, read = std::move(read)] {
               host.after(std::chrono::milliseconds{rest_ms},
                          [&host, request, send = read(lag)] { deliver_reply(host, request, send); });
             });
}

void note_order_request(host_services& host, const request_tag& request, const order_request_record& asked) {
  if (!host.logs_requests)
    return;
  boost::json::object fields{{"connection", request.connection}, {"account", request.account}, {"op", asked.op}};
  if (const client* from = host.find(request.connection); from != nullptr && from->ws)
    fields["message"] = from->ws->requests;
  if (!asked.instrument.empty())
    fields["instrument"] = asked.instrument;
  if (!asked.label.empty())
    fields["label"] = asked.label;
  if (!asked.order_id.empty())
    fields["order_id"] = asked.order_id;
  if (!asked.tag.empty())
    fields["tag"] = asked.tag;
  if (asked.deadline_ms)
    fields["deadline_ms"] = *asked.deadline_ms;
  if (host.faults.look(fault_type::clock_offset, 0, "") != nullptr) // the log's own times stay right
    fields["exchange_ms"] = base::to_unix_ms(host.now().wall);
  host.audit.record("order_requested", fields);
}

} // namespace cafnode::sim
