#include "control/orders/order_story.hpp"

#include "control/orders/order_json.hpp"
#include "runtime/observe/timestamp.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

namespace cafnode::control {

namespace {

/// "10 at 60000", "10 at the market, trigger 55000". A trigger of zero is none.
std::string terms_text(venues::order_kind kind, base::numeric amount, base::numeric price, base::numeric trigger) {
  return fmt::format("{} at {}{}", amount.to_string(),
                     kind == venues::order_kind::limit ? price.to_string() : "the market",
                     trigger.is_zero() ? "" : ", trigger " + trigger.to_string());
}

base::numeric trigger_price_of(const std::optional<venues::trigger>& trigger) {
  return trigger ? trigger->price : base::numeric{};
}

class story_teller {
public:
  story_teller(const orders::intent& order, const orders::recent_edits& edits,
               const std::vector<std::string>& cancelled_by_node)
      : order_{order}, edits_{edits}, cancelled_by_node_{cancelled_by_node} {}

  std::vector<story_line> tell() && {
    tell_request();
    tell_edits();
    for (std::size_t number = 0; number < order_.attempts.size(); ++number)
      tell_attempt(number);
    for (const auto& fill : order_.fills)
      tell_fill(fill);
    std::ranges::stable_sort(lines_, {}, [](const story_line& line) {
      return std::tuple{line.at_ms, line.attempt, line.step};
    });
    return std::move(lines_);
  }

private:
  [[nodiscard]] bool is_cancelled_by_node(const orders::attempt& attempt) const {
    return std::ranges::contains(cancelled_by_node_, attempt.report.order_id);
  }

  /// The attempt that was over when the order got this edit. Null: the exchange made the edit.
  [[nodiscard]] const orders::attempt* attempt_before(const orders::order_edit& edit) const {
    const bool has_one = edit.at_ms == 0 && edit.attempts > 0 && edit.attempts <= order_.attempts.size();
    return has_one ? &order_.attempts[edit.attempts - 1] : nullptr;
  }

  [[nodiscard]] std::string reason_text(const orders::attempt& attempt) const {
    const auto& reason = attempt.report.cancel_reason;
    if (!is_cancelled_by_node(attempt)) {
      if (reason == "cancel_on_disconnect")
        return ": its connection was lost (cancel_on_disconnect)";
      return reason.empty() ? "" : ": " + reason;
    }
    if (std::ranges::any_of(edits_.last, [&](const auto& edit) { return attempt_before(edit) == &attempt; }))
      return ": the node cancelled it, to place it with new terms";
    if (order_.asked.trigger)
      return ": the node cancelled it, for an edit or to prove that it was gone";
    return edits_.last.empty()
               ? ": the node cancelled its label, since the exchange's queries had denied the order"
               : ": the node cancelled it, since the exchange took no more edits or its queries had denied the order";
  }

  [[nodiscard]] std::string end_text(const orders::attempt& attempt) const {
    switch (attempt.ending) {
    case orders::ending::refused:
      return "it was refused: " + attempt.refusal;
    case orders::ending::unsent:
      return "its request was never sent";
    case orders::ending::absent:
      return "it is proven that the exchange never had it, and will not get it";
    case orders::ending::forgotten:
      return "the exchange does not know it any more: it counts as over, with the fills that are known";
    default:
      return fmt::format("the exchange: {}, {} filled{}", control::word_of(attempt.report.state),
                         attempt.report.filled.to_string(), reason_text(attempt));
    }
  }

  /// Whether the attempt still has the terms that it was placed with.
  [[nodiscard]] bool is_unedited(const orders::attempt& attempt) const {
    if (edits_.last.empty())
      return order_.asked.amount == order_.amount && order_.asked.price == order_.price;
    const auto edited_ms = edits_.last.back().at_ms;
    return edited_ms < attempt.planned_ms && (&attempt == &order_.attempts.back() || edited_ms > 0);
  }

  [[nodiscard]] bool is_split() const { return order_.note.contains("distributed, and one part is told here"); }

  void tell_request() {
    const auto& asked = order_.asked;
    lines_.push_back({order_.placed_ms, order_step::sent, order_.placed_ms > 0,
                      fmt::format("{}: {}, {}as {}", is_split() ? "split" : "sent",
                                  terms_text(asked.kind, asked.amount, asked.price, trigger_price_of(asked.trigger)),
                                  is_split() ? "and one part sent " : "", order_.first_label())});
  }

  void tell_edits() {
    const auto& asked = order_.asked;
    // The amount of a split order is that of the parts that were placed.
    if (edits_.last.empty() && asked.kind == venues::order_kind::limit &&
        ((!is_split() && asked.amount != order_.amount) || asked.price != order_.price))
      lines_.push_back({std::max(order_.placed_ms, order_.attempts.front().report.created_ms), order_step::changed,
                        false, "changed since then to " + terms_text(asked.kind, order_.amount, order_.price, {})});
    if (const auto earlier = edits_.count - edits_.last.size(); earlier > 0 && !edits_.last.empty())
      lines_.push_back({edits_.last.front().at_ms, order_step::changed, false,
                        fmt::format("{} earlier {} not shown", earlier, earlier == 1 ? "edit is" : "edits are")});
    for (const auto& edit : edits_.last)
      tell_edit(edit);
  }

