#include "actors/session/notice.hpp"

#include "actors/session/counting.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::session {

namespace {

using observe::field_list;

std::string_view word_of(venues::order_state state) {
  constexpr std::array<std::string_view, 7> states{"open",        "filled",    "rejected", "cancelled",
                                                   "untriggered", "triggered", "unknown"};
  return states.at(static_cast<std::size_t>(state));
}

std::string text_of(const std::optional<base::numeric>& value) {
  return value ? value->to_string() : "unreadable";
}

field_list fields_of(fact::phase_changed& one) {
  return event_fields::phase_changed{
      .from = to_string(one.from), .to = to_string(one.to), .in_phase_ms = to_ms(one.in_phase)};
}

field_list fields_of(fact::link_closed& one) {
  event_fields::link_closed fields{.close_cause = std::move(one.cause), .code = one.code};
  if (one.status != 0)
    fields.status = one.status;
  if (one.retry_after > one.retry_after.zero())
    fields.retry_after_ms = one.retry_after.count();
  return fields;
}

field_list fields_of(fact::refused& one) {
  return event_fields::refused{.retry_in_ms = one.retry_in.count(), .retry_now = std::move(one.retry_now)};
}

field_list fields_of(fact::heartbeat_missed& one) {
  return event_fields::heartbeat_missed{.late_ms = to_ms(one.late)};
}

field_list fields_of(fact::heartbeat_by_client&) {
  return {};
}

field_list fields_of(fact::silent& one) {
  return event_fields::silent{.silent_ms = to_ms(one.quiet), .limit_ms = to_ms(one.limit)};
}

field_list fields_of(fact::private_stream_silent& one) {
  return event_fields::private_stream_silent{.again = one.again};
}

field_list fields_of(fact::protocol_fault& one) {
  event_fields::protocol_fault fields{.fault = to_string(one.fault), .count = one.count};
  if (!one.text.empty())
    fields.text = std::move(one.text);
  return fields;
}

field_list fields_of(fact::upkeep_failed& one) {
  return one.retry_in ? event_fields::upkeep_failed{.retry_in_ms = to_ms(*one.retry_in)} : field_list{};
}

field_list fields_of(fact::subscription_missing& one) {
  return event_fields::subscription_missing{.channels = fmt::format("{}", fmt::join(one.channels, ", "))};
}

field_list fields_of(fact::platform_changed& one) {
  return event_fields::platform_changed{.locked = one.locked};
}

field_list fields_of(fact::order_changed& one) {
  return event_fields::order_changed{.label = std::move(one.label),
                                     .order_id = std::move(one.order_id),
                                     .state = word_of(one.state),
                                     .filled = one.filled,
                                     .source = one.source};
}

field_list fields_of(fact::order_in_doubt& one) {
  return event_fields::order_in_doubt{.label = std::move(one.label), .order_id = std::move(one.order_id)};
}

field_list fields_of(fact::reconciled& one) {
  const auto& orders = one.orders;
  return event_fields::reconciled{.adopted = orders.adopted,
                                  .ended = orders.ended,
                                  .absent = orders.absent,
                                  .forgotten = orders.forgotten,
                                  .in_doubt = orders.in_doubt,
                                  .foreign = orders.foreign,
                                  .took_ms = to_ms(one.took)};
}

field_list fields_of(fact::fill_seen& one) {
  event_fields::fill_seen fields{.number = one.number,
                                 .trade_id = std::move(one.trade_id),
                                 .label = std::move(one.label),
                                 .price = text_of(one.price),
                                 .amount = one.amount};
  if (!one.id.empty())
    fields.id = std::move(one.id);
  return fields;
}

field_list fields_of(fact::order_alarm& one) {
  return event_fields::order_alarm{.label = std::move(one.label), .order_id = std::move(one.order_id)};
}

field_list fields_of(fact::order_dropped& one) {
  return event_fields::order_dropped{.label = std::move(one.label), .order_id = std::move(one.order_id)};
}

field_list fields_of(fact::order_again& one) {
  return event_fields::order_again{
      .label = std::move(one.label), .before = std::move(one.before), .attempt = one.attempt, .amount = one.amount};
}

field_list fields_of(fact::order_restored& one) {
  return event_fields::order_restored{.label = std::move(one.label), .order_id = std::move(one.order_id)};
}

field_list fields_of(fact::position_differs& one) {
  return event_fields::position_differs{.instrument = std::move(one.instrument),
                                        .exchange = one.exchange,
                                        .expected = one.expected,
                                        .trades = std::move(one.trades)};
}

field_list fields_of(fact::others_traded& one) {
  return event_fields::others_traded{
      .instrument = std::move(one.instrument), .exchange = one.exchange, .trades = std::move(one.trades)};
}

} // namespace

fact::fill_seen fact::seen(const orders::told_fill& fill) {
  const auto& what = fill.what;
  const bool has_price = !what.price.is_zero();
  return {fill.number, what.trade_id, fill.label, fill.id, has_price ? std::optional{what.price} : std::nullopt,
          what.amount};
}

observe::event to_event(notice happened) {
  observe::event event;
  event.at = happened.at;
  event.kind = happened.kind();
  event.subject = std::move(happened.subject);
  event.cause = std::move(happened.cause);
  event.fields = std::visit([](auto& one) { return fields_of(one); }, happened.what);
  return event;
}

} // namespace cafnode::session
