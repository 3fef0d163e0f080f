#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/judge/venue_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace cafnode::chaos {

namespace {

// What a node that is well needs for an answer, its way there and back included.
constexpr std::int64_t heartbeat_answer_us = 2'000'000;

/// Whether the exchange answered so because it was told to.
bool was_ordered(const case_file& all, std::int64_t at_us) {
  const auto after_us = all.limits().warns_of_bans ? log_second / 10 : 0; // what was under way meets the warning, too
  return std::ranges::any_of(all.exchange().troubles, [&](const trouble& one) {
    const auto loses_warning = [&](const trouble& kill) { // before it is on disk: the first requests meet it again
      return all.limits().warns_of_bans && kill.type == "kill_node" && kill.from_us >= one.from_us &&
             kill.from_us <= one.to_us + after_us && at_us <= kill.to_us + after_us;
    };
    return one.type == "exchange_rate_limit" && one.from_us <= at_us &&
           (one.to_us < 0 || at_us <= one.to_us + after_us || std::ranges::any_of(all.told().troubles, loses_warning));
  });
}

/// A node that has just started does not know the dials of its last run.
std::size_t dials_forgotten(const case_file& all) {
  const auto starts = std::ranges::count_if(
      all.told().troubles, [](const trouble& one) { return one.type == "kill_node" || one.type == "stop_node"; });
  return std::min(all.exchange().overruns_of("upgrade"), 3 * static_cast<std::size_t>(starts));
}

/// Whether some open connection belonged to nobody any more then: its node had given it up, and the exchange had not
/// heard of that. Such a one answers nothing.
bool has_orphans(const case_file& all, std::int64_t at_us) {
  const auto open = std::ranges::count_if(all.exchange().sessions, [at_us](const auto& entry) {
    const auto& session = entry.second;
    return session.opened_us < at_us && (session.closed_us < 0 || session.closed_us >= at_us);
  });
  const auto live = std::ranges::count_if(
      all.phases(), [&](const auto& entry) { return all.settled_for(entry.first, at_us) > heartbeat_answer_us; });
  return !all.phases().empty() && open > live;
}

/// Whether the exchange took no answers when this one came; nobody answers twice.
bool ignored_answers(const case_file& all, std::int64_t asked_us) {
  return std::ranges::any_of(all.exchange().troubles, [asked_us](const trouble& one) {
    return one.type == "exchange_ignore_test" && one.from_us < asked_us + heartbeat_answer_us &&
           (one.to_us < 0 || one.to_us >= asked_us);
  });
}

bool was_touched(const logged_order& order, const logged_step& step) {
  return (step.what == order_step::cancelled || step.what == order_step::edited) && step.by.value_or(0) != 0 &&
         *step.by != order.connection;
}

} // namespace

/// Where the exchange counts by windows of its own clock and says what is left, a few requests may pass its limit.
void find_overruns(const case_file& all, findings& out) {
  auto overruns = all.exchange().too_many_us;
  std::erase_if(overruns, [&all](std::int64_t at_us) { return was_ordered(all, at_us); });
  const auto allowed = overruns_allowed(all.exchange(), all.limits()) + dials_forgotten(all);
  for (auto place = allowed; place < overruns.size(); ++place)
    out.push_back({{}, overruns[place], "the exchange answered: too many requests"});
}

void find_missed_heartbeats(const case_file& all, findings& out) {
  for (const auto& [connection, session] : all.exchange().sessions) {
    if (session.pinged_us >= 0 && session.missed_us >= 0 &&
        all.quiet().quiet_for(session.missed_us) > session.missed_us - session.pinged_us)
      out.push_back(
          {{}, session.missed_us, fmt::format("connection {} ceased to ping, and nothing was wrong", connection)});
    if (session.missed_us < 0 || session.asked_us.empty())
      continue;
    const auto asked = session.asked_us.back();
    const auto quiet = all.quiet().longest_quiet(asked, session.missed_us);
    if (quiet > heartbeat_answer_us && !has_orphans(all, session.missed_us) && !ignored_answers(all, asked))
      out.push_back({{},
                     session.missed_us,
                     fmt::format("connection {} of {} was asked at {} us; nothing was wrong for {} us, and it did not "
                                 "answer",
                                 connection, session.account, asked, quiet)});
  }
}

