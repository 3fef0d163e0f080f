#include "chaos/excuses/excuses.hpp"
#include "chaos/strategies/run_evidence.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

using base::numeric;
using orders::order_status;

std::string view_text(const orders::order_view& view) {
  return fmt::format("{} {}@{} '{}' on {}: {} {} of {} at {} for {}, flags {:d}{:d}{:d}, {} to {} ms, {} {}",
                     view.order_id, view.id, view.key, view.label, view.connection, to_string(view.status),
                     view.filled.to_string(), view.terms.amount.to_string(), view.terms.price.to_string(),
                     view.average_price.to_string(), view.is_in_doubt, view.is_cancelling, view.is_edited,
                     view.created_ms, view.updated_ms, view.reason, view.text);
}

std::string event_text(const orders::order_event& event) {
  const auto& fill = event.fill;
  return fmt::format("{}/{} {}{}", event.number, event.number_of_all, view_text(event.order),
                     fill ? fmt::format("; trade {} number {} of {} at mark {}, position {}", fill->what.trade_id,
                                        fill->trade_seq, fill->what.amount.to_string(),
                                        fill->market.mark_price.to_string(), fill->position.to_string())
                          : "");
}

/// An order as a reader of the whole stream knows it.
struct streamed_order {
  orders::order_view view;
  std::int64_t over_us = never_us; // when it was first shown as over
  std::multiset<std::string> trades{};
};

class stream_checker {
public:
  explicit stream_checker(run_evidence& run) : run_{run} {}

  void check() {
    for (const auto& each : run_.history.readings)
      merge(each);
    for (const auto& [number, each] : events_)
      follow(each);
    for (const auto& each : run_.history.readings)
      check_end(each);
    for (const auto& [name, order] : run_.orders)
      if (order.owner != nullptr)
        compare(order);
    for (const auto& [name, order] : shown_)
      if (!run_.orders.contains(name))
        check_unplaced(order.view);
    for (const auto& [node, snapshot] : run_.history.snapshots)
      check_snapshot(node, snapshot);
  }

private:
  [[nodiscard]] const traced_order* traced(const std::string& name) const {
    const auto found = run_.orders.find(name);
    return found != run_.orders.end() ? &found->second : nullptr;
  }

  void merge(const stream_reading& reading) {
    auto expected = reading.after;
    for (const auto& each : reading.events) {
      const auto number = reading.key.empty() ? each.what->number_of_all : each.what->number;
      if (number != ++expected || (!reading.key.empty() && each.what->order.key != reading.key))
        run_.blame(
            "stream_gap", nullptr, each.at_us,
            fmt::format("{} expects {}, and {} gives {}", reading.reader, expected, each.node, event_text(*each.what)));
      auto& first = events_.try_emplace(each.what->number_of_all, each).first->second;
      if (first.what != each.what && event_text(*first.what) != event_text(*each.what))
        run_.blame("stream_differs", nullptr, each.at_us,
                   fmt::format("{} has {}, and {} has {}", first.node, event_text(*first.what), each.node,
                               event_text(*each.what)));
      first.at_us = std::min(first.at_us, each.at_us);
    }
    if (!reading.trouble.empty())
      run_.blame("stream_gap", nullptr, run_.history.rest_us, reading.reader + ": " + reading.trouble);
  }

  [[nodiscard]] const strategy_order* owner_of_found(const std::string& name) const {
    if (const auto* order = traced(name))
      return order->owner;
    const auto dropped = run_.dropped.find(name);
    return dropped != run_.dropped.end() ? dropped->second : nullptr;
  }

  void follow(const read_event& one) {
    const auto& event = *one.what;
    const auto& view = event.order;
    const auto blame = [&](const std::string& rule, const std::string& why) {
      run_.blame(rule, traced(view.order_id), one.at_us, why + ": " + event_text(event));
    };
    if (event.number != (view.key.empty() ? 0 : ++last_[view.key]) || event.number_of_all != ++last_[{}])
      blame("stream_gap", "the numbers of its key or of all do not follow on");
    if (view.key.empty()) // check_copies has the rules of these
      return;
    const auto asked = std::ranges::find(run_.history.orders, view.id, &strategy_order::id);
    const auto* found = view.id.starts_with("unnamed::") ? owner_of_found(view.order_id) : nullptr;
    if (found != nullptr ? found->key != view.key
                         : asked == run_.history.orders.end() || asked->key != view.key ||
                               names_.try_emplace(view.id, view.order_id).first->second != view.order_id)
      blame("stream_unasked", "no strategy has asked for this, or not twice");
    auto& known = shown_[view.order_id];
    if (known.over_us != never_us && !view.is_over())
      blame("stream_not_final", "it was shown as over before");
    if (view.is_over() && known.over_us == never_us) {
      known.over_us = one.at_us;
      count_end(view);
    }
    known.view = view;
    if (!event.fill)
      return;
    ++run_.found.teeth["strategy_fills"];
    known.trades.insert(event.fill->what.trade_id);
    auto& position = positions_[view.key];
    position = position + (view.terms.side == venues::side::buy ? event.fill->what.amount : -event.fill->what.amount);
    if (!is_possible_correction(run_, "key:" + view.key, 0, one.at_us, event.fill->position - position))
      blame("stream_position", "its fills add up to " + position.to_string());
  }

