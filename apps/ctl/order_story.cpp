#include "apps/ctl/order_views.hpp"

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
std::string terms_of(const value& order) {
  const bool is_limit = text_at(order, "/type") != "market";
  return text_at(order, "/amount") + (is_limit ? " at " + text_at(order, "/price") : " at the market");
}

/// ", trigger 55000", or nothing.
std::string trigger_text(const value& terms, std::string_view pointer = "/trigger_price") {
  const auto price = text_at(terms, pointer);
  return price == "-" ? "" : ", trigger " + price;
}

bool is_cancelled_by_node(const value& order, const value& attempt) {
  return std::ranges::any_of(
      list_at(order, "/cancelled_as_absent"),
      [id = text_at(attempt, "/order_id")](const value& each) { return text_at(each, "") == id; });
}

/// The attempt that was over when the order got this edit. Null: the exchange made the edit, or the node is older.
const value* attempt_before(const value& order, const value& edit) {
  const auto& attempts = list_at(order, "/attempts");
  const auto count = static_cast<std::size_t>(count_at(edit, "/attempts"));
  return count_at(edit, "/at_ms") == 0 && count > 0 && count <= attempts.size() ? &attempts[count - 1] : nullptr;
}

std::string reason_text(const value& order, const value& attempt) {
  const std::string reason = text_at(attempt, "/cancel_reason");
  const auto follows_it = [&](const value& edit) { return attempt_before(order, edit) == &attempt; };
  if (is_cancelled_by_node(order, attempt) && std::ranges::any_of(list_at(order, "/edits"), follows_it))
    return ": the node cancelled it, to place it with new terms";
  if (is_cancelled_by_node(order, attempt) && text_at(order, "/trigger_price") != "-")
    return ": the node cancelled it, for an edit or to prove that it was gone";
  if (is_cancelled_by_node(order, attempt))
    return list_at(order, "/edits").empty()
               ? ": the node cancelled its label, since the exchange's queries had denied the order"
               : ": the node cancelled it, since the exchange took no more edits or its queries had denied the order";
  if (reason == "-")
    return {};
  return reason == "cancel_on_disconnect" ? ": its connection was lost (cancel_on_disconnect)" : ": " + reason;
}

std::string end_text(const value& order, const value& attempt) {
  const std::string by = text_at(attempt, "/ended_by"), refusal = text_at(attempt, "/refusal");
  if (by == "refused")
    return "it was refused: " + refusal;
  if (by == "unsent")
    return "its request was never sent";
  if (by == "absent")
    return "it is proven that the exchange never had it, and will not get it";
  if (by == "forgotten")
    return "the exchange does not know it any more: it counts as over, with the fills that are known";
  return fmt::format("the exchange: {}, {} filled{}", text_at(attempt, "/state"), text_at(attempt, "/filled"),
                     reason_text(order, attempt));
}

/// Whether an attempt that was planned then still has the terms that it was placed with.
bool is_unedited_since(const value& order, std::int64_t planned_ms, bool is_last) {
  const auto& edits = list_at(order, "/edits");
  return edits.empty()
             ? text_at(order, "/asked/amount") == text_at(order, "/amount") &&
                   text_at(order, "/asked/price") == text_at(order, "/price")
             : count_at(edits.back(), "/at_ms") < planned_ms && (is_last || count_at(edits.back(), "/at_ms") > 0);
}

void tell_attempt(const value& order, const value& attempt, bool is_first, story& all) {
  const auto planned = count_at(attempt, "/planned_ms"), created = count_at(attempt, "/created_ms"),
             updated = count_at(attempt, "/updated_ms");
  const std::string label = text_at(attempt, "/label"), id = text_at(attempt, "/order_id");
  const bool is_second = is_so(attempt, "/second");
  if (is_second)
    all.push_back(
        {created, act::taken, created > 0, fmt::format("a second order {} was found under the label {}", id, label)});
  else if (planned > 0 && !is_first)
    all.push_back({planned, act::sent, true,
                   fmt::format("placed again{}, as {}",
                               is_unedited_since(order, planned, &attempt == &list_at(order, "/attempts").back())
                                   ? ": " + terms_of(attempt) + trigger_text(attempt)
                                   : "",
                               label)});
  if (id != "-" && !is_second)
    all.push_back({std::max(created, planned), act::taken, created > 0, "the exchange took it as " + id});
  const bool is_told = text_at(attempt, "/ended_by") == "told" && updated > 0;
  if (is_so(attempt, "/over"))
    all.push_back({std::max({planned, created, updated}), act::ended, is_told, end_text(order, attempt)});
}

