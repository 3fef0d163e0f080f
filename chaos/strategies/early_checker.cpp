// What strategies are told ahead of the log, and what becomes of orders that the log never had.
#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/strategies/run_evidence.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

using orders::order_status;

std::vector<const logged_step*> steps_of(const traced_order* order) {
  std::vector<const logged_step*> all;
  for (const auto* attempt : order != nullptr ? order->attempts : std::vector<const logged_order*>{})
    for (const auto& each : attempt->steps)
      all.push_back(&each);
  return all;
}

bool sets_price(const logged_step& step, base::numeric price) {
  return (step.what == order_step::placed || step.what == order_step::edited) && step.price == price;
}

std::string told_text(const told_order& told) {
  return fmt::format("{} {} at {} {}", told.view.order_id, to_string(told.view.status),
                     told.view.terms.price.to_string(), told.trade_id);
}

class early_checker {
public:
  explicit early_checker(run_evidence& run) : run_{run} {
    for (const auto& reading : run.history.readings)
      for (const auto& each : reading.events)
        if (reading.key.empty())
          numbered_[each.what->order.order_id].try_emplace(each.what->number_of_all, each.what.get());
  }

  void check() {
    for (const auto& each : run_.history.early) {
      check_truth(each);
      check_confirmed(each);
      check_ahead(each);
    }
    for (const auto& each : run_.history.merged)
      check_progress(each);
    for (const auto& [name, events] : numbered_)
      check_found(name, events);
    for (const auto& each : run_.history.timed)
      check_time(each);
    count_ends_in_sweeps();
  }

private:
  using numbered_events = std::map<std::uint64_t, const orders::order_event*>;

  /// What one session has been shown of an order.
  struct shown_order {
    bool is_over = false;
    std::size_t step = 0; // of the exchange's, that has set its price
    std::set<std::string> trades{};
  };

  [[nodiscard]] const traced_order* traced(const std::string& name) const {
    const auto found = run_.orders.find(name);
    return found != run_.orders.end() ? &found->second : nullptr;
  }

  void check_truth(const told_order& told) {
    const auto& view = told.view;
    const auto* order = traced(view.order_id);
    const auto steps = steps_of(order);
    const auto had = [&](auto fits) {
      return std::ranges::any_of(steps,
                                 [&](const logged_step* each) { return each->at_us <= told.at_us && fits(*each); });
    };
    const auto outlives = [&told](const logged_order* each) { return each->lives() || each->over_us > told.at_us; };
    const bool has_trade =
        told.trade_id.empty() || had([&told](const logged_step& step) { return step.trade_id == told.trade_id; });
    const bool has_terms = view.status != order_status::open || view.is_in_doubt || view.is_cancelling ||
                           had([&view](const logged_step& step) { return sets_price(step, view.terms.price); });
    if (!has_trade || !has_terms ||
        (view.is_over() && order != nullptr && std::ranges::any_of(order->attempts, outlives)))
      run_.blame("early_untrue", order, told.at_us, "its strategy was told: " + told_text(told));
  }

  void check_confirmed(const told_order& told) {
    const auto* order = traced(told.view.order_id);
    const auto& events = numbered_[told.view.order_id];
    const auto has_trade = [&told](const auto& each) {
      return each.second->fill && each.second->fill->what.trade_id == told.trade_id;
    };
    if (told.at_us <= run_.history.rest_us &&
        (told.trade_id.empty() ? told.view.status == order_status::open && events.empty()
                               : std::ranges::none_of(events, has_trade)))
      run_.blame("early_unconfirmed", order, told.at_us, "the numbered stream lacks " + told_text(told),
                 excuse_if(order != nullptr && order->may_be_unlisted, excuse::unlogged_order_unlisted));
  }

  /// A client that has begun with a snapshot in between cannot tell that it has the fill already.
  void check_ahead(const told_order& told) {
    const auto is_earlier_copy = [&told](const auto& each) {
      return each.at_us < told.at_us && each.what->fill && each.what->fill->what.trade_id == told.trade_id &&
             each.what->order.order_id == told.view.order_id;
    };
    if (!told.trade_id.empty() && std::ranges::any_of(run_.history.readings.at(told.session).events, is_earlier_copy))
      run_.blame("early_fill_late", traced(told.view.order_id), told.at_us,
                 "it follows its numbered event: " + told_text(told));
  }

