#include "gateway/native/native_json.hpp"

#include "actors/venues/cancel_cause.hpp"
#include "gateway/rpc/json_buffer.hpp"

#include <algorithm>
#include <array>

namespace cafnode::gateway {

namespace {

constexpr std::array<std::string_view, 4> time_in_force_words{"good_til_cancelled", "good_til_day", "fill_or_kill",
                                                              "immediate_or_cancel"};
constexpr std::array<std::string_view, 3> sent_words{"no", "maybe", "yes"};

void write_text_or_null(json_buffer& out, std::string_view text) {
  if (text.empty())
    out << "null";
  else
    out.quoted(text);
}

void write_number_if(json_buffer& out, bool is_known, base::numeric number) {
  if (is_known)
    out << number;
  else
    out << "null";
}

/// The members that an order and its fills share.
void write_names(json_buffer& out, const orders::order_view& order, std::string_view pool) {
  (out << R"("id":)").quoted(order.id);
  (out << R"(,"order_id":)").quoted(order.order_id);
  (out << R"(,"key":)").quoted(order.key);
  (out << R"(,"pool":)").quoted(pool);
  (out << R"(,"instrument":)").quoted(order.terms.instrument);
  order.terms.side == venues::side::buy ? out << R"(,"side":"buy")" : out << R"(,"side":"sell")";
}

/// The members that only a stop, or an exit of a pair, has.
[[gnu::noinline]] void write_conditions(json_buffer& out, const orders::order_view& order) {
  if (const auto& trigger = order.terms.trigger) {
    out << R"(,"trigger_price":)" << trigger->price;
    (out << R"(,"trigger":)").quoted(trigger->kind == venues::stop_kind::stop_loss ? "stop_loss" : "take_profit");
    (out << R"(,"trigger_by":)").quoted(trigger->by == venues::price_source::mark ? "mark" : "last");
    (out << R"(,"protective":)").truth(order.terms.is_protective);
    (out << R"(,"fired":)").truth(order.has_fired);
  }
  if (!order.partner.empty())
    (out << R"(,"pair_with":)").quoted(order.partner);
}

std::optional<std::string> unless_zero(base::numeric value) {
  return value.is_zero() ? std::nullopt : std::optional{value.to_string()};
}

std::string error_data(std::string_view reason, session::was_sent sent, int exchange_code) {
  json_writer out;
  out.open_object().field("reason", reason).field("sent", sent_words.at(static_cast<std::size_t>(sent)));
  if (exchange_code != 0)
    out.field("exchange_code", exchange_code);
  return std::move(out.close_object()).take();
}

void write_fill_with(json_writer& to, const orders::order_event& event, std::string_view pool,
                     std::string_view exchange, std::string_view position_field, base::numeric position) {
  const auto& fill = event.fill->what;
  json_buffer out;
  (out << R"({"trade_id":)").quoted(fill.trade_id);
  write_names(out << ",", event.order, pool);
  write_text_or_null(out << R"(,"exchange":)", exchange);
  out << R"(,"price":)" << fill.price << R"(,"amount":)" << fill.amount << R"(,"fee":)" << fill.fee;
  (out << R"(,"fee_currency":)").quoted(fill.fee_currency);
  (out << R"(,"maker":)").truth(fill.maker);
  (out << ",").quoted(position_field) << ":" << position << R"(,"at_ms":)" << fill.at_ms << "}";
  to.raw(out.view());
}

} // namespace

rpc_error native_error(int code, std::string_view reason, std::string message) {
  return {code, std::move(message), error_data(reason, session::was_sent::no, 0)};
}

rpc_error native_refusal(venues::refusal_reason reason, std::string message) {
  return native_error(native_code::refused, to_string(reason), std::move(message));
}

rpc_error native_error(const session::order_outcome& outcome) {
  const bool is_unknown = outcome.outcome == session::outcome::in_doubt;
  const auto reason = outcome.reason != venues::refusal_reason::none ? outcome.reason
                      : outcome.code != 0                            ? venues::refusal_reason::exchange_refused
                                                                     : venues::refusal_reason::other;
  return {is_unknown ? native_code::unknown : native_code::refused,
          outcome.text.empty() ? std::string{to_string(reason)} : outcome.text,
          error_data(to_string(reason),
                     is_unknown && outcome.sent == session::was_sent::no ? session::was_sent::maybe : outcome.sent,
                     outcome.code)};
}

void write_order(json_writer& out, const orders::order_view& order, std::string_view pool) {
  const auto& terms = order.terms;
  const bool is_limit = terms.kind == venues::order_kind::limit;
  json_buffer text;
  write_names(text << "{", order, pool);
  is_limit ? text << R"(,"type":"limit")" : text << R"(,"type":"market")";
  if (terms.trigger || !order.partner.empty())
    write_conditions(text, order);
  (text << R"(,"tif":)").quoted(time_in_force_words.at(static_cast<std::size_t>(terms.tif)));
  (text << R"(,"post_only":)").truth(terms.post_only);
  (text << R"(,"reduce_only":)").truth(terms.reduce_only);
  write_text_or_null(text << R"(,"label":)", order.label);
  text << R"(,"amount":)" << terms.amount;
  write_number_if(text << R"(,"price":)", is_limit, terms.price);
  text << R"(,"filled":)" << order.filled;
  const bool lacks_average = order.filled.is_zero() || order.average_price.is_zero(); // its fills may be on their way
  write_number_if(text << R"(,"average_price":)", !lacks_average, order.average_price);
  (text << R"(,"status":)").quoted(to_string(order.status));
  (text << R"(,"in_doubt":)").truth(order.is_in_doubt);
  (text << R"(,"cancelling":)").truth(order.is_cancelling);
  write_text_or_null(text << R"(,"reason":)", order.reason);
  write_text_or_null(text << R"(,"text":)", order.text);
  text << R"(,"created_ms":)" << order.created_ms << R"(,"updated_ms":)" << order.updated_ms << "}";
  out.raw(text.view());
}

void write_fill(json_writer& out, const orders::order_event& event, std::string_view pool, std::string_view exchange,
                base::numeric position) {
  write_fill_with(out, event, pool, exchange, "position", position);
}

void write_early_fill(json_writer& out, const orders::order_event& event, std::string_view pool,
                      std::string_view exchange) {
  write_fill_with(out, event, pool, exchange, "position_change",
                  event.fill->what.position_change(event.order.terms.side));
}

void write_version(json_writer& out, const orders::order_view& order) {
  if (order.version.epoch != 0)
    out.field("epoch", order.version.epoch).field("record", order.version.record);
}

bool is_position_certain(const risk::rule_book& rules, const std::string& key, std::string_view pool,
                         std::string_view instrument) {
  const auto* row =
      rules.positions().find(key.empty() ? risk::pool_scope(pool) : risk::key_scope(key), pool, instrument);
  return row == nullptr || row->is_certain;
}

void write_positions(json_writer& out, const std::vector<orders::key_position>& positions,
                     const risk::rule_book& rules) {
  const auto write_list = [&](std::string_view name, bool is_keyless) {
    out.key(name).open_array();
    for (const auto& each : positions)
      if (each.key.empty() == is_keyless)
        out.open_object()
            .field("key", each.key)
            .field("pool", each.pool)
            .field("instrument", each.instrument)
            .field("size", each.size.to_string())
            .field("certain", is_position_certain(rules, each.key, each.pool, each.instrument))
            .close_object();
    out.close_array();
  };
  write_list("positions", false);
  // Each row of `positions` is a key's, so the others have a list of their own.
  if (std::ranges::any_of(positions, [](const auto& each) { return each.key.empty(); }))
    write_list("keyless_positions", true);
}

void write_instrument(json_writer& out, const venues::instrument_rules& rules) {
  constexpr std::array<std::string_view, 3> states{"open", "paused", "over"};
  out.open_object().field("name", rules.name).field("kind", rules.kind).field("currency", rules.currency);
  out.field("state", states.at(static_cast<std::size_t>(rules.state)))
      .field("inverse", rules.is_inverse)
      .field("tick", unless_zero(rules.tick));
  out.key("tick_steps").open_array();
  for (const auto& each : rules.steps)
    out.open_object().field("above", each.above.to_string()).field("tick", each.tick.to_string()).close_object();
  out.close_array()
      .field("amount_min", unless_zero(rules.amount_min))
      .field("amount_step", unless_zero(rules.amount_step))
      .field("value_min", unless_zero(rules.value_min))
      .field("unit_size", unless_zero(rules.unit_size));
  const auto unless_empty = [](std::string_view text) { return text.empty() ? std::nullopt : std::optional{text}; };
  constexpr std::array<std::string_view, 3> option_kinds{"", "call", "put"};
  out.field("base_currency", unless_empty(rules.base_currency))
      .field("quote_currency", unless_empty(rules.quote_currency))
      .field("settlement_currency", unless_empty(rules.settlement_currency))
      .field("contract_size", unless_zero(rules.unit_size.is_zero() ? rules.contract : rules.unit_size))
      .field("strike", unless_zero(rules.strike))
      .field("option_kind", unless_empty(option_kinds.at(static_cast<std::size_t>(rules.option))));
  out.field("expires_ms", rules.expires_ms == 0 ? std::nullopt : std::optional{rules.expires_ms}).close_object();
}

void overlay(orders::order_view& order, const venues::order_report& report) {
  using venues::order_state;
  const bool is_pending = order.status == orders::order_status::pending;
  const bool is_open =
      report.state == order_state::open || (report.state == order_state::untriggered && !order.has_fired);
  const bool is_known = is_open || report.state == order_state::filled || report.state == order_state::cancelled;
  // A cancel by a loss is not the order's end.
  if (order.is_over() || !is_known || (!is_pending && report.updated_ms < order.updated_ms) ||
      (venues::cancel_cause_of(report.cancel_reason) == venues::cancel_cause::connection_lost && !order.is_cancelling))
    return;
  order.status = is_open                               ? orders::order_status::open
                 : report.state == order_state::filled ? orders::order_status::filled
                                                       : orders::order_status::cancelled;
  order.terms.amount = report.amount;
  order.terms.price = report.price;
  if (order.terms.trigger) {
    order.terms.trigger->price = report.trigger.value_or(*order.terms.trigger).price;
    order.has_fired = order.has_fired || !report.filled.is_zero();
  }
  if (report.filled > order.filled) {
    order.filled = report.filled;
    order.average_price = report.average_price;
  }
  if (order.status == orders::order_status::cancelled)
    order.reason = report.cancel_reason;
  order.is_in_doubt = false;
  order.is_cancelling = order.is_cancelling && !order.is_over();
  order.created_ms = is_pending ? report.created_ms : order.created_ms;
  order.updated_ms = report.updated_ms;
}

} // namespace cafnode::gateway
