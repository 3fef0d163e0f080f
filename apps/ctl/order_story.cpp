#include "apps/ctl/order_views.hpp"
#include "control/generated/received.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <tuple>
#include <vector>

// `cafctl order show`: what happened to one order, in sentences by time.
namespace cafnode::ctl {

namespace {

/// In the order in which they follow from each other within one millisecond.
enum class act : std::uint8_t { sent, taken, changed, filled, ended, amended };

struct happening {
  std::int64_t at_ms = 0; // where nobody knows when it was, after what came before it
  act what = act::sent;
  bool is_dated = true;
  std::string text;
  std::size_t attempt = 0; // within one millisecond, an attempt ends before the next is sent
};

using story = std::vector<happening>;

/// "10 at 60000", "10 at the market".
std::string terms_of(auto order) {
  const bool is_limit = order.type() != "market";
  return text_of(order.amount()) + (is_limit ? " at " + text_of(order.price()) : " at the market");
}

/// ", trigger 55000", or nothing.
std::string trigger_text(received<api::decimal> price) {
  return is_given(price) ? ", trigger " + text_of(price) : "";
}

bool is_cancelled_by_node(received<api::order_detail> order, received<api::attempt> attempt) {
  return std::ranges::any_of(order.cancelled_as_absent(),
                             [id = text_of(attempt.order_id())](auto each) { return text_of(each) == id; });
}

/// The attempt that was over when the order got this edit. Null: the exchange made the edit.
received<api::attempt> attempt_before(received<api::order_detail> order, received<api::order_edit> edit) {
  const auto attempts = order.attempts();
  const auto count = static_cast<std::size_t>(edit.attempts().get());
  return edit.at_ms().get() == 0 && count > 0 ? attempts[count - 1] : received<api::attempt>{};
}

std::string reason_text(received<api::order_detail> order, received<api::attempt> attempt) {
  const std::string reason = text_of(attempt.cancel_reason());
  const auto follows_it = [&](auto edit) { return &attempt_before(order, edit).json() == &attempt.json(); };
  if (is_cancelled_by_node(order, attempt) && std::ranges::any_of(order.edits(), follows_it))
    return ": the node cancelled it, to place it with new terms";
  if (is_cancelled_by_node(order, attempt) && is_given(order.trigger_price()))
    return ": the node cancelled it, for an edit or to prove that it was gone";
  if (is_cancelled_by_node(order, attempt))
    return order.edits().empty()
               ? ": the node cancelled its label, since the exchange's queries had denied the order"
               : ": the node cancelled it, since the exchange took no more edits or its queries had denied the order";
  if (reason == "-")
    return {};
  return reason == "cancel_on_disconnect" ? ": its connection was lost (cancel_on_disconnect)" : ": " + reason;
}

std::string end_text(received<api::order_detail> order, received<api::attempt> attempt) {
  const std::string by = text_of(attempt.ended_by()), refusal = text_of(attempt.refusal());
  if (by == "refused")
    return "it was refused: " + refusal;
  if (by == "unsent")
    return "its request was never sent";
  if (by == "absent")
    return "it is proven that the exchange never had it, and will not get it";
  if (by == "forgotten")
    return "the exchange does not know it any more: it counts as over, with the fills that are known";
  return fmt::format("the exchange: {}, {} filled{}", attempt.state(), attempt.filled(), reason_text(order, attempt));
}

/// Whether an attempt that was planned then still has the terms that it was placed with.
bool is_unedited_since(received<api::order_detail> order, std::int64_t planned_ms, bool is_last) {
  const auto edits = order.edits();
  return edits.empty() ? text_of(order.asked().amount()) == text_of(order.amount()) &&
                             text_of(order.asked().price()) == text_of(order.price())
                       : edits.back().at_ms().get() < planned_ms && (is_last || edits.back().at_ms().get() > 0);
}

void tell_attempt(received<api::order_detail> order, received<api::attempt> attempt, bool is_first, story& all) {
  const auto planned = attempt.planned_ms().get(), created = attempt.created_ms().get(),
             updated = attempt.updated_ms().get();
  const std::string label = text_of(attempt.label()), id = text_of(attempt.order_id());
  const bool is_second = attempt.second().get();
  if (is_second)
    all.push_back(
        {created, act::taken, created > 0, fmt::format("a second order {} was found under the label {}", id, label)});
  else if (planned > 0 && !is_first)
    all.push_back({planned, act::sent, true,
                   fmt::format("placed again{}, as {}",
                               is_unedited_since(order, planned, &attempt.json() == &order.attempts().back().json())
                                   ? ": " + terms_of(attempt) + trigger_text(attempt.trigger_price())
                                   : "",
                               label)});
  if (id != "-" && !is_second)
    all.push_back({std::max(created, planned), act::taken, created > 0, "the exchange took it as " + id});
  const bool is_told = attempt.ended_by() == "told" && updated > 0;
  if (attempt.over().get())
    all.push_back({std::max({planned, created, updated}), act::ended, is_told, end_text(order, attempt)});
}

void tell_fill(received<api::fill> fill, story& all) {
  const std::string currency = text_of(fill.fee_currency());
  all.push_back({fill.at_ms().get(), act::filled, true,
                 fmt::format("filled {} at {}, fee {}{}, trade {}", fill.amount(), fill.price(), fill.fee(),
                             currency == "-" ? "" : " " + currency, fill.trade_id())});
}

void tell_edit(received<api::order_detail> order, received<api::order_edit> edit, std::int64_t lost_ms, story& all) {
  const auto at_ms = edit.at_ms().get();
  const auto terms =
      fmt::format("{} at {}{}", edit.amount(), order.type() != "market" ? text_of(edit.price()) : "the market",
                  trigger_text(edit.trigger_price()));
  const auto before = attempt_before(order, edit);
  if (before.is_null())
    return all.push_back({std::max(order.placed_ms().get(), at_ms > 0 ? at_ms : lost_ms), act::changed, at_ms > 0,
                          "edited to " + terms + (at_ms > 0 ? "" : " while it was lost")});
  const bool is_undone = before.ended_by() == "refused";
  all.push_back({std::max(before.planned_ms().get(), before.updated_ms().get()), act::amended, false,
                 is_undone ? "changed to " + terms + " after that refusal"
                           : "edited to " + terms +
                                 (is_cancelled_by_node(order, before) ? ", by cancel and place" : " while it was lost"),
                 static_cast<std::size_t>(edit.attempts().get() - 1)});
}

/// What was asked for at first; that it is another order by now nobody has written a time of.
void tell_wish(received<api::order_detail> order, story& all) {
  const bool is_limit = order.type() != "market";
  const std::string amount = text_of(order.asked().amount()), price = text_of(order.asked().price());
  const auto placed = order.placed_ms().get();
  const bool is_split = text_of(order.note()).find("distributed, and one part is told here") != std::string::npos;
  all.push_back({placed, act::sent, placed > 0,
                 fmt::format("{}: {} at {}{}, {}as {}", is_split ? "split" : "sent", amount,
                             is_limit ? price : "the market", trigger_text(order.asked().trigger_price()),
                             is_split ? "and one part sent " : "", order.attempts()[0].label())});
  const auto edits = order.edits();
  if (const auto earlier = order.edit_count().get() - std::ssize(edits); earlier > 0 && !edits.empty())
    all.push_back({edits.front().at_ms().get(), act::changed, false,
                   fmt::format("{} earlier edit{} not shown", earlier, earlier == 1 ? " is" : "s are")});
  const auto attempts = order.attempts();
  // An edit of a lost order has no time: it stands before the last attempt, or behind it if that was lost.
  const auto lost_ms = attempts.empty() ? placed
                       : order.waits_for() == "place_again"
                           ? std::max(attempts.back().planned_ms().get(), attempts.back().updated_ms().get()) + 1
                           : attempts.back().planned_ms().get() - 1;
  for (const auto each : edits)
    tell_edit(order, each, lost_ms, all);
  // The amount of a split order is that of the parts that were placed.
  if (edits.empty() && is_limit &&
      ((!is_split && amount != text_of(order.amount())) || price != text_of(order.price())))
    all.push_back({std::max(placed, order.attempts()[0].created_ms().get()), act::changed, false,
                   "changed since then to " + terms_of(order)});
}

story story_of(received<api::order_detail> order) {
  story all;
  tell_wish(order, all);
  const auto attempts = order.attempts();
  for (std::size_t number = 0; number < attempts.size(); ++number) {
    auto told = all.size();
    tell_attempt(order, attempts[number], number == 0, all);
    for (; told < all.size(); ++told)
      all[told].attempt = number;
  }
  for (const auto each : order.fills()) {
    tell_fill(each, all);
    for (std::size_t number = 0; number < attempts.size(); ++number)
      if (text_of(attempts[number].order_id()) == text_of(each.order_id()))
        all.back().attempt = number;
  }
  std::stable_sort(all.begin(), all.end(), [](const happening& one, const happening& other) {
    return std::tie(one.at_ms, one.attempt, one.what) < std::tie(other.at_ms, other.attempt, other.what);
  });
  return all;
}

/// What has to be known of the one attempt that is in doubt.
std::string doubt_text(received<api::order_detail> order) {
  for (const auto each : order.attempts()) {
    if (!each.in_doubt().get())
      continue;
    if (const std::string id = text_of(each.order_id()); id != "-")
      return fmt::format("for the exchange to say what order {} is now: it may be open, filled or cancelled", id);
    const auto valid_until = each.valid_until_ms().get();
    return "for the exchange to say whether it has this order: its request was not answered" +
           (valid_until > 0 ? "; it cannot arrive any more after " + moment_text(valid_until) : std::string{});
  }
  return "for the exchange to say what it is now";
}

/// Empty: for nothing.
std::string waits_text(received<api::order_detail> order) {
  const std::string waits_for = text_of(order.waits_for());
  if (waits_for == "evidence")
    return doubt_text(order);
  if (waits_for == "answer")
    return "for the exchange to answer its request";
  if (waits_for == "place_again")
    return fmt::format("to be placed again: {} are left", order.remainder());
  if (waits_for == "cancel")
    return "for its cancel: nobody wants it any more";
  if (waits_for == "edit")
    return "for the exchange to say whether it was changed";
  return waits_for == "fills" ? "for the exchange to tell fills that it has counted already" : "";
}

std::string loss_text(received<api::order_detail> order) {
  const std::string after_loss = text_of(order.after_loss());
  return after_loss == "restore" ? "what is left of it is placed again"
         : after_loss == "leave" ? "it is not placed again"
                                 : "it is not placed again, and what is left of it is cancelled";
}

/// A cancel was asked for, which says nothing of how the order ends.
std::string unwanted_text(received<api::order_detail> order) {
  const std::string state = text_of(order.state());
  if (state == "filled")
    return "no, but it filled before the cancel took effect";
  return state == "cancelled" && !order.in_doubt().get() ? "no: it was cancelled, and is not placed again"
                                                         : "no: its cancel was asked for, and it is not placed again";
}

} // namespace

std::string order_text(received<api::order_detail> order, const look& how) {
  const std::string waits = waits_text(order), note = text_of(order.note()), state = order_state(order);
  std::string out = fmt::format("{}  {} {} {}  {}\n", tinted(name_of(order), tint::bold, how), order.side(),
                                order.instrument(), terms_of(order), tinted(state, state_tint(state), how));
  const auto line = [&](std::string_view title, const std::string& text, tint with = tint::none) {
    out += fmt::format("{:<14}{}\n", title, tinted(wrapped(text, 14, how), with, how));
  };
  line("filled", fmt::format("{} of {}, {} left", order.filled(), order.amount(), order.remainder()));
  if (order.filled() != "0" && is_given(order.average_price()))
    line("average price", text_of(order.average_price()));
  // A stop that the exchange refuses as it fires ends without an order.
  const auto* unfired = is_order_over(order) ? "made no order" : "not fired";
  if (const auto trigger = text_of(order.trigger_price()); trigger != "-")
    line(order.trigger() == "take_profit" ? "take-profit" : "stop-loss",
         fmt::format("at a {} price of {}; it has {}{}", order.trigger_by(), trigger,
                     order.fired().get() ? "fired" : unfired, order.protective().get() ? "; protective" : ""));
  if (const auto partner = text_of(order.pair_with()); partner != "-")
    line("paired with", partner);
  line("connection", text_of(order.connection()));
  if (order.wanted().get())
    line("after a loss", loss_text(order));
  else
    line("wanted", unwanted_text(order));
  if (note != "-")
    line("note", note, tint::warn);
  out += "\n";
  for (const happening& each : story_of(order))
    out += fmt::format("{:<23}  {}\n", each.is_dated ? moment_text(each.at_ms) : "", wrapped(each.text, 25, how));
  if (!waits.empty())
    out += tinted(wrapped("now it waits " + waits, 2, how), tint::warn, how) + "\n";
  const std::string phase = text_of(order.connection_now().phase());
  const bool may_change = !is_order_over(order) || !waits.empty();
  if (order.deserted().get() && may_change)
    out += tinted(wrapped(removed_text(text_of(order.connection())), 2, how), tint::warn, how) + "\n";
  else if (phase != "live" && phase != "-" && may_change)
    out += tinted(wrapped(fmt::format("{} is {} for {}: this is what was last known of it, and the exchange is asked "
                                      "before the connection is live again",
                                      order.connection(), phase, span_text(order.connection_now().in_phase_ms().get())),
                          2, how),
                  tint::warn, how) +
           "\n";
  return out;
}

} // namespace cafnode::ctl
