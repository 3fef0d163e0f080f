#include "actors/venues/rest/order_calls.hpp"

#include <utility>

namespace cafnode::venues::rest {

order_calls::order_calls(connection& link, std::string_view lane_name, op_namer op_of)
    : link_{link},
      lane_name_{lane_name},
      op_of_{op_of},
      ledger_{{link.config().answer_deadline, link.config().query_deadline}, link.config().pending_max} {}

request_id order_calls::begin(endpoint kind, std::string_view instrument, std::int64_t valid_until_ms) {
  const bool has_room =
      kind == endpoint_cancel || kind == endpoint_cancel_batch ? ledger_.has_room() : ledger_.has_room_for_owner();
  if (!has_room || (valid_until_ms != 0 && valid_until_ms <= link_.exchange_ms()))
    return 0;
  const auto id = ledger_.add(kind, {cost_class::matching, 1}, true, link_.now().steady);
  instruments_.emplace(id, instrument);
  return id;
}

std::optional<order_calls::taken> order_calls::take(request_id id) {
  deaf_.answered();
  const auto request = ledger_.find(id);
  if (!request)
    return std::nullopt;
  ledger_.settle(id);
  return taken{static_cast<endpoint>(request->kind), take_instrument(id), request->sent_at};
}

void order_calls::fail(request_id id, request_failed failure) {
  failure.request = id;
  const auto request = take(id);
  if (!request)
    return static_cast<void>(was_late(id));
  if (failure.reason == refusal_reason::over_budget)
    link_.out().emit(rate_reported{request->kind, request->instrument});
  link_.out().emit(failure);
}

std::string order_calls::take_instrument(request_id id) {
  auto found = instruments_.extract(id);
  return found ? std::move(found.mapped()) : std::string{};
}

void order_calls::take_deadlines() {
  ledger_.set_deadlines({link_.config().answer_deadline, link_.config().query_deadline});
}

void order_calls::fail_unanswered(const ledger_entry& request, const std::string& why) {
  take_instrument(request.id);
  link_.out().emit(request_failed{request.id, 0, disposition::unknown,
                                  std::string{op_of_(static_cast<endpoint>(request.kind))} + ": " + why});
}

void order_calls::tell_refusals() {
  for (const auto& refusal : std::exchange(refusals_, {})) {
    if (!ledger_.find(refusal.request))
      continue;
    ledger_.settle(refusal.request);
    take_instrument(refusal.request);
    link_.out().emit(refusal);
  }
}

bool order_calls::tick() {
  tell_refusals();
  bool any = false;
  while (const auto late = ledger_.take_overdue(link_.now().steady)) {
    any = true;
    fail_unanswered(
        *late, "no answer within " +
                   std::to_string(std::chrono::ceil<std::chrono::milliseconds>(late->due - late->sent_at).count()) +
                   " ms");
    if (deaf_.unanswered(link_.now().steady))
      link_.give_up(venues::give_up::unavailable, "the " + std::string{lane_name_} + " lane answers no order any more");
  }
  return any;
}

std::optional<base::time_point> order_calls::next_due() const {
  return refusals_.empty() ? ledger_.next_deadline() : link_.now().steady;
}

void order_calls::abandon() {
  tell_refusals();
  while (const auto left = ledger_.take_any())
    fail_unanswered(*left, "the connection ended without an answer");
}

} // namespace cafnode::venues::rest