  void check_progress(const told_order& told) {
    const auto* order = traced(told.view.order_id);
    auto& shown = shown_[{told.session, told.view.order_id}];
    const auto blame = [&](std::string_view why) {
      run_.blame("client_stepped_back", order, told.at_us, fmt::format("{}: {}", why, told_text(told)));
    };
    if (!told.trade_id.empty() && !shown.trades.insert(told.trade_id).second)
      blame("it shows a fill again");
    if (std::exchange(shown.is_over, told.view.is_over()) && !told.view.is_over())
      blame("it revives an order");
    const auto steps = steps_of(order);
    const auto has_price = [&told](const logged_step* each) { return sets_price(*each, told.view.terms.price); };
    const auto next = std::find_if(steps.begin() + static_cast<std::ptrdiff_t>(shown.step), steps.end(), has_price);
    if (next != steps.end())
      shown.step = static_cast<std::size_t>(next - steps.begin());
    else if (!told.view.is_over() && std::ranges::any_of(steps, has_price))
      blame("it returns to older terms");
  }

  void check_found(const std::string& name, const numbered_events& events) {
    const auto* order = traced(name);
    if (events.empty() || !events.begin()->second->order.id.starts_with("unnamed::") || order == nullptr ||
        !is_direct_label(order->attempts.front()->label))
      return;
    const auto& first = events.begin()->second->order;
    auto& teeth = run_.found.teeth;
    ++teeth[first.is_over() ? "found_ended" : "found_open"];
    teeth["found_filled"] += order->filled().is_zero() ? 0 : 1;
    if (order->lives() || first.key.empty())
      run_.blame("found_order_lives", order, run_.history.rest_us,
                 order->lives() ? "the log lacked it, and it rests" : "it counts for no key");
  }

  /// Whether a request met an order that had all its edits, before the exchange had the order's replacement.
  [[nodiscard]] bool waits_for_replacement(const timed_answer& one, const traced_order& order) const {
    const auto most = run_.history.edits_max;
    for (std::size_t at = 0; most != 0 && one.arrived_us != 0 && at < order.attempts.size(); ++at) {
      const auto& spent = *order.attempts[at];
      const auto edits = std::ranges::count_if(spent.steps, [&one](const logged_step& each) {
        return each.what == order_step::edited && each.at_us < one.arrived_us;
      });
      if (edits == most && (at + 1 == order.attempts.size() || one.arrived_us <= order.attempts[at + 1]->placed_us))
        return true;
    }
    return false;
  }

  /// A fill is told twice, and the first time counts.
  void check_time(const timed_answer& one) {
    const auto& history = run_.history;
    const auto order = std::ranges::find_if(run_.orders, [&one](const auto& each) {
      return each.second.owner != nullptr && each.second.owner->id == one.id;
    });
    if (order == run_.orders.end() || (one.arrived_us == 0 && !timed_trades_.emplace(one.id, one.what).second))
      return;
    auto from_us = one.arrived_us;
    for (const auto* each : steps_of(&order->second))
      from_us = each->trade_id == one.what ? each->at_us : from_us;
    if (from_us < history.timed_from_us)
      return;
    ++run_.found.teeth["timed_at_home"];
    if (one.sent_us - from_us > history.answers_within_us)
      run_.blame(
          "waited_for_log", &order->second, one.sent_us,
          fmt::format("{} took {} us, and {} are allowed", one.what, one.sent_us - from_us, history.answers_within_us),
          excuse_if(waits_for_replacement(one, order->second), excuse::edit_replaces_order));
  }

  void count_ends_in_sweeps() {
    for (const auto& [from_us, to_us] : run_.history.sweeps) {
      const auto is_within = [from = from_us, to = to_us](std::int64_t at_us) { return at_us >= from && at_us < to; };
      for (const auto& each : run_.history.changes)
        run_.found.teeth["halt_in_sweep"] += each.what.kind == change_kind::halt && is_within(each.done_us) ? 1 : 0;
      for (const auto& [number, lease] : run_.history.leases)
        run_.found.teeth["lease_ended_in_sweep"] += is_within(lease.ended_us) ? 1 : 0;
    }
  }

  run_evidence& run_;
  std::map<std::string, numbered_events> numbered_;                  // by order_id
  std::map<std::pair<std::size_t, std::string>, shown_order> shown_; // by session and order_id
  std::set<std::pair<std::string, std::string>> timed_trades_;       // with their orders' IDs
};

} // namespace

void check_early_news(run_evidence& run) {
  early_checker{run}.check();
}

} // namespace cafnode::chaos
