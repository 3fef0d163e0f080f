#include "chaos/judge/dangers.hpp"

#include "chaos/judge/labels.hpp"

#include <algorithm>
#include <array>
#include <functional>

namespace cafnode::chaos {

namespace {

// -- what they are counted over ---------------------------------------------------------------------------------------

std::size_t count_orders(const case_file& all,
                         const std::function<bool(const order_file&, const logged_order&)>& fits) {
  std::size_t count = 0;
  for (const auto& [label, file] : all.orders())
    if (!file.logged.empty() && is_node_label(label) && fits(file, *file.logged.front()))
      ++count;
  return count;
}

std::size_t count_answers(const case_file& all, const std::function<bool(const told_answer&)>& fits) {
  return static_cast<std::size_t>(std::ranges::count_if(all.told().answers, fits));
}

std::size_t count_events(const case_file& all, std::string_view kind, std::string_view number = {}) {
  return static_cast<std::size_t>(std::ranges::count_if(all.told().events, [&](const told_event& event) {
    return event.what.kind == kind && (number.empty() || number_of(event.what, number) > 0);
  }));
}

/// Whether a fault struck this order's account or connection, or something that all orders depend on.
bool concerns(const case_file& all, const trouble& one, const logged_order& order) {
  const auto names_it = one.target == order.account || one.target == all.placer_of(order.label);
  const auto is_of_account = [&one](const auto& entry) { return entry.second.account == one.target; };
  return names_it || !(all.phases().contains(one.target) || std::ranges::any_of(all.exchange().orders, is_of_account));
}

/// How many orders lived when something of that type went wrong.
std::size_t count_struck(const case_file& all, std::string_view type) {
  const auto& troubles = type.starts_with("exchange_") ? all.exchange().troubles : all.told().troubles;
  std::size_t count = 0;
  for (const auto& one : troubles)
    if (one.type == type)
      count += count_orders(all, [&](const order_file&, const logged_order& order) {
        return order.lived_at(one.from_us) && concerns(all, one, order);
      });
  return count;
}

/// How many fills came between a question about their order and its answer.
std::size_t count_fills_during(const case_file& all, user_act act) {
  return count_answers(all, [&all, act](const told_answer& answer) {
    const auto* order = answer.act == act ? all.exchange().find(answer.label) : nullptr;
    return order != nullptr && std::ranges::any_of(order->steps, [&answer](const logged_step& step) {
             return step.what == order_step::filled && step.at_us > answer.asked_us && step.at_us < answer.at_us;
           });
  });
}

/// When the session that placed the order ended; -1: it did not.
std::int64_t session_end(const case_file& all, const logged_order& order) {
  const auto session = all.exchange().sessions.find(order.connection);
  return session == all.exchange().sessions.end() ? -1 : session->second.closed_us;
}

bool was_live(const case_file& all, std::string_view connection, std::int64_t at_us) {
  const auto& phases = all.phases_of(connection);
  const auto next = std::ranges::upper_bound(phases, at_us, {}, &std::pair<std::int64_t, bool>::first);
  return next != phases.begin() && std::prev(next)->second;
}

// -- the dangers ------------------------------------------------------------------------------------------------------

std::size_t fills_during_cancel(const case_file& all) {
  return count_fills_during(all, user_act::cancel);
}

std::size_t fills_during_edit(const case_file& all) {
  return count_fills_during(all, user_act::edit);
}

std::size_t fills_while_away(const case_file& all) {
  return count_orders(all, [&all](const order_file& file, const logged_order& order) {
    return std::ranges::any_of(order.steps, [&](const logged_step& step) {
      return step.what == order_step::filled && !was_live(all, all.placer_of(file.label), step.at_us);
    });
  });
}

std::size_t answers_lost(const case_file& all) {
  return count_answers(all, [&all](const told_answer& answer) {
    return answer.act == user_act::place && answer.outcome == "in_doubt" &&
           all.exchange().find(answer.label) != nullptr;
  });
}

std::size_t never_arrived(const case_file& all) {
  return count_answers(all, [&all](const told_answer& answer) {
    return answer.act == user_act::place && answer.outcome == "in_doubt" && !answer.label.empty() &&
           all.exchange().find(answer.label) == nullptr;
  });
}

std::size_t late_disconnect_cancels(const case_file& all) {
  return count_orders(all, [&all](const order_file&, const logged_order& order) {
    const auto end = session_end(all, order);
    return order.reason == "cancel_on_disconnect" && end >= 0 && order.over_us > end + log_second;
  });
}

std::size_t cancels_after_return(const case_file& all) {
  return count_orders(all, [&all](const order_file& file, const logged_order& order) {
    return order.reason == "cancel_on_disconnect" && was_live(all, all.placer_of(file.label), order.over_us);
  });
}

std::size_t outlived_connection(const case_file& all) {
  return count_orders(all, [&all](const order_file&, const logged_order& order) {
    const auto end = session_end(all, order);
    return end >= 0 && order.lived_at(end + 10 * log_second);
  });
}

std::size_t adoptions(const case_file& all) {
  return count_events(all, "reconciled", "adopted");
}

/// Orders that the exchange never had, and that were in doubt until their node knew it.
std::size_t absences(const case_file& all) {
  return static_cast<std::size_t>(std::ranges::count_if(all.orders(), [](const auto& entry) {
    const auto& [label, file] = entry;
    return file.logged.empty() && !file.seen.empty() && file.seen.front().how->in_doubt &&
           !file.seen.back().how->is_live;
  }));
}

std::size_t empty_budgets(const case_file& all) {
  return count_answers(all, [](const told_answer& answer) {
    return answer.outcome == "refused" && answer.text.find("budget is spent") != std::string::npos;
  });
}

std::size_t late_orders(const case_file& all) {
  return all.exchange().refused("timed_out");
}

std::size_t repeated_labels(const case_file& all) {
  return all.exchange().refused("duplicate_label");
}

std::size_t late_post_only_ends(const case_file& all) {
  return count_orders(all,
                      [](const order_file&, const logged_order& order) { return order.reason == "post_only_reject"; });
}

std::size_t long_lags(const case_file& all) {
  return static_cast<std::size_t>(std::ranges::count_if(
      all.exchange().lags, [&all](const logged_lag& each) { return each.lasts_us > all.limits().absence_margin_us; }));
}

bool ends_with_connection(const bounds& limits) {
  return limits.ends_with_connection;
}

bool only_acknowledges(const bounds& limits) {
  return limits.only_acknowledges;
}

bool remembers_labels(const bounds& limits) {
  return limits.remembers_labels;
}

bool has_timers(const bounds& limits) {
  return !limits.timer_path.empty();
}

bool hides_timer_cancels(const bounds& limits) {
  return has_timers(limits) && !limits.tells_timer_cancels;
}

bool has_listen_key(const bounds& limits) {
  return limits.has_listen_key;
}

bool announces_restarts(const bounds& limits) {
  return limits.announces_restarts;
}

std::size_t restored_losses(const case_file& all) {
  return count_orders(all, [&all](const order_file& file, const logged_order& order) {
    const auto next = all.orders().upper_bound(file.label);
    return order.reason == "cancel_on_disconnect" && next != all.orders().end() && !next->second.logged.empty() &&
           intent_of_label(next->first) == intent_of_label(file.label);
  });
}

std::size_t shared_ids(const case_file& all) {
  return static_cast<std::size_t>(std::ranges::count_if(
      all.exchange().orders, [](const auto& each) { return each.first != each.second.order_id; }));
}

bool exchange_pings(const bounds& limits) {
  return !limits.client_pings;
}

std::size_t partial_ends(const case_file& all) {
  return count_orders(all, [](const order_file&, const logged_order& order) {
    return order.end == "cancelled" && !order.filled.is_zero();
  });
}

std::size_t others_orders(const case_file& all) {
  return static_cast<std::size_t>(std::ranges::count_if(
      all.exchange().orders, [](const auto& entry) { return !is_node_label(entry.second.label); }));
}

/// How many changes of the configuration came while an order was in doubt, as the look before had it.
std::size_t changes_in_doubt(const case_file& all) {
  return static_cast<std::size_t>(std::ranges::count_if(all.told().troubles, [&all](const trouble& one) {
    const auto& looks = all.told().looks;
    const auto next = std::ranges::upper_bound(looks, one.from_us, {}, &shown_lists::at_us);
    return one.type == "push_config" && next != looks.begin() &&
           std::ranges::any_of(std::prev(next)->orders, &shown_order::in_doubt);
  }));
}

/// A text that a template can be made for.
template<std::size_t Size>
struct fixed_text {
  // NOLINTNEXTLINE(google-explicit-constructor): it stands where a text does
  constexpr fixed_text(const char (&text)[Size]) { std::ranges::copy(text, letters); }