void tell_fill(const value& fill, story& all) {
  const std::string currency = text_at(fill, "/fee_currency");
  all.push_back(
      {count_at(fill, "/at_ms"), act::filled, true,
       fmt::format("filled {} at {}, fee {}{}, trade {}", text_at(fill, "/amount"), text_at(fill, "/price"),
                   text_at(fill, "/fee"), currency == "-" ? "" : " " + currency, text_at(fill, "/trade_id"))});
}

void tell_edit(const value& order, const value& edit, std::int64_t lost_ms, story& all) {
  const auto at_ms = count_at(edit, "/at_ms");
  const auto terms =
      fmt::format("{} at {}{}", text_at(edit, "/amount"),
                  text_at(order, "/type") != "market" ? text_at(edit, "/price") : "the market", trigger_text(edit));
  const auto* before = attempt_before(order, edit);
  if (before == nullptr)
    return all.push_back({std::max(count_at(order, "/placed_ms"), at_ms > 0 ? at_ms : lost_ms), act::changed, at_ms > 0,
                          "edited to " + terms + (at_ms > 0 ? "" : " while it was lost")});
  const bool is_undone = text_at(*before, "/ended_by") == "refused";
  all.push_back({std::max(count_at(*before, "/planned_ms"), count_at(*before, "/updated_ms")), act::amended, false,
                 is_undone
                     ? "changed to " + terms + " after that refusal"
                     : "edited to " + terms +
                           (is_cancelled_by_node(order, *before) ? ", by cancel and place" : " while it was lost"),
                 static_cast<std::size_t>(count_at(edit, "/attempts") - 1)});
}

/// What was asked for at first; that it is another order by now nobody has written a time of.
void tell_wish(const value& order, story& all) {
  const bool is_limit = text_at(order, "/type") != "market";
  const std::string amount = text_at(order, "/asked/amount"), price = text_at(order, "/asked/price");
  const auto placed = count_at(order, "/placed_ms");
  const bool is_split = text_at(order, "/note").find("distributed, and one part is told here") != std::string::npos;
  all.push_back({placed, act::sent, placed > 0,
                 fmt::format("{}: {} at {}{}, {}as {}", is_split ? "split" : "sent", amount,
                             is_limit ? price : "the market", trigger_text(order, "/asked/trigger_price"),
                             is_split ? "and one part sent " : "", text_at(order, "/attempts/0/label"))});
  const auto& edits = list_at(order, "/edits");
  if (const auto earlier = count_at(order, "/edit_count") - std::ssize(edits); earlier > 0 && !edits.empty())
    all.push_back({count_at(edits.front(), "/at_ms"), act::changed, false,
                   fmt::format("{} earlier edit{} not shown", earlier, earlier == 1 ? " is" : "s are")});
  const auto& attempts = list_at(order, "/attempts");
  // An edit of a lost order has no time: it stands before the last attempt, or behind it if that was lost.
  const auto lost_ms =
      attempts.empty() ? placed
      : text_at(order, "/waits_for") == "place_again"
          ? std::max(count_at(attempts.back(), "/planned_ms"), count_at(attempts.back(), "/updated_ms")) + 1
          : count_at(attempts.back(), "/planned_ms") - 1;
  for (const value& each : edits)
    tell_edit(order, each, lost_ms, all);
  // The amount of a split order is that of the parts that were placed.
  if (edits.empty() && is_limit &&
      ((!is_split && amount != text_at(order, "/amount")) || price != text_at(order, "/price")))
    all.push_back({std::max(placed, count_at(order, "/attempts/0/created_ms")), act::changed, false,
                   "changed since then to " + terms_of(order)});
}

story story_of(const value& order) {
  story all;
  tell_wish(order, all);
  const auto& attempts = list_at(order, "/attempts");
  for (std::size_t number = 0; number < attempts.size(); ++number) {
    auto told = all.size();
    tell_attempt(order, attempts[number], number == 0, all);
    for (; told < all.size(); ++told)
      all[told].attempt = number;
  }
  for (const value& each : list_at(order, "/fills")) {
    tell_fill(each, all);
    for (std::size_t number = 0; number < attempts.size(); ++number)
      if (text_at(attempts[number], "/order_id") == text_at(each, "/order_id"))
        all.back().attempt = number;
  }
  std::stable_sort(all.begin(), all.end(), [](const happening& one, const happening& other) {
    return std::tie(one.at_ms, one.attempt, one.what) < std::tie(other.at_ms, other.attempt, other.what);
  });
  return all;
}

