#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/judge/venue_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <vector>

namespace cafnode::chaos {

namespace {

/// What one connection was asked to place, and what it placed, each by time.
struct placements {
  std::vector<const logged_order*> unclaimed; // orders whose label no answer names
  std::vector<std::int64_t> unnamed_us;       // requests whose answer names no order, by when they were asked
};

/// For how long, between two moments, a node could not even take a request in.
std::int64_t stuck_us(const case_file& all, std::int64_t from_us, std::int64_t to_us) {
  std::int64_t sum = 0;
  for (const auto& one : all.told().troubles)
    if (one.type == "freeze_node" || one.type.ends_with("_actor"))
      sum += std::max<std::int64_t>(0, (one.to_us < 0 ? to_us : std::min(one.to_us, to_us)) -
                                           std::max(one.from_us, from_us));
  return sum;
}

/// The longest that the exchange kept an order between its gateway, which checks the deadline, and its engine.
std::int64_t held_us(const case_file& all, std::int64_t from_us, std::int64_t to_us) {
  std::int64_t most = 0;
  for (const auto& each : all.exchange().lags)
    if (each.is_of_order && each.at_us >= from_us && each.at_us <= to_us)
      most = std::max(most, each.lasts_us);
  return most;
}

/// Under the same label, which is a restore with a deadline of its own.
bool was_sent_again(const order_file& file, std::int64_t before_us) {
  return std::ranges::any_of(file.events, [before_us](const told_event* event) {
    return event->what.kind == "order_again" && event->at_us <= before_us;
  });
}

/// The request that placed the order; null: no answer names it. The user of a pool repeats a request under its ID, and
/// each repeat has a deadline of its own. A repeat did not place the order if the order was known before, or if the
/// answer says that nothing was sent.
const told_answer* placing_request(const order_file& file) {
  auto known_us = file.logged.front()->placed_us;
  if (!file.events.empty())
    known_us = std::min(known_us, file.events.front()->at_us);
  if (!file.seen.empty())
    known_us = std::min(known_us, file.seen.front().at_us);
  std::vector<const told_answer*> requests;
  for (const auto* each : file.answers)
    if (each->act == user_act::place && each->outcome != "refused")
      requests.push_back(each);
  std::ranges::stable_sort(requests, {}, &told_answer::asked_us);
  const auto last = std::find_if(requests.rbegin(), requests.rend(), [known_us](const told_answer* each) {
    return each->asked_us <= known_us && !each->text.ends_with("nothing was sent now");
  });
  return last != requests.rend() ? *last : requests.empty() ? nullptr : requests.front();
}

/// When the exchange's clock was last set before that time; -1: never.
std::int64_t last_clock_step_us(const case_file& all, std::int64_t before_us) {
  std::int64_t last_us = -1;
  for (const auto& one : all.exchange().troubles)
    for (const auto at_us : {one.from_us, one.to_us})
      if (one.type == "exchange_clock_offset" && at_us <= before_us)
        last_us = std::max(last_us, at_us);
  return last_us;
}

/// Whether a REST request between the two times may have failed by this fault. An address stays closed after it.
bool may_stop_rest(const trouble& one, std::int64_t from_us, std::int64_t to_us) {
  const bool closes_address = one.type == "exchange_ban" || one.type == "exchange_rate_limit";
  const bool fails = one.type.ends_with("_dials") || one.type == "lose_names" || one.type == "exchange_http_error" ||
                     one.type == "exchange_maintenance";
  return one.from_us <= to_us && (closes_address || (fails && (one.to_us < 0 || one.to_us >= from_us)));
}

/// For how long a request was still valid when it arrived, by the exchange's clock.
std::int64_t left_ms_of(const logged_request& request) {
  return request.deadline_ms - (request.exchange_ms != 0 ? request.exchange_ms : request.arrived_ms);
}

bool has_long_deadline(const case_file& all, const logged_request& request) {
  return is_node_label(request.label) && request.arrived_ms != 0 &&
         left_ms_of(request) > (all.limits().valid_for_us + log_second + all.limits().travel_us) / 1000;
}

/// The node that sent it; empty: that is not known. In a pool any node takes a user's request.
std::string_view sender_of(const case_file& all, const logged_request& request) {
  const auto* file = all.told().pool ? nullptr : all.find(request.label);
  return file == nullptr || file->answers.empty() ? std::string_view{} : std::string_view{file->answers.front()->node};
}

/// Whether the answer to `earlier` tells the time to the node that sends `request`. Binance dates no answer to an
/// order, but refuses an order that is signed by the old clock.
bool tells_time_to_sender(const case_file& all, const logged_request& earlier, const logged_request& request) {
  if (earlier.connection == request.connection)
    return true;
  const auto sender = sender_of(all, request);
  return !sender.empty() && sender == sender_of(all, earlier) &&
         (!all.limits().warns_of_bans || has_long_deadline(all, earlier));
}

/// Whether the exchange's clock was set, and no answer to an earlier order of that node can have shown it yet.
bool follows_unseen_step(const case_file& all, const logged_request& request) {
  constexpr std::int64_t learnt_us = log_second / 2; // on Binance a refusal, and then a request for the time
  const auto step_us = last_clock_step_us(all, request.at_us);
  const auto has_shown_step = [&](const logged_request& earlier) {
    const auto hides = [&](const trouble& one) {
      return may_keep_answer(one, earlier.at_us, request.at_us) ||
             (all.limits().warns_of_bans && may_stop_rest(one, earlier.at_us, request.at_us));
    };
    return earlier.at_us > step_us && earlier.at_us + learnt_us <= request.at_us &&
           tells_time_to_sender(all, earlier, request) && std::ranges::none_of(all.told().troubles, hides) &&
           std::ranges::none_of(all.exchange().troubles, hides);
  };
  return step_us >= 0 && std::ranges::none_of(all.exchange().requests, has_shown_step);
}

/// What a request is signed with allows no more than its user's time, by the exchange's clock.
void find_long_deadlines(const case_file& all, findings& out) {
  for (const auto& each : all.exchange().requests)
    if (has_long_deadline(all, each))
      out.push_back({each.label, each.at_us,
                     fmt::format("it was valid for {} s more when it arrived", left_ms_of(each) / 1000),
                     excuse_if(follows_unseen_step(all, each), excuse::deadline_after_clock_step)});
}

bool says_over(const told_event& event) {
  const auto state = field_of(event.what, "state");
  return state == "filled" || state == "cancelled" || state == "rejected";
}

bool end_was_told(const order_file& file, const logged_order& order) {
  if (std::ranges::any_of(file.events, [](const auto* event) { return says_over(*event); }))
    return true;
  if (std::ranges::any_of(file.seen, [](const sighting& one) { return !one.how->is_live; }))
    return true;
  return std::ranges::any_of(file.answers, [&order](const told_answer* answer) {
    return answer->at_us >= order.over_us &&
           (answer->outcome == "done" || (order.end == "rejected" && answer->outcome == "refused"));
  });
}

} // namespace

void find_placed_twice(const case_file& all, findings& out) {
  for (const auto& [label, file] : all.orders())
    if (file.logged.size() > 1 && is_node_label(label))
      out.push_back({std::string{label}, file.logged[1]->placed_us,
                     fmt::format("orders {} and {}", file.logged[0]->order_id, file.logged[1]->order_id)});
}

/// Each intent is claimed by one request: by the answer that names an order of it, or by one that came to nothing.
void find_unasked(const case_file& all, findings& out) {
  std::map<std::string_view, placements> by_connection;
  std::set<std::string_view> claimed;
  for (const auto& answer : all.told().answers)
    if (answer.act == user_act::place && !answer.label.empty())
      claimed.insert(intent_of_label(answer.label));
  for (const auto& answer : all.told().answers)
    if (answer.act == user_act::place && answer.label.empty() && answer.outcome != "refused")
      by_connection[answer.connection].unnamed_us.push_back(answer.asked_us);
  for (const auto& [label, file] : all.orders())
    if (is_node_label(label) && !file.logged.empty() && claimed.insert(intent_of_label(label)).second)
      by_connection[all.placer_of(label)].unclaimed.push_back(file.logged.front());
  for (auto& [connection, each] : by_connection) {
    std::ranges::sort(each.unnamed_us);
    std::ranges::sort(each.unclaimed, {}, &logged_order::placed_us);
    for (std::size_t i = 0; i < each.unclaimed.size(); ++i)
      if (const auto& order = *each.unclaimed[i]; i >= each.unnamed_us.size() || each.unnamed_us[i] > order.placed_us)
        out.push_back({order.label, order.placed_us, "no request of a user is left that it could have come from"});
  }
}

void find_untold_ends(const case_file& all, findings& out) {
  for (const auto& [label, file] : all.orders()) {
    if (file.logged.empty() || !is_node_label(label))
      continue;
    const auto& order = *file.logged.front();
    if (!order.lives() && order.over_us <= all.told().rest_us && !end_was_told(file, order))
      out.push_back({std::string{label}, order.over_us,
                     fmt::format("it was {} ({}), and nobody was ever told", order.end, order.reason)});
  }
}

/// A node sends with each order until when it may be carried out, and counts from when it was asked.
void find_placed_late(const case_file& all, findings& out) {
  constexpr std::int64_t reading_us = log_second / 10; // until the node has read the request
  find_long_deadlines(all, out);
  for (const auto& [label, file] : all.orders()) {
    const auto* request = file.logged.empty() ? nullptr : placing_request(file);
    if (request == nullptr)
      continue;
    const auto& answer = *request;
    const auto placed = file.logged.front()->placed_us;
    const auto took = placed - answer.asked_us - stuck_us(all, answer.asked_us, placed);
    const auto most = all.limits().valid_for_us + reading_us;
    if (took > most && !was_sent_again(file, placed))
      out.push_back({answer.label, placed,
                     fmt::format("it was placed {:.3f} s after a user asked for it", static_cast<double>(took) / 1e6),
                     excuse_if(took - held_us(all, answer.asked_us, placed) <= most, excuse::held_past_deadline)});
  }
}

/// No user asks for it: an edit says what the order may do as it was before.
void find_dropped_flags(const case_file& all, findings& out) {
  for (const auto& [label, file] : all.orders()) {
    if (file.logged.empty() || !is_node_label(label))
      continue;
    const auto& placed = file.logged.front()->steps.front();
    const auto dropped = std::ranges::find_if(file.logged.front()->steps, [&placed](const logged_step& step) {
      return (placed.post_only && !step.post_only) || (placed.reduce_only && !step.reduce_only);
    });
    if (dropped != file.logged.front()->steps.end())
      out.push_back({std::string{label}, dropped->at_us,
                     placed.reduce_only ? "it may increase a position, and was to reduce one"
                                        : "it may take, and was to be post-only"});
  }
}

} // namespace cafnode::chaos