  char letters[Size] = {};
};

template<fixed_text Type>
std::size_t struck(const case_file& all) {
  return count_struck(all, Type.letters);
}

template<fixed_text Kind>
std::size_t told(const case_file& all) {
  return count_events(all, Kind.letters);
}

template<fixed_text Kind>
std::size_t logged(const case_file& all) {
  return all.exchange().count(Kind.letters);
}

constexpr std::array dangers{
    danger{"fill_during_cancel", "an order is filled while its cancel is under way", 2000, fills_during_cancel},
    danger{"fill_during_edit", "an order is filled while its edit is under way", 500, fills_during_edit},
    danger{"fill_while_away", "an order is filled while its connection is not live", 1000, fills_while_away},
    danger{"answer_lost", "an order was placed, and the answer to its user was lost", 100, answers_lost},
    danger{"never_arrived", "an order was sent and never came to the exchange", 200, never_arrived},
    danger{"cancel_on_disconnect_late", "orders are cancelled long after their connection ended", 2000,
           late_disconnect_cancels, ends_with_connection},
    danger{"cancel_after_return", "orders are cancelled with a connection whose successor is live", 100,
           cancels_after_return, ends_with_connection},
    danger{"outlived_connection", "an order outlives its connection by more than 10 s", 2000, outlived_connection},
    danger{"adopted", "an order is found open after its connection came back", 100, adoptions},
    danger{"absent_proven", "it is proven that an order was never placed", 500, absences},
    danger{"budget_empty", "a request is refused since the account's budget is spent", 1000, empty_budgets},
    danger{"too_late", "the exchange refuses an order that came to it too late", 1000, late_orders},
    danger{"partly_filled_end", "an order is cancelled after a part of it was filled", 500, partial_ends},
    danger{"others_orders", "somebody else has orders on the account", 100, others_orders},
    danger{"cancel_on_disconnect_missing", "orders are not cancelled with their connection", 500,
           struck<"exchange_no_cod">, ends_with_connection},
    danger{"node_crashes", "the node is killed while its orders live", 100, struck<"kill_node">},
    danger{"clock_steps", "the node's wall clock jumps while its orders live", 100, struck<"step_clock">},
    danger{"change_in_doubt", "the configuration is changed while an order is in doubt", 1000, changes_in_doubt},
    danger{"stream_muted", "it is noticed that the stream keeps something to itself", 5000,
           told<"private_stream_silent">},
    danger{"heartbeat_by_client", "the heartbeat manager is away when the exchange asks", 10000,
           told<"heartbeat_by_client">, exchange_pings},
    danger{"replies_twice", "answers come twice while orders live", 200, struck<"exchange_duplicate_replies">},
    danger{"events_lost", "news of orders are lost while they live", 500, struck<"exchange_lose_events">},
    danger{"queries_lag", "queries show the past while orders live", 500, struck<"exchange_query_lag">},
    danger{"node_stands_still", "the node stands still while its orders live", 100, struck<"freeze_node">},
    danger{"order_held", "an order waits between gateway and engine", 300, logged<"order_held">, only_acknowledges},
    danger{"outcome_hidden", "the exchange answers that the outcome is unknown", 300, logged<"outcome_hidden">,
           only_acknowledges},
    danger{"edit_failed_late", "an edit fails after it was acknowledged", 500, logged<"edit_failed_late">,
           only_acknowledges},
    danger{"post_only_ended", "a post-only order is acknowledged, then rejected", 300, late_post_only_ends,
           only_acknowledges},
    danger{"lag_beyond_setting", "the exchange lags by more than `orders.query_lag`", 300, long_lags},
    danger{"label_refused", "an order is sent again, and its label stops it", 1000, repeated_labels, remembers_labels},
    danger{"timer_fired_live", "a cancel timer fires while the connection is live", 100, cancels_after_return,
           has_timers},
    danger{"timer_loss_restored", "an order that a cancel timer took is placed again", 100, restored_losses,
           has_timers},
    danger{"id_shared", "orders of two instruments have one id", 100, shared_ids, hides_timer_cancels},
    danger{"listen_key_expired", "a listen key expires", 200, logged<"listen_key_expired">, has_listen_key},
    danger{"restart_announced", "the exchange says that it will close a socket", 200, logged<"upgrade_announced">,
           announces_restarts},
};

// -- how far things went ----------------------------------------------------------------------------------------------

void measure_lists(const case_file& all, danger_counts& sum) {
  for (const auto& look : all.told().looks) {
    const auto count = [&look](const auto& fits) {
      return static_cast<std::size_t>(std::ranges::count_if(look.orders, fits));
    };
    sum.live_most = std::max(sum.live_most, count([](const shown_order& one) { return one.is_live; }));
    sum.in_doubt_most = std::max(sum.in_doubt_most, count([](const shown_order& one) { return one.in_doubt; }));
  }
  for (const auto& [label, file] : all.orders()) {
    std::int64_t since = -1;
    for (const auto& [at, how, look] : file.seen) {
      since = !how->in_doubt ? -1 : since < 0 ? at : since;
      sum.doubt_longest_us = std::max(sum.doubt_longest_us, since < 0 ? 0 : at - since);
    }
  }
}

void measure_absence(const case_file& all, danger_counts& sum) {
  for (const auto& [connection, phases] : all.phases()) {
    std::int64_t since = -1;
    for (const auto& [at, live] : phases) {
      if (live && since >= 0)
        sum.away_longest_us = std::max(sum.away_longest_us, at - since);
      since = live ? -1 : since < 0 ? at : since;
    }
  }
}

} // namespace

std::span<const danger> all_dangers() noexcept {
  return dangers;
}

void danger_counts::add(const danger_counts& other) {
  times.resize(dangers.size());
  for (std::size_t i = 0; i < other.times.size(); ++i)
    times[i] += other.times[i];
  lives += other.lives;
  for (const auto& [rule, count] : other.checked)
    checked[rule] += count;
  impossible.insert(other.impossible.begin(), other.impossible.end());
  in_doubt_most = std::max(in_doubt_most, other.in_doubt_most);
  live_most = std::max(live_most, other.live_most);
  doubt_longest_us = std::max(doubt_longest_us, other.doubt_longest_us);
  away_longest_us = std::max(away_longest_us, other.away_longest_us);
}

std::vector<std::string_view> danger_counts::missing() const {
  std::vector<std::string_view> names;
  for (std::size_t i = 0; i < dangers.size(); ++i)
    if (lives >= dangers[i].lives && !impossible.contains(std::string{dangers[i].name}) &&
        (times.empty() || times[i] == 0))
      names.push_back(dangers[i].name);
  return names;
}

danger_counts count_dangers(const case_file& all) {
  danger_counts sum;
  sum.lives = 1;
  for (const auto& one : dangers) {
    sum.times.push_back(one.count(all));
    if (one.applies != nullptr && !one.applies(all.limits()))
      sum.impossible.emplace(one.name);
  }
  measure_lists(all, sum);
  measure_absence(all, sum);
  return sum;
}

} // namespace cafnode::chaos
