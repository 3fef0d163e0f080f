#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/judge/venue_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <vector>

namespace cafnode::chaos {

namespace {

using orders_of_intent = std::vector<const logged_order*>; // by when they were placed

/// The orders of each intent that had any.
std::map<std::string_view, orders_of_intent> intents_of(const case_file& all) {
  std::map<std::string_view, orders_of_intent> found;
  for (const auto& [label, file] : all.orders())
    if (is_node_label(label))
      for (const auto* order : file.logged)
        found[intent_of_label(label)].push_back(order);
  for (auto& [intent, orders] : found)
    std::ranges::sort(orders, {}, &logged_order::placed_us);
  return found;
}

/// Whether that says that an order is cancelled, or will be as soon as it is found.
bool promises_end(const told_answer& answer) {
  return answer.act == user_act::cancel && answer.outcome != "refused" && !answer.outcome.empty();
}

/// Whether its user asked for its end, whatever came of that.
bool was_cancelled(const case_file& all, std::string_view intent) {
  return std::ranges::any_of(all.told().answers, [intent](const told_answer& answer) {
    return answer.act == user_act::cancel && answer.outcome != "refused" && intent_of_label(answer.label) == intent;
  });
}

/// When the node placed it once more, for orders may take their time to the exchange; 0: it is the first.
std::int64_t again_us(const case_file& all, const logged_order& order) {
  for (const auto* event : all.find(order.label)->events)
    if (event->what.kind == "order_again")
      return event->at_us;
  return 0;
}

/// Whether the node had to know that its timer took this order: the latest one ran out just then, nothing kept
/// its record from the log, and no disk has lost anything. Whether its request was answered does not matter.
bool was_due(const case_file& all, const logged_order& order) {
  const logged_timer* latest = nullptr;
  for (const auto& each : all.exchange().timers)
    if (each.account == order.account && each.instrument == order.instrument && each.at_us < order.over_us)
      latest = &each;
  const auto hides = [](const trouble& one) {
    return one.type.starts_with("disk_") || one.type == "put_back_state" || one.type.find("clock") != std::string::npos;
  };
  const auto late_us = latest != nullptr ? order.over_us - latest->at_us - latest->lasts_us : -1;
  const auto keeps_record = [latest](const trouble& one) {
    return may_hinder_log(one) && lasts_between(one, latest->at_us - 5 * log_second, latest->at_us + log_second);
  };
  return late_us >= 0 && late_us < log_second / 2 &&
         (all.quiet().quiet_for(latest->at_us + log_second) > 2 * log_second ||
          std::ranges::none_of(all.told().troubles, keeps_record)) &&
         std::ranges::none_of(all.told().troubles, hides) && std::ranges::none_of(all.exchange().troubles, hides);
}

/// Whether the exchange took its replacement, and showed that as cancelled.
bool has_expired(const case_file& all, const logged_order& order) {
  const auto next = all.exchange().expired.upper_bound(order.label);
  return all.limits().cancels_expired() && next != all.exchange().expired.end() &&
         intent_of_label(next->first) == intent_of_label(order.label);
}

/// Whether an alarm about an order of this intent, or the news that it was dropped, has such a cause.
template<class Test>
bool has_alarm(const case_file& all, std::string_view intent, Test fits) {
  return std::ranges::any_of(all.orders(), [&](const auto& file) {
    return intent_of_label(file.first) == intent &&
           std::ranges::any_of(file.second.events, [&](const told_event* event) {
             return (event->what.kind == "order_alarm" || event->what.kind == "order_dropped") &&
                    fits(std::string_view{event->what.cause});
           });
  });
}

/// Whether an alarm says that the order must not be placed again: its time is over, or it is from an old state.
bool forbids_restore(std::string_view cause) {
  return std::ranges::any_of(
      std::array{"its day is over", "lost too long ago", "a backup or a copy", "put back from a copy"},
      [cause](std::string_view each) { return cause.find(each) != std::string_view::npos; });
}

/// Whether the exchange dropped its closed orders after this one had ended.
bool was_forgotten(const case_file& all, const logged_order& order) {
  return std::ranges::any_of(all.exchange().troubles, [&order](const trouble& one) {
    return one.type == "exchange_forget_orders" && one.from_us >= order.over_us;
  });
}

/// Whether its connection cancelled it during an edit that was one too many for the exchange.
bool was_cancelled_for_edit(const case_file& all, const logged_order& order) {
  const auto most = all.limits().edits_max;
  return most != 0 && order.reason == "user_request" && order.steps.back().by == order.connection &&
         std::ranges::count(order.steps, order_step::edited, &logged_step::what) == most &&
         std::ranges::any_of(all.told().answers, [&order](const told_answer& each) {
           return each.act == user_act::edit && intent_of_label(each.label) == intent_of_label(order.label) &&
                  each.asked_us < order.over_us && order.over_us <= each.at_us;
         });
}

std::optional<excuse> excuse_of_loss(const case_file& all, std::string_view intent, const logged_order& last) {
  const auto blames_person = [](std::string_view cause) {
    return cause.find("cancelled unasked") != std::string_view::npos ||
           cause.find("through another session") != std::string_view::npos;
  };
  if (has_expired(all, last))
    return excuse::dropped_after_acceptance;
  if (has_alarm(all, intent, blames_person))
    return excuse_if(!was_due(all, last), excuse::countdown_looks_like_person);
  // A cancel during a post-only edit looks like that edit's doing, and the edit's answer tells of the end.
  if (!all.limits().timer_path.empty() && !all.limits().tells_timer_cancels &&
      std::ranges::any_of(all.told().answers, [&last](const told_answer& each) {
        return each.label == last.label && each.act == user_act::edit && each.outcome == "refused" &&
               each.text.find("edit_rejected") != std::string::npos;
      }))
    return excuse_if(!was_due(all, last), excuse::countdown_looks_like_person);
  if (has_alarm(all, intent, is_refused_remainder))
    return excuse_if(may_be_refused_again(all.exchange(), last), excuse::remainder_refused);
  const auto misses_it = [](std::string_view cause) {
    return cause.find("no longer knows it") != std::string_view::npos;
  };
  return excuse_if(has_alarm(all, intent, misses_it) && was_forgotten(all, last), excuse::end_forgotten);
}

} // namespace

/// An order that a loss had taken is placed again, and only when it is gone.
void find_two_at_once(const case_file& all, findings& out) {
  for (const auto& [intent, orders] : intents_of(all))
    for (std::size_t i = 1; i < orders.size(); ++i)
      if (orders[i - 1]->lived_at(orders[i]->placed_us)) {
        out.push_back(
            {orders[i]->label, orders[i]->placed_us,
             fmt::format("order {} of the same intent, {}, was alive", orders[i - 1]->order_id, orders[i - 1]->label)});
        break;
      }
}

/// All orders of an intent together trade no more than was ever wanted, nor could they. Only users say what is wanted:
/// by the first order, and by edits.
void find_overfilled(const case_file& all, findings& out) {
  for (const auto& [intent, orders] : intents_of(all)) {
    base::numeric filled; // by the orders before
    base::numeric wanted;
    base::numeric most; // that could be filled at any time
    for (const auto* order : orders) {
      for (const auto& step : order->steps) {
        if (step.what == order_step::filled || (order->end == "rejected" && order != orders.front()))
          continue;
        most = std::max(most, filled + step.amount);
        if (step.what == order_step::edited || order == orders.front())
          wanted = std::max(wanted, filled + step.amount);
      }
      filled = filled + order->filled;
    }
    most = std::max(most, filled);
    for (const auto& answer : all.told().answers) // an edit of a lost order is in no step
      if (most > wanted && answer.act == user_act::edit && answer.outcome != "refused" &&
          intent_of_label(answer.label) == intent)
        wanted = std::max(wanted, answer.amount);
    if (most > wanted)
      out.push_back({orders.back()->label, orders.back()->changed_us,
                     fmt::format("{} could be traded, and {} were wanted", most.to_string(), wanted.to_string())});
  }
}

/// Once its user heard that it is cancelled, or will be, no further order of an intent is placed.
void find_unwanted(const case_file& all, findings& out) {
  const auto orders = intents_of(all);
  for (const auto& answer : all.told().answers) {
    const auto found = promises_end(answer) ? orders.find(intent_of_label(answer.label)) : orders.end();
    if (found == orders.end())
      continue;
    const auto later = std::ranges::find_if(
        found->second, [&](const logged_order* order) { return again_us(all, *order) > answer.at_us; });
    if (later != found->second.end())
      out.push_back({(*later)->label, (*later)->placed_us, "its user had cancelled it before"});
  }
}

/// An order that was in doubt when its user cancelled it is cancelled as soon as it is found.
void find_forgotten_cancels(const case_file& all, findings& out) {
  const auto bound = all.limits().shown_us(all.doubts_most());
  const auto orders = intents_of(all);
  for (const auto& answer : all.told().answers) {
    const auto found = promises_end(answer) ? orders.find(intent_of_label(answer.label)) : orders.end();
    if (found == orders.end())
      continue;
    const auto rest_us = all.told().rest_us;
    const auto settled = std::min(all.settled_for(all.placer_of(answer.label), rest_us), rest_us - answer.at_us);
    const auto alive = std::ranges::find_if(found->second, [](const logged_order* order) { return order->lives(); });
    if (alive != found->second.end() && settled > bound)
      out.push_back({(*alive)->label, answer.at_us, fmt::format("the cancel was said to be {}", answer.outcome)});
  }
}

/// What the exchange cancelled with a connection is there again once the connection is, unless its user cancelled it.
void find_unrestored(const case_file& all, findings& out) {
  const auto bound = all.limits().restored_us(all.doubts_most());
  for (const auto& [intent, orders] : intents_of(all)) {
    if (const auto& pool = all.told().pool; pool && !pool->restorable.contains(intent))
      continue;
    const auto& last = *orders.back();
    const auto settled =
        std::min(all.settled_for(all.placer_of(last.label), all.told().rest_us), all.told().rest_us - last.over_us);
    const bool is_lost = last.reason == "cancel_on_disconnect";
    if (last.lives() || (!is_lost && !was_cancelled_for_edit(all, last)) || settled <= bound ||
        was_cancelled(all, intent) || has_alarm(all, intent, forbids_restore))
      continue;
    out.push_back({last.label, all.told().rest_us,
                   fmt::format("it was cancelled {} {:.3f} s ago, and is not placed again",
                               is_lost ? "with its connection" : "for an edit",
                               static_cast<double>(all.told().rest_us - last.over_us) / 1e6),
                   excuse_of_loss(all, intent, last)});
  }
}

} // namespace cafnode::chaos
