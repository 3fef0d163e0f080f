#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/judge/venue_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <string_view>
#include <utility>

namespace cafnode::chaos {

namespace {

// What a node that is well needs for an answer, its way there and back included.
constexpr std::int64_t heartbeat_answer_us = 2'000'000;
// Longer than a key rests after one refusal, and than the longest back-off.
constexpr std::int64_t away_max_us = 35 * log_second;
constexpr std::int64_t key_rest_us = 30 * log_second;

/// Whether some open connection belonged to nobody any more then: its node had given it up, and the exchange had not
/// heard of that. Such a one answers nothing.
bool has_orphans(const case_file& all, std::int64_t at_us) {
  // A pool's probes and spares have sockets and no phases, so no count tells. A socket that a fault has left behind is
  // asked within one interval, and closed within the next.
  constexpr std::int64_t orphan_lasts_us = 25 * log_second;
  if (all.told().pool)
    return all.quiet().quiet_for(at_us) < orphan_lasts_us;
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

/// Why a connection that was lost at `lost_us` may stay away until `back_us`, with nothing wrong since `quiet_us`.
std::optional<excuse> excuse_of_absence(const case_file& all, std::string_view connection, std::int64_t lost_us,
                                        std::int64_t quiet_us, std::int64_t back_us) {
  const auto tells = [&](auto is_it) {
    return std::ranges::any_of(all.told().events,
                               [&](const told_event& each) { return each.at_us <= back_us && is_it(each); });
  };
  const auto lacks_weight = [&](const told_event& each) {
    return each.at_us >= lost_us && connection_of(each.what) == connection && is_out_of_weight(each.what.cause);
  };
  const auto window_us = all.limits().weight_window_us * 11 / 10; // as the node counts it
  if (uses_proxies(all) && tells(lacks_weight) && back_us < quiet_us + window_us + away_max_us)
    return excuse::address_weight_spent;
  return std::nullopt;
}

/// The waits that can only begin when a refused key's rest is over, for a connection that is back at `back_us` with
/// nothing wrong since `quiet_us`. Where the exchange limits dials by the second, it queues behind the others. After a
/// state was put back, its search waits out the lag of the lists from its login on.
std::int64_t waits_after_rest_us(const case_file& all, std::string_view connection, std::int64_t quiet_us,
                                 std::int64_t back_us) {
  std::int64_t rested_us = -1;
  for (const auto& each : all.told().events)
    if (each.what.kind == "refused" && each.at_us < back_us)
      rested_us = each.at_us + key_rest_us;
  if (rested_us < quiet_us)
    return 0;
  const bool searches = std::ranges::any_of(all.told().events, [&](const told_event& each) {
    return each.at_us >= rested_us - log_second && each.at_us < back_us && connection_of(each.what) == connection &&
           each.what.cause.starts_with("the state was put back");
  });
  const auto came_before = [&](const auto& other) {
    return std::ranges::any_of(other.second, [&](const std::pair<std::int64_t, bool>& phase) {
      return phase.second && phase.first >= rested_us && phase.first < back_us;
    });
  };
  return std::ranges::count_if(all.phases(), came_before) * all.limits().dial_gap_us +
         (searches ? all.limits().absence_margin_us : 0);
}

} // namespace

void find_overruns(const case_file& all, findings& out) {
  const auto& events = all.told().events;
  const bool is_cluster =
      std::ranges::any_of(events, [&events](const told_event& each) { return each.node != events.front().node; });
  for (auto& each : overruns_in(all.exchange(), all.limits(), all.told().troubles, is_cluster))
    out.push_back(std::move(each));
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

/// Each absence counts, also one that has ended: a run gains nothing by waiting.
void find_away(const case_file& all, findings& out) {
  const auto is_live = [](const std::pair<std::int64_t, bool>& phase) { return phase.second; };
  const auto is_configured = [](const auto& named) { return !named.first.contains("-spare-"); }; // those come and go
  for (const auto& [connection, phases] : all.phases() | std::views::filter(is_configured))
    for (auto lost = std::ranges::find_if_not(phases, is_live); lost != phases.end();) {
      const auto back = std::find_if(lost, phases.end(), is_live);
      const auto back_us = back != phases.end() ? back->first : all.told().rest_us;
      const auto quiet_us = std::min(all.quiet().quiet_for(back_us), back_us - lost->first);
      if (quiet_us > away_max_us && back == phases.end())
        out.push_back({{}, lost->first, fmt::format("{} was lost and never live again", connection)});
      else if (quiet_us > away_max_us &&
               quiet_us > away_max_us + waits_after_rest_us(all, connection, back_us - quiet_us, back_us))
        out.push_back(
            {{},
             lost->first,
             fmt::format("{} was away for {} s in which nothing was wrong", connection, quiet_us / log_second),
             excuse_of_absence(all, connection, lost->first, back_us - quiet_us, back_us)});
      lost = std::find_if_not(back, phases.end(), is_live);
    }
}

/// A connection that another configuration starts anew is tried: it may have been mended by that. So may one whose
/// change is undone.
bool was_configured(const case_file& all, std::int64_t from_us, std::int64_t to_us) {
  const auto is_between = [&](std::int64_t at_us) { return at_us >= from_us && at_us <= to_us; };
  // A push restarts connections between its request and its `config_applied`.
  const auto restarts_later = [&](const trouble& push) {
    const auto& events = all.told().events;
    const auto end = std::ranges::find_if(events, [&push](const told_event& each) {
      return each.at_us >= push.from_us && each.what.kind == "config_applied";
    });
    return push.from_us < from_us && end != events.end() && end->at_us >= from_us &&
           number_of(end->what, "interrupted") > 0;
  };
  return std::ranges::any_of(all.told().troubles,
                             [&](const trouble& one) {
                               return one.type == "push_config" && (is_between(one.from_us) || restarts_later(one));
                             }) ||
         std::ranges::any_of(all.told().events, [&](const told_event& one) {
           const bool renews_in_pool = one.what.kind == "connection_assigned" &&
                                       one.what.cause.find("its settings or its key have changed") != std::string::npos;
           return (one.what.kind == "config_undone" || renews_in_pool) && is_between(one.at_us);
         });
}

/// Whether this node knew of no master for all that time, so that it could neither write the log nor read it.
bool lacked_master(const case_file& all, const std::string& node, std::int64_t from_us, std::int64_t to_us) {
  bool lacks = false;
  for (const auto& each : all.told().events) {
    if (each.what.kind != "role_changed" || each.node != node || each.at_us > to_us)
      continue;
    lacks = field_of(each.what, "master") == "none" && (lacks || each.at_us <= from_us);
  }
  return lacks;
}

/// Whether the node that dials could not know of the refusal: it never reached the disk, or not the log in time.
bool was_refusal_lost(const case_file& all, const told_event& refusal, const told_event& dial) {
  constexpr std::int64_t sync_us = 100'000;
  constexpr std::int64_t commit_us = log_second;
  const bool has_moved = dial.node != refusal.node;
  const bool was_taken = std::ranges::any_of(all.told().events, [&](const told_event& each) {
    return each.what.kind == "connection_lost" && each.what.subject == connection_of(refusal.what) &&
           each.at_us <= dial.at_us && each.at_us >= refusal.at_us - commit_us;
  });
  const auto is_at = [](const trouble& one, const std::string& node) {
    return node.starts_with(one.target) || one.target.find(node) != std::string::npos || one.target == "master";
  };
  // An owner that is cut off goes on beside its successor.
  const auto keeps_apart = [&](const trouble& one) {
    return (one.type == "net_cut" || one.type == "net_half_open" || one.type == "freeze_node") &&
           (is_at(one, refusal.node) || is_at(one, dial.node)) && one.from_us <= refusal.at_us + commit_us &&
           (one.to_us < 0 || one.to_us + commit_us >= dial.at_us);
  };
  if (has_moved && (std::ranges::any_of(all.told().troubles, keeps_apart) ||
                    lacked_master(all, refusal.node, refusal.at_us + commit_us, dial.at_us - commit_us) ||
                    lacked_master(all, dial.node, refusal.at_us + commit_us, dial.at_us - commit_us)))
    return true;
  if (has_moved ? !was_taken : !all.has_restarted(refusal.at_us, dial.at_us))
    return false;
  return std::ranges::any_of(all.told().troubles, [&](const trouble& one) {
    if (one.type == "put_back_state")
      return one.from_us >= refusal.at_us && one.from_us <= dial.at_us;
    const bool is_killed_frozen = one.type == "freeze_node" && one.to_us >= dial.at_us;
    const bool keeps_from_disk = one.type == "kill_node" || is_killed_frozen || one.type.starts_with("disk_");
    const bool keeps_from_log = one.type == "freeze_node" || one.type == "kill_agent" || one.type.starts_with("net_");
    return is_at(one, refusal.node) && (keeps_from_disk || (has_moved && keeps_from_log)) &&
           one.from_us <= refusal.at_us + (has_moved ? commit_us : sync_us) &&
           (one.to_us < 0 || one.to_us >= refusal.at_us);
  });
}

namespace {

constexpr std::int64_t rests_us = key_rest_us - log_second;

/// A process tells only of the first refusal of a key through a proxy. So a second one soon after shows that a restart
/// has ended the wait.
void find_keys_tried_at_proxies(const case_file& all, findings& out) {
  std::map<std::string, const told_event*> refused; // by node, connection entry and address
  for (const auto& event : all.told().events) {
    const auto& cause = event.what.cause;
    if (event.what.kind != "egress_banned" || cause.find(" refuses the key of ") == std::string::npos)
      continue;
    const auto what = fmt::format("{}: {}", event.node, cause.substr(0, cause.find(';')));
    const auto* before = std::exchange(refused[what], &event);
    if (before != nullptr && event.at_us - before->at_us < rests_us && all.has_restarted(before->at_us, event.at_us) &&
        !was_refusal_lost(all, *before, event))
      out.push_back(
          {{},
           event.at_us,
           fmt::format("{} again after {:.3f} s", what, static_cast<double>(event.at_us - before->at_us) / 1e6)});
  }
}

} // namespace

/// Some exchanges lock a key after a few wrong logins: whoever was refused rests, until another shows that it is let
/// in.
void find_tried_keys(const case_file& all, findings& out) {
  find_keys_tried_at_proxies(all, out);
  std::map<std::string_view, const told_event*> refused; // by connection
  for (const auto& event : all.told().events) {
    const auto connection = connection_of(event.what);
    const auto to = event.what.kind == "phase_changed" ? field_of(event.what, "to") : std::string_view{};
    if (event.what.kind == "refused")
      refused[connection] = &event;
    else if (to == "subscribing")
      refused.clear();
    else if (const auto since = refused.find(connection); to == "dialing" && since != refused.end()) {
      const auto rested = event.at_us - since->second->at_us;
      const auto reason = excuse_if(was_refusal_lost(all, *since->second, event), excuse::refusal_lost_with_node);
      if (rested < rests_us && !was_configured(all, since->second->at_us, event.at_us))
        out.push_back(
            {{},
             event.at_us,
             fmt::format("{} dialed {:.3f} s after it had been refused", connection, static_cast<double>(rested) / 1e6),
             reason});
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
