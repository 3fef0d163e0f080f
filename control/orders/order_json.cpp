#include "control/orders/order_json.hpp"

#include "actors/session/asked_again.hpp"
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

/// None where 0 means that there is no such time.
std::optional<std::int64_t> time_if_any(std::int64_t ms) noexcept {
  return ms == 0 ? std::nullopt : std::optional{ms};
}

void write_order(json_writer& out, const venues::order_report& order) {
  out.field("label", order.label).field("order_id", order.order_id).field("instrument", order.instrument);
  out.field("side", word_of(order.side));
  out.field("type", order.kind == venues::order_kind::limit ? "limit" : "market");
  out.field("state", control::word_of(order.state)).field("price", order.price.to_string());
  out.field("amount", order.amount.to_string()).field("filled", order.filled.to_string());
  out.field("average_price", order.average_price.to_string()).field("cancel_reason", order.cancel_reason);
  out.field("created_ms", order.created_ms).field("updated_ms", order.updated_ms);
  if (const auto& trigger = order.trigger) {
    out.field("trigger_price", trigger->price.to_string());
    out.field("trigger", trigger->kind == venues::stop_kind::stop_loss ? "stop_loss" : "take_profit");
    out.field("trigger_by", trigger->by == venues::price_source::mark ? "mark" : "last");
  }
}

void write_attempt(json_writer& out, const attempt& one) {
  out.open_object();
  write_order(out, one.report);
  out.field("standing", word_in(standings, one.standing)).field("ended_by", word_in(endings, one.ending));
  out.field("in_doubt", one.standing == orders::standing::in_doubt).field("over", one.is_over());
  out.field("second", one.is_second).field("refusal", one.refusal).field("lacks_fills", one.lacks_trades());
  out.field("planned_ms", time_if_any(one.planned_ms)).field("valid_until_ms", time_if_any(one.valid_until_ms));
  out.key("edit");
  if (one.edit)
    out.open_object()
        .field("amount", (one.edit->amount.is_zero() ? one.report.amount : one.edit->amount).to_string())
        .field("price", one.edit->price.to_string())
        .field("valid_until_ms", one.edit->valid_until_ms)
        .close_object();
  else
    out.null();
  out.close_object();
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

std::string order_outcome_json(std::string_view connection, const session::order_outcome& outcome,
                               std::string_view warning) {
  json_writer out;
  out.open_object()
      .field("outcome", outcome_word(outcome.outcome))
      .field("code", outcome.code)
      .field("text", outcome.text)
      .field("id", outcome.id)
      .field("connection", outcome.executor.empty() ? connection : outcome.executor);
  const bool has_reason = outcome.outcome != session::outcome::done && outcome.reason != session::refusal_reason::none;
  out.field("reason", has_reason ? std::optional{venues::to_string(outcome.reason)} : std::nullopt);
  out.field("sent", control::word_of(outcome.sent));
  if (!outcome.why_there.empty())
    out.field("why_there", outcome.why_there);
  if (!warning.empty())
    out.field("warning", warning);
  out.key("order").open_object();
  write_order(out, outcome.order);
  out.close_object().close_object();
  return std::move(out).take();
}

void write_report(json_writer& out, const venues::order_report& order) {
  write_order(out, order);
}

void write_edits(json_writer& out, const orders::recent_edits& edits) {
  out.field("edit_count", edits.count).key("edits").open_array();
  for (const auto& each : edits.last) {
    out.open_object()
        .field("at_ms", each.at_ms)
        .field("amount", each.amount.to_string())
        .field("price", each.price.to_string())
        .field("attempts", each.attempts);
    if (!each.trigger_price.is_zero())
      out.field("trigger_price", each.trigger_price.to_string());
    out.close_object();
  }
  out.close_array();
}

void write_fill(json_writer& out, const orders::fill& one) {
  out.field("trade_id", one.trade_id).field("order_id", one.order_id).field("price", one.price.to_string());
  out.field("amount", one.amount.to_string()).field("fee", one.fee.to_string());
  out.field("fee_currency", one.fee_currency).field("maker", one.maker).field("at_ms", one.at_ms);
}

void write_intent(json_writer& out, std::string_view connection, const intent& one, bool whole) {
  const auto& latest = one.latest();
  auto seen = latest.report;
  seen.amount = one.amount;
  seen.price = one.price;
  seen.filled = one.filled - latest.traded + latest.report.filled;
  seen.state = state_of(one);
  if (one.attempts.size() > 1 || one.filled != latest.traded) // placed again, or distributed
    session::tell_whole_history(seen, one);
  else if (seen.average_price.is_zero())
    seen.average_price = orders::average_price_of(one).value_or(seen.average_price);
  out.field("connection", connection).field("id", one.id).field("number", one.number);
  seen.trigger = one.asked.trigger; // also once it has fired
  if (seen.trigger)
    seen.trigger->price = one.trigger_price;
  write_order(out, seen);
  if (seen.trigger)
    out.field("protective", one.asked.is_protective).field("fired", one.has_fired);
  if (!one.partner.empty())
    out.field("pair_with", one.partner);
  out.field("remainder", (seen.amount - seen.filled).to_string()).field("tif", word_in(times_in_force, one.asked.tif));
  out.field("post_only", one.asked.post_only).field("reduce_only", one.asked.reduce_only);
  out.field("after_loss", word_in(losses, one.asked.after_loss)).field("wanted", one.is_wanted);
  out.field("in_doubt", orders::is_in_doubt(one)).field("lost", orders::wants_again(one));
  const bool rest_is_refused = seen.state != latest.report.state && seen.state == venues::order_state::cancelled;
  out.field("waits_for", waits_for(one)).field("refusal", rest_is_refused ? latest.refusal : std::string{});
  out.field("note", one.note).field("placed_ms", one.placed_ms);
  if (!one.origin.key.empty())
    out.field("key", one.origin.key).field("strategy_label", one.origin.label);
  if (!whole)
    return;
  out.key("asked").open_object().field("amount", one.asked.amount.to_string());
  if (one.asked.trigger)
    out.field("trigger_price", one.asked.trigger->price.to_string());
  out.field("price", one.asked.price.to_string()).close_object();
  out.key("attempts").open_array();
  for (const auto& each : one.attempts)
    write_attempt(out, each);
  out.close_array().key("fills").open_array();
  for (const auto& each : one.fills) {
    out.open_object();
    write_fill(out, each);
    out.close_object();
  }
  out.close_array();
}

} // namespace cafnode::control