  void count_end(const orders::order_view& view) {
    auto& teeth = run_.found.teeth;
    if (view.status == order_status::rejected)
      teeth["position_refused_by_log"] += view.reason == "limit_position" ? 1 : 0;
    else if (view.reason.starts_with("limit_"))
      ++teeth["restore_refused"];
    else if (view.reason == "halted")
      ++teeth["cancelled_by_halt"];
    else if (view.reason == "not_permitted")
      ++teeth["cancelled_by_revoke"];
    else if (view.reason == "lease_ended")
      ++teeth["cancelled_by_lease"];
  }

  void check_end(const stream_reading& reading) {
    if (const auto last = reading.after + reading.events.size(); reading.is_current && last != last_[reading.key])
      run_.blame("stream_gap", nullptr, run_.history.rest_us,
                 fmt::format("{} has read up to {} of {}", reading.reader, last, last_[reading.key]));
  }

  void compare(const traced_order& order) {
    const auto& known = shown_[order.name];
    const auto& view = known.view;
    const auto* last = order.attempts.back();
    if (view.order_id.empty() && order.may_be_unlisted)
      return run_.blame("stream_wrong", &order, run_.history.rest_us, "no event tells of it",
                        excuse::unlogged_order_unlisted);
    if (last->placed_us > known.over_us)
      run_.blame("stream_not_final", &order, last->placed_us, "it was placed after it was shown as over");
    std::multiset<std::string> trades;
    for (const auto* attempt : order.attempts)
      for (const auto& step : attempt->steps)
        if (step.what == order_step::filled)
          trades.insert(step.trade_id);
    const auto status = order.lives()           ? order_status::open
                        : last->end == "filled" ? order_status::filled
                                                : order_status::cancelled;
    const bool has_terms = !order.lives() || (view.terms.price == last->price &&
                                              view.terms.amount - view.filled == last->amount - last->filled);
    if ((view.id != order.owner->id && !view.id.starts_with("unnamed::")) || view.status != status ||
        view.filled != order.filled() || !has_terms || trades != known.trades || view.is_in_doubt || view.is_cancelling)
      run_.blame("stream_wrong", &order, run_.history.rest_us, "at rest it is shown as " + view_text(view));
  }

  void check_unplaced(const orders::order_view& view) {
    if (view.status <= order_status::filled || !view.filled.is_zero())
      run_.blame("stream_wrong", nullptr, run_.history.rest_us, "the exchange never had " + view_text(view));
  }

  void check_positions(const std::string& node, const orders::stream_snapshot& snapshot) {
    std::map<std::string, numeric> corrections; // by key
    for (const auto& each : run_.history.orders)
      corrections[each.key] = -positions_[each.key];
    for (const auto& each : snapshot.positions)
      if (!each.key.empty())
        corrections[each.key] += each.size;
    const auto rest_us = run_.history.rest_us;
    for (const auto& [key, correction] : corrections)
      if (const auto right = possible_corrections(run_, "key:" + key, rest_us, rest_us);
          !is_possible_correction(run_, "key:" + key, rest_us, rest_us, correction))
        run_.blame(right == std::set{numeric{}} ? "stream_snapshot" : "position_set_wrong", nullptr, rest_us,
                   fmt::format("{} counts {} beside the fills of {}, not {}", node, correction.to_string(), key,
                               right.begin()->to_string()));
  }

  void check_snapshot(const std::string& node, const orders::stream_snapshot& snapshot) {
    std::set<std::string> given, followed;
    for (const auto& each : snapshot.orders)
      if (!each.key.empty())
        given.insert(view_text(each));
    check_positions(node, snapshot);
    for (const auto& [name, order] : shown_)
      if (!order.view.is_over())
        followed.insert(view_text(order.view));
    std::vector<std::string> odd;
    std::ranges::set_symmetric_difference(given, followed, std::back_inserter(odd));
    if (!odd.empty() || snapshot.number != last_[{}])
      run_.blame("stream_snapshot", nullptr, run_.history.rest_us,
                 fmt::format("that of {} at {} is not what {} events give: {}", node, snapshot.number, last_[{}],
                             fmt::join(odd, " | ")));
  }

  run_evidence& run_;
  std::map<std::uint64_t, read_event> events_;  // by their numbers among all, as first read
  std::map<std::string, std::uint64_t> last_;   // by key
  std::map<std::string, streamed_order> shown_; // by order_id
  std::map<std::string, std::string> names_;    // the order_id of each of the strategies' IDs
  std::map<std::string, numeric> positions_;    // by key
};

} // namespace

void check_streams(run_evidence& run) {
  stream_checker{run}.check();
}

} // namespace cafnode::chaos
