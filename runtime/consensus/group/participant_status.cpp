#include "runtime/consensus/group/participant.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::consensus {

/// Another node counts from when the first entry of its term is known to be committed.
member_id participant::master() const {
  const auto leader = replica_.leader();
  if (leader == owner().id)
    return lease_.holds_at(now_) ? leader : 0;
  const auto& log = replica_.log();
  return log.position_of(log.commit()).term == replica_.term() && elder() == nullptr ? leader : 0;
}

node_role participant::role_of(member_id whom) const {
  if (whom == master())
    return node_role::master;
  const auto& ranking = replica_.log().ranking();
  return !ranking.empty() && ranking.front() == whom && master() != 0 ? node_role::hedge : node_role::standby;
}

std::string participant::why_no_master() const {
  if (owner().log.id == 0) {
    auto why = why_not_founded();
    return why.empty() ? "the log is being founded" : why;
  }
  if (elder() != nullptr)
    return trouble();
  if (replica_.is_handing_over())
    return "this node hands over";
  if (replica_.plays() == role::leader)
    return replica_.last_election().steps.acting == time_point{}
               ? "this node is elected, and waits for its first commit and for the end of the lease before"
               : "this node's lease has run out: most voters have not answered in time, or it stood still";
  if (replica_.leader() != 0 || members().seats.empty())
    return "this node catches up with the log";
  if (hears_most())
    return "most voters are heard: an election is under way, or this node alone is cut off from the master";
  std::vector<std::string> missed;
  for (const auto& each : members().seats)
    if (const auto* one = find(each.node); each.votes() && !is_heard(each.id))
      missed.push_back(each.node +
                       (one != nullptr && one->seen.is_heard && one->said.id != 0 ? " (has lost its log)" : ""));
  return fmt::format("of {} voters this node misses {}: bring them back; where that can never be, `cafctl log recover` "
                     "says what going on would lose",
                     members().voters(), fmt::join(missed, ", "));
}

/// The leader decides, since only it knows what each disk has. The others repeat what it says. With `takes_hearsay` a
/// node that hears nothing from the leader believes one that does: so the voter that is cut off learns of it too.
std::vector<member_id> participant::lagging(bool takes_hearsay) const {
  std::vector<member_id> all;
  if (replica_.plays() == role::leader) {
    for (const auto& each : members().seats) {
      const auto* other = find(each.id);
      const auto* follower = replica_.progress_of(each.id);
      if (each.votes() && other != nullptr && follower != nullptr && is_heard(each.id) &&
          now_ - other->heard_since >= lag_watch::allowed && lag_.lags(follower->match()))
        all.push_back(each.id);
    }
    return all;
  }
  for (const auto& each : neighbours_) {
    if (each.log != owner().log || !each.said.has_leader || now_ - each.said_at > options_.limits.stall)
      continue;
    if (each.said.id == replica_.leader())
      return each.said.lagging;
    if (takes_hearsay && all.empty())
      all = each.said.lagging;
  }
  return all;
}

std::string participant::split() const {
  for (const auto& each : neighbours_) {
    if (each.log.id != 0 && owner().log.id != 0 && each.log.id != owner().log.id)
      return fmt::format("the cluster was formed twice: {} has {} log than this node, and the later one has no master "
                         "while the earlier one has. Stop the nodes of one, remove the folder `log` from their state, "
                         "and start them again; `cafctl node forget` those that stay away",
                         each.node, each.log < owner().log ? "an earlier" : "a later");
    if (each.log.id == owner().log.id && each.log != owner().log && each.said.has_leader && replica_.leader() != 0 &&
        (each.seen.is_heard || &each == elder()))
      return fmt::format("the log was recovered twice, or although most voters live: {} has another copy, and only {} "
                         "one has a master. Stop the nodes of the one that is to go, remove the folder `log` from "
                         "their state, and start them again",
                         each.node, each.log > owner().log ? "that" : "this");
  }
  return {};
}

std::string participant::trouble() const {
  if (auto why = split(); !why.empty())
    return why;
  const auto& wanted = options_.wanted;
  if (const auto* other = dissenter())
    return fmt::format(
        "{} wants {}, and this node {}: give all the same cluster.log, cluster.voters and cluster.placement",
        other->node, other->said.policy, wanted.text());
  std::vector<std::string> behind;
  for (const auto each : lagging(true))
    if (const auto* seated = members().find(each))
      behind.push_back(seated->node);
  if (!behind.empty())
    return fmt::format(
        "a voter lags more than {} s behind the log although it is heard, and cannot take over: {}. Look "
        "at its disk, and at whether large packets reach it (MTU); `cafctl log status` shows the lag",
        lag_watch::allowed.count(), fmt::join(behind, ", "));
  const auto placed = std::ranges::count_if(members().seats, [&wanted](const seat& each) {
    return each.has != suffrage::learner && (wanted.metro.empty() || each.region == wanted.metro);
  });
  if (master() != 0 && !members().is_by_hand && std::cmp_less(placed, wanted.voters))
    return fmt::format("the placement ({}) has only {} of them: start more nodes where they are missing, or change it; "
                       "`cafctl node promote` gives any node a vote meanwhile",
                       wanted.text(), placed);
  return {};
}

log_status participant::status() const {
  const auto& log = replica_.log();
  log_status now;
  now.owner = owner();
  now.wanted = options_.wanted;
  now.lease = options_.limits.lease;
  now.role = role_of(owner().id);
  if (const auto* seated = members().find(master()))
    now.master = seated->node;
  else
    now.why_not = why_no_master();
  now.trouble = trouble();
  now.is_split = !split().empty();
  now.term = replica_.term();
  now.is_leader = replica_.plays() == role::leader;
  now.is_by_hand = members().is_by_hand;
  now.base = log.base();
  now.last = log.last();
  now.commit = log.commit();
  now.durable = replica_.writes().durable();
  now.write_took = std::max(replica_.writes().took(), replica_.writes().age(now_));
  now.keys = log.values().size();
  now.bytes = log.values().bytes();
  if (now.is_leader)
    now.won = replica_.last_election();
  const auto behind = lagging(true);
  for (const auto& each : members().seats) {
    auto& row = now.seats.emplace_back(seat_status{each, role_of(each.id), is_heard(each.id), fitness_of(each.id)});
    row.is_lagging = std::ranges::count(behind, each.id) != 0;
    if (const auto place = std::ranges::find(log.ranking(), each.id); place != log.ranking().end())
      row.rank = place - log.ranking().begin() + 1;
    if (const auto* other = find(each.id)) {
      row.term = std::max(other->seen.says.term, other->said.last.term);
      row.last = other->said.last;
    }
    if (const auto* follower = replica_.progress_of(each.id); follower != nullptr && follower->has_answered) {
      row.match = follower->match();
      if (*row.match >= now.base.index)
        row.last = std::max(row.last, log.position_of(*row.match));
      row.is_installing = follower->is_installing();
    } else if (each.id == owner().id) {
      row.term = now.term;
      row.last = now.last;
      row.match = now.durable;
    }
  }
  return now;
}

} // namespace cafnode::consensus
