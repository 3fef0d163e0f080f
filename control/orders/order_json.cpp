#include "control/orders/order_json.hpp"

#include "actors/session/asked_again.hpp"
#include "control/generated/orders.hpp"
#include "control/orders/order_refusal.hpp"

#include <algorithm>
#include <array>

namespace cafnode::control {

namespace {

using orders::attempt;
using orders::intent;

/// The word for a value of an enumeration that begins at 0.
template<class Value, std::size_t Count>
std::string_view word_in(const std::array<std::string_view, Count>& words, Value value) noexcept {
  const auto place = static_cast<std::size_t>(value);
  return place < words.size() ? words[place] : "unknown";
}

constexpr std::array<std::string_view, 7> states{"open",        "filled",    "rejected", "cancelled",
                                                 "untriggered", "triggered", "unknown"};
constexpr std::array<std::string_view, 4> times_in_force{"good_til_cancelled", "good_til_day", "fill_or_kill",
                                                         "immediate_or_cancel"};
constexpr std::array<std::string_view, 3> losses{"restore", "leave", "cancel"};
constexpr std::array<std::string_view, 4> standings{"asked", "open", "in_doubt", "over"};
constexpr std::array<std::string_view, 6> endings{"none", "told", "refused", "unsent", "absent", "forgotten"};

std::string_view outcome_word(session::outcome outcome) {
  switch (outcome) {
  case session::outcome::done:
    return "done";
  case session::outcome::refused:
    return "refused";
  case session::outcome::in_doubt:
    return "in_doubt";
  }
  return "in_doubt";
}

std::string_view word_of(venues::side side) noexcept {
  return side == venues::side::buy ? "buy" : "sell";
}

api::attempt describe_attempt(const attempt& one) {
  const auto pending = [&one](const auto& edit) {
    return api::pending_edit{.amount = edit.amount.is_zero() ? one.report.amount : edit.amount,
                             .price = edit.price,
                             .valid_until_ms = edit.valid_until_ms};
  };
  auto report = describe_report(one.report);
  report.average_price = one.report.average_price; // only the exchange's word, which may stay unknown for good
  return {.base = std::move(report),
          .standing = word_in(standings, one.standing),
          .ended_by = word_in(endings, one.ending),
          .in_doubt = one.standing == orders::standing::in_doubt,
          .over = one.is_over(),
          .second = one.is_second,
          .refusal = one.refusal,
          .lacks_fills = one.lacks_trades(),
          .planned_ms = api::unless_zero(one.planned_ms),
          .valid_until_ms = api::unless_zero(one.valid_until_ms),
          .edit = api::if_any(one.edit, pending)};
}

} // namespace

std::string_view word_of(venues::order_state state) noexcept {
  return word_in(states, state);
}

venues::order_state state_of(const intent& one) noexcept {
  using venues::order_state;
  const auto& latest = one.latest();
  const bool was_there = std::any_of(one.attempts.begin(), one.attempts.end(),
                                     [&latest](const attempt& each) { return &each != &latest && each.is_known(); });
  if (latest.report.state != order_state::rejected || !was_there)
    return latest.report.state;
  return one.remainder() > base::numeric{} ? order_state::cancelled : order_state::filled;
}

std::optional<std::string_view> waits_for(const intent& one) noexcept {
  const auto any = [&one](auto is_so) { return std::any_of(one.attempts.begin(), one.attempts.end(), is_so); };
  if (orders::is_in_doubt(one))
    return "evidence";
  if (any([](const attempt& each) { return each.standing == orders::standing::asked; }))
    return "answer";
  if (orders::wants_again(one))
    return "place_again";
  if (any([&one](const attempt& each) { return orders::has_to_go(one, each); }))
    return "cancel";
  if (any([](const attempt& each) { return each.edit.has_value(); }))
    return "edit";
  if (any([](const attempt& each) { return each.lacks_trades(); }))
    return "fills";
  return std::nullopt;
}

namespace {

/// What is under way says more than what the exchange has last said.
std::string state_text(const intent& order, venues::order_state state, bool is_deserted) {
  const auto awaited = waits_for(order);
  if (is_deserted && (!orders::is_over(state) || awaited))
    return "unknown, deserted";
  if (awaited == "evidence")
    return "in doubt";
  if (awaited == "answer")
    return "sent";
  if (awaited == "place_again")
    return "lost, to be placed again";
  if (state == venues::order_state::cancelled && state != order.latest().report.state &&
      !order.latest().refusal.empty())
    return "lost, the rest refused: " + order.latest().refusal;
  return std::string{word_in(states, state)} + (awaited == "cancel" ? ", being cancelled" : "");
}

} // namespace

std::string order_outcome_json(std::string_view connection, const session::order_outcome& outcome,
                               std::string_view warning) {
  const bool has_reason = outcome.outcome != session::outcome::done && outcome.reason != session::refusal_reason::none;
  return api::to_json(
      api::order_outcome{.outcome = outcome_word(outcome.outcome),
                         .code = outcome.code,
                         .text = outcome.text,
                         .id = outcome.id,
                         .connection = outcome.executor.empty() ? connection : outcome.executor,
                         .reason = has_reason ? std::optional{venues::to_string(outcome.reason)} : std::nullopt,
                         .sent = control::word_of(outcome.sent),
                         .why_there = api::unless_empty(outcome.why_there),
                         .warning = api::unless_empty(warning),
                         .order = describe_report(outcome.order)});
}

api::order_report describe_report(const venues::order_report& order) {
  const auto price = [](const auto& trigger) { return trigger.price; };
  const auto kind = [](const auto& trigger) {
    return trigger.kind == venues::stop_kind::stop_loss ? "stop_loss" : "take_profit";
  };
  const auto source = [](const auto& trigger) { return trigger.by == venues::price_source::mark ? "mark" : "last"; };
  return {.label = order.label,
          .order_id = order.order_id,
          .instrument = order.instrument,
          .side = word_of(order.side),
          .type = order.kind == venues::order_kind::limit ? "limit" : "market",
          .trigger_price = api::if_any(order.trigger, price),
          .trigger = api::if_any(order.trigger, kind),
          .trigger_by = api::if_any(order.trigger, source),
          .state = word_of(order.state),
          .price = order.price,
          .amount = order.amount,
          .filled = order.filled,
          .average_price = api::only_if(order.filled.is_zero() || !order.average_price.is_zero(), order.average_price),
          .cancel_reason = order.cancel_reason,
          .created_ms = order.created_ms,
          .updated_ms = order.updated_ms};
}

api::fill describe_fill(const orders::fill& one) {
  return {.trade_id = one.trade_id,
          .order_id = one.order_id,
          .price = one.price,
          .amount = one.amount,
          .fee = one.fee,
          .fee_currency = one.fee_currency,
          .maker = one.maker,
          .at_ms = one.at_ms};
}

api::order describe_order(std::string_view connection, const intent& one, bool is_deserted) {
  const auto& latest = one.latest();
  auto seen = latest.report;
  seen.amount = one.amount;
  seen.price = one.price;
  seen.filled = one.filled - latest.traded + latest.report.filled;
  seen.state = state_of(one);
  if (one.attempts.size() > 1 || one.filled != latest.traded) // placed again, or distributed
    session::tell_whole_history(seen, one);
  else if (seen.average_price.is_zero())
    seen.average_price = one.totals.average_price().value_or(seen.average_price);
  seen.trigger = one.asked.trigger; // also once it has fired
  if (seen.trigger)
    seen.trigger->price = one.trigger_price;
  const bool rest_is_refused = seen.state != latest.report.state && seen.state == venues::order_state::cancelled;
  auto report = describe_report(seen);
  return {.connection = connection,
          .id = one.id,
          .number = one.number,
          .label = std::move(report.label),
          .order_id = std::move(report.order_id),
          .instrument = std::move(report.instrument),
          .side = std::move(report.side),
          .type = std::move(report.type),
          .trigger_price = std::move(report.trigger_price),
          .trigger = std::move(report.trigger),
          .trigger_by = std::move(report.trigger_by),
          .state = std::move(report.state),
          .state_text = state_text(one, seen.state, is_deserted),
          .price = std::move(report.price),
          .amount = std::move(report.amount),
          .filled = std::move(report.filled),
          .average_price = std::move(report.average_price),
          .cancel_reason = std::move(report.cancel_reason),
          .created_ms = std::move(report.created_ms),
          .updated_ms = std::move(report.updated_ms),
          .remainder = seen.amount - seen.filled,
          .tif = word_in(times_in_force, one.asked.tif),
          .post_only = one.asked.post_only,
          .reduce_only = one.asked.reduce_only,
          .protective = api::only_if(seen.trigger.has_value(), one.asked.is_protective),
          .fired = api::only_if(seen.trigger.has_value(), one.has_fired),
          .pair_with = api::unless_empty(one.partner),
          .after_loss = word_in(losses, one.asked.after_loss),
          .wanted = one.is_wanted,
          .in_doubt = orders::is_in_doubt(one),
          .lost = orders::wants_again(one),
          .waits_for = waits_for(one),
          .refusal = rest_is_refused ? latest.refusal : std::string{},
          .note = one.note,
          .placed_ms = one.placed_ms,
          .key = api::unless_empty(one.origin.key),
          .strategy_label = api::only_if(!one.origin.key.empty(), std::string_view{one.origin.label}),
          .deserted = is_deserted};
}

api::order_with_attempts describe_whole_order(std::string_view connection, const intent& one, bool is_deserted) {
  const auto& asked = one.asked;
  return {.base = describe_order(connection, one, is_deserted),
          .asked =
              api::first_terms{.amount = asked.amount,
                               .price = asked.price,
                               .trigger_price = asked.trigger ? std::optional{asked.trigger->price} : std::nullopt},
          .attempts = api::list_of(one.attempts, describe_attempt),
          .fills = api::list_of(one.fills, describe_fill)};
}

} // namespace cafnode::control