/// Longer than a refused key rests, and than anything else that keeps a connection away when all is well.
void find_away(const case_file& all, findings& out) {
  constexpr std::int64_t back_us = 35 * log_second;
  const auto rest_us = all.told().rest_us;
  for (const auto& [connection, phases] : all.phases()) {
    const auto& [since_us, is_live] = phases.back();
    const auto last_live =
        std::ranges::find(phases.rbegin(), phases.rend(), true, &std::pair<std::int64_t, bool>::second);
    const auto lost_us = last_live == phases.rbegin() ? since_us : std::prev(last_live)->first;
    if (!is_live && std::min(all.quiet().quiet_for(rest_us), rest_us - lost_us) > back_us)
      out.push_back({{}, lost_us, fmt::format("{} was lost and never live again", connection)});
  }
}

/// A connection that another configuration starts anew is tried: it may have been mended by that. So may one whose
/// change is undone.
bool was_configured(const case_file& all, std::int64_t from_us, std::int64_t to_us) {
  const auto is_between = [&](std::int64_t at_us) { return at_us >= from_us && at_us <= to_us; };
  return std::ranges::any_of(
             all.told().troubles,
             [&](const trouble& one) { return one.type == "push_config" && is_between(one.from_us); }) ||
         std::ranges::any_of(all.told().events, [&](const told_event& one) {
           return one.what.kind == "config_undone" && is_between(one.at_us);
         });
}

/// Some exchanges lock a key after a few wrong logins: whoever was refused rests, until another shows that it is let
/// in.
void find_tried_keys(const case_file& all, findings& out) {
  constexpr std::int64_t rests_us = 29 * log_second;
  std::map<std::string_view, std::int64_t> refused; // by connection: when
  for (const auto& event : all.told().events) {
    const auto connection = connection_of(event.what);
    const auto to = event.what.kind == "phase_changed" ? field_of(event.what, "to") : std::string_view{};
    if (event.what.kind == "refused")
      refused[connection] = event.at_us;
    else if (to == "subscribing")
      refused.clear();
    else if (const auto since = refused.find(connection); to == "dialing" && since != refused.end()) {
      const auto rested = event.at_us - since->second;
      if (rested < rests_us && !all.has_restarted(since->second, event.at_us) &&
          !was_configured(all, since->second, event.at_us))
        out.push_back({{},
                       event.at_us,
                       fmt::format("{} dialed {:.3f} s after it had been refused", connection,
                                   static_cast<double>(rested) / 1e6)});
      refused.erase(since);
    }
  }
}

void find_touched_others(const case_file& all, findings& out) {
  for (const auto& [id, order] : all.exchange().orders) {
    if (is_node_label(order.label))
      continue;
    for (const auto& step : order.steps)
      if (was_touched(order, step))
        out.push_back({order.label, step.at_us,
                       fmt::format("order {} of somebody else was {} by connection {}", id,
                                   step.what == order_step::edited ? "edited" : "cancelled", *step.by)});
  }
  for (const auto& look : all.told().looks)
    for (const auto& shown : look.orders)
      if (!is_node_label(shown.label) || all.placer_of(shown.label) != shown.connection)
        return out.push_back(
            {shown.label, look.at_us,
             fmt::format("{} shows order {} of somebody else as its own", shown.connection, shown.order_id)});
}

/// A line is claimed by what the judge makes of its kind, and one of an order by an order that began with its placing.
void find_unclaimed_lines(const case_file& all, findings& out) {
  for (const auto& [id, order] : all.exchange().orders)
    if (order.steps.front().what != order_step::placed)
      out.push_back({order.label, order.placed_us, fmt::format("order {} was changed and never placed", id)});
  for (const auto& line : all.exchange().unread)
    out.push_back({{}, all.told().rest_us, line});
}

} // namespace cafnode::chaos