/// What has to be known of the one attempt that is in doubt.
std::string doubt_text(const value& order) {
  for (const value& each : list_at(order, "/attempts")) {
    if (!is_so(each, "/in_doubt"))
      continue;
    if (const std::string id = text_at(each, "/order_id"); id != "-")
      return fmt::format("for the exchange to say what order {} is now: it may be open, filled or cancelled", id);
    const auto valid_until = count_at(each, "/valid_until_ms");
    return "for the exchange to say whether it has this order: its request was not answered" +
           (valid_until > 0 ? "; it cannot arrive any more after " + moment_text(valid_until) : std::string{});
  }
  return "for the exchange to say what it is now";
}

/// Empty: for nothing.
std::string waits_text(const value& order) {
  const std::string waits_for = text_at(order, "/waits_for");
  if (waits_for == "evidence")
    return doubt_text(order);
  if (waits_for == "answer")
    return "for the exchange to answer its request";
  if (waits_for == "place_again")
    return fmt::format("to be placed again: {} are left", text_at(order, "/remainder"));
  if (waits_for == "cancel")
    return "for its cancel: nobody wants it any more";
  if (waits_for == "edit")
    return "for the exchange to say whether it was changed";
  return waits_for == "fills" ? "for the exchange to tell fills that it has counted already" : "";
}

std::string loss_text(const value& order) {
  const std::string after_loss = text_at(order, "/after_loss");
  return after_loss == "restore" ? "what is left of it is placed again"
         : after_loss == "leave" ? "it is not placed again"
                                 : "it is not placed again, and what is left of it is cancelled";
}

/// A cancel was asked for, which says nothing of how the order ends.
std::string unwanted_text(const value& order) {
  const std::string state = text_at(order, "/state");
  if (state == "filled")
    return "no, but it filled before the cancel took effect";
  return state == "cancelled" && !is_so(order, "/in_doubt")
             ? "no: it was cancelled, and is not placed again"
             : "no: its cancel was asked for, and it is not placed again";
}

} // namespace

std::string order_text(const value& order, const look& how) {
  const std::string waits = waits_text(order), note = text_at(order, "/note"), state = order_state(order);
  std::string out = fmt::format("{}  {} {} {}  {}\n", tinted(name_of(order), tint::bold, how), text_at(order, "/side"),
                                text_at(order, "/instrument"), terms_of(order), tinted(state, state_tint(state), how));
  const auto line = [&](std::string_view title, const std::string& text, tint with = tint::none) {
    out += fmt::format("{:<14}{}\n", title, tinted(wrapped(text, 14, how), with, how));
  };
  line("filled", fmt::format("{} of {}, {} left", text_at(order, "/filled"), text_at(order, "/amount"),
                             text_at(order, "/remainder")));
  if (text_at(order, "/filled") != "0" && text_at(order, "/average_price") != "-")
    line("average price", text_at(order, "/average_price"));
  if (const auto trigger = text_at(order, "/trigger_price"); trigger != "-")
    line(text_at(order, "/trigger") == "take_profit" ? "take-profit" : "stop-loss",
         fmt::format("at a {} price of {}; it has {}fired{}", text_at(order, "/trigger_by"), trigger,
                     is_so(order, "/fired") ? "" : "not ", is_so(order, "/protective") ? "; protective" : ""));
  if (const auto partner = text_at(order, "/pair_with"); partner != "-")
    line("paired with", partner);
  line("connection", text_at(order, "/connection"));
  if (is_so(order, "/wanted"))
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
  const std::string phase = text_at(order, "/connection_now/phase");
  const bool may_change = !is_order_over(order) || !waits.empty();
  if (is_so(order, "/deserted") && may_change)
    out += tinted(wrapped(removed_text(text_at(order, "/connection")), 2, how), tint::warn, how) + "\n";
  else if (phase != "live" && phase != "-" && may_change)
    out += tinted(wrapped(fmt::format("{} is {} for {}: this is what was last known of it, and the exchange is asked "
                                      "before the connection is live again",
                                      text_at(order, "/connection"), phase,
                                      span_text(count_at(order, "/connection_now/in_phase_ms"))),
                          2, how),
                  tint::warn, how) +
           "\n";
  return out;
}

} // namespace cafnode::ctl
