#include "actors/orders/order_view.hpp"

#include "actors/orders/stop_rules.hpp"

#include <algorithm>
#include <array>

namespace cafnode::orders {

namespace {

order_status status_of(const intent& one) {
  const auto& latest = one.latest();
  const auto was_there = [](const attempt& each) {
    return each.is_known() && each.report.state != venues::order_state::rejected;
  };
  const bool is_known = std::ranges::any_of(one.attempts, was_there);
  // The last fill may come before the report of it. But the amount of a lost home's order may be higher than known.
  const bool has_its_amount = !latest.has_unknown_edit() && !one.note.starts_with(lost_note);
  if (has_its_amount && !one.filled.is_zero() && one.filled >= one.amount &&
      (!latest.edit || latest.edit->amount <= latest.traded))
    return order_status::filled;
  if (!is_settled(one))
    return is_known ? order_status::open : order_status::pending;
  if (latest.report.state == venues::order_state::filled)
    return order_status::filled;
  const bool is_withdrawn = !one.is_wanted && latest.ending == ending::absent;
  return is_known || is_withdrawn ? order_status::cancelled : order_status::rejected;
}

/// Whether the fills show that the edit under way has taken effect: they may come before the report of it.
bool is_edit_proven(const intent& one) {
  const auto& latest = one.latest();
  if (!latest.edit || latest.edit->amount.is_zero() || latest.report.amount.is_zero())
    return false;
  if (one.totals.latest_ms < latest.report.updated_ms) // no fill is new enough to prove anything
    return latest.traded > latest.report.amount;
  const auto is_beyond = [&](const fill& each, base::numeric limit) {
    return one.asked.side == venues::side::buy ? each.price > limit : each.price < limit;
  };
  return latest.traded > latest.report.amount || std::ranges::any_of(one.fills, [&](const fill& each) {
           return each.order_id == latest.report.order_id && each.at_ms >= latest.report.updated_ms &&
                  is_beyond(each, latest.report.price) && !is_beyond(each, latest.edit->price);
         });
}

/// A risk rule's note begins with its word: "halted: ...".
std::string word_of_note(const std::string& note) {
  const auto end = note.find_first_not_of("abcdefghijklmnopqrstuvwxyz_");
  return end != std::string::npos && note[end] == ':' ? note.substr(0, end) : std::string{};
}

void explain_end(order_view& view, const intent& one) {
  const auto& latest = one.latest();
  const bool is_cancelled = view.status == order_status::cancelled;
  const bool was_lost = latest.report.cause() == venues::cancel_cause::connection_lost || !latest.is_known();
  view.text = one.note.empty() ? latest.refusal : one.note;
  if (auto word = word_of_note(one.note); !word.empty()) {
    view.text.erase(0, word.size() + 2);
    view.reason = std::move(word);
  } else if (!is_cancelled) {
    view.reason = latest.report.cause() == venues::cancel_cause::post_only ? "would_cross"
                  : latest.refusal.starts_with(trigger_passed_note)        ? "trigger_passed"
                  : latest.refusal.empty() && !latest.is_known()           ? "not_sent"
                                                                           : "exchange_refused";
  } else if (!one.is_wanted && one.note.empty() && (!was_lost || one.asked.after_loss == after_loss::restore)) {
    view.reason = "user_request";
  } else {
    view.reason = was_lost ? "cancel_on_disconnect" : latest.report.cancel_reason;
  }
}

} // namespace

order_view view_of(const intent& one, const label_shape& labels, std::string_view connection) {
  const auto& latest = one.latest();
  order_view view;
  view.order_id = labels.order_name(latest.report.label);
  view.id.append(one.id, 0, one.id.rfind(key_sign));
  view.key = one.origin.key;
  view.label = one.origin.label;
  view.connection = connection;
  view.terms = one.asked;
  const bool is_proven = is_edit_proven(one);
  view.terms.amount = is_proven ? latest.edit->amount + (one.filled - latest.traded) : one.amount;
  view.terms.price = is_proven ? latest.edit->price : one.price;
  if (view.terms.trigger)
    view.terms.trigger->price = one.trigger_price;
  view.has_fired = one.has_fired;
  if (!one.partner.empty())
    view.partner = one.partner.substr(0, one.partner.rfind(key_sign));
  view.filled = one.filled;
  // An inverse contract's average is not the weighted one, so the exchange's figure stands where it covers all fills.
  const bool has_average =
      latest.report.filled == one.filled && latest.traded == one.filled && !latest.report.average_price.is_zero();
  view.average_price = has_average ? latest.report.average_price : one.totals.average_price().value_or(numeric{});
  view.status = status_of(one);
  view.is_in_doubt =
      !view.is_over() && (is_in_doubt(one) || wants_again(one) || (one.attempts.size() > 1 && !latest.is_known()));
  view.is_cancelling = !view.is_over() && !one.is_wanted;
  view.is_edited = view.terms.amount != one.asked.amount || view.terms.trigger != one.asked.trigger ||
                   (one.asked.kind == venues::order_kind::limit && view.terms.price != one.asked.price);
  for (const auto& each : one.attempts) {
    view.created_ms = view.created_ms != 0 ? view.created_ms : each.report.created_ms;
    view.updated_ms = std::max(view.updated_ms, each.report.updated_ms);
    view.is_edited = view.is_edited || each.report.replaced;
  }
  view.updated_ms = std::max(view.updated_ms, one.totals.latest_ms);
  if (view.created_ms == 0) // the exchange has not spoken of it
    view.created_ms = one.placed_ms;
  if (view.updated_ms == 0)
    view.updated_ms = view.created_ms;
  if (view.status > order_status::filled)
    explain_end(view, one);
  return view;
}

std::string_view to_string(order_status status) noexcept {
  constexpr std::array<std::string_view, 5> words{"pending", "open", "filled", "cancelled", "rejected"};
  return words.at(std::min(static_cast<std::size_t>(status), words.size() - 1));
}

} // namespace cafnode::orders