  void tell_edit(const orders::order_edit& edit) {
    const auto terms = terms_text(order_.asked.kind, edit.amount, edit.price, edit.trigger_price);
    if (const auto* before = attempt_before(edit)) {
      const auto* how = is_cancelled_by_node(*before) ? ", by cancel and place" : " while it was lost";
      lines_.push_back({std::max(before->planned_ms, before->report.updated_ms), order_step::amended, false,
                        before->ending == orders::ending::refused ? "changed to " + terms + " after that refusal"
                                                                  : "edited to " + terms + how,
                        edit.attempts - 1});
      return;
    }
    // An edit of a lost order has no time: it stands before the last attempt, or behind it if that was lost.
    const auto& last = order_.attempts.back();
    const auto lost_ms = waits_for(order_) == "place_again" ? std::max(last.planned_ms, last.report.updated_ms) + 1
                                                            : last.planned_ms - 1;
    const bool is_dated = edit.at_ms > 0;
    lines_.push_back({std::max(order_.placed_ms, is_dated ? edit.at_ms : lost_ms), order_step::changed, is_dated,
                      "edited to " + terms + (is_dated ? "" : " while it was lost")});
  }

  void tell_attempt(std::size_t number) {
    const auto& attempt = order_.attempts[number];
    const auto& report = attempt.report;
    const auto taken_ms = std::max(attempt.planned_ms, report.created_ms);
    if (attempt.is_second)
      lines_.push_back({report.created_ms, order_step::taken, report.created_ms > 0,
                        fmt::format("a second order {} was found under the label {}", report.order_id, report.label),
                        number});
    if (!attempt.is_second && attempt.planned_ms > 0 && number > 0) {
      const auto terms = terms_text(report.kind, report.amount, report.price, trigger_price_of(report.trigger));
      lines_.push_back({attempt.planned_ms, order_step::sent, true,
                        fmt::format("placed again{}, as {}", is_unedited(attempt) ? ": " + terms : "", report.label),
                        number});
    }
    if (!attempt.is_second && attempt.is_known())
      lines_.push_back(
          {taken_ms, order_step::taken, report.created_ms > 0, "the exchange took it as " + report.order_id, number});
    if (attempt.is_over())
      lines_.push_back({std::max(taken_ms, report.updated_ms), order_step::ended,
                        attempt.ending == orders::ending::told && report.updated_ms > 0, end_text(attempt), number});
  }

  void tell_fill(const orders::fill& fill) {
    std::size_t of_attempt = 0;
    for (std::size_t number = 0; number < order_.attempts.size(); ++number)
      if (order_.attempts[number].report.order_id == fill.order_id)
        of_attempt = number;
    lines_.push_back(
        {fill.at_ms, order_step::filled, true,
         fmt::format("filled {} at {}, fee {}{}{}, trade {}", fill.amount.to_string(), fill.price.to_string(),
                     fill.fee.to_string(), fill.fee_currency.empty() ? "" : " ", fill.fee_currency, fill.trade_id),
         of_attempt});
  }

  const orders::intent& order_;
  const orders::recent_edits& edits_;
  const std::vector<std::string>& cancelled_by_node_;
  std::vector<story_line> lines_;
};

/// What has to be known of the attempt that is in doubt.
std::string doubt_text(const orders::intent& order) {
  const auto doubted = std::ranges::find(order.attempts, orders::standing::in_doubt, &orders::attempt::standing);
  if (doubted == order.attempts.end())
    return "for the exchange to say what it is now";
  if (doubted->is_known())
    return fmt::format("for the exchange to say what order {} is now: it may be open, filled or cancelled",
                       doubted->report.order_id);
  const base::wall_time valid_until{std::chrono::milliseconds{doubted->valid_until_ms}};
  return "for the exchange to say whether it has this order: its request was not answered" +
         (doubted->valid_until_ms > 0 ? "; it cannot arrive any more after " + observe::to_rfc3339(valid_until) : "");
}

} // namespace

std::string_view word_of(order_step step) noexcept {
  constexpr std::array<std::string_view, 6> words{"sent", "taken", "changed", "filled", "ended", "changed"};
  return words[std::to_underlying(step)];
}

std::vector<story_line> story_of(const orders::intent& order, const orders::recent_edits& edits,
                                 const std::vector<std::string>& cancelled_by_node) {
  return story_teller{order, edits, cancelled_by_node}.tell();
}

std::string waiting_text(const orders::intent& order) {
  const auto awaited = waits_for(order).value_or("");
  if (awaited == "evidence")
    return doubt_text(order);
  if (awaited == "answer")
    return "for the exchange to answer its request";
  if (awaited == "place_again")
    return fmt::format("to be placed again: {} are left", order.remainder().to_string());
  if (awaited == "cancel")
    return "for its cancel: nobody wants it any more";
  if (awaited == "edit")
    return "for the exchange to say whether it was changed";
  return awaited == "fills" ? "for the exchange to tell fills that it has counted already" : "";
}

} // namespace cafnode::control
