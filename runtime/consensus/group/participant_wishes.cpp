#include "runtime/base/points.hpp"
#include "runtime/consensus/group/command_answer.hpp"
#include "runtime/consensus/group/participant.hpp"
#include "runtime/consensus/log/queue_key.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::consensus {

namespace {

constexpr term_number recovery_leap = 1'000; // beyond the epochs that the lost voters may have reached
constexpr std::chrono::seconds missed_least{10};

wish_answer answer_to(hindrance why) {
  switch (why) {
  case hindrance::none:
  case hindrance::not_master:
    break;
  case hindrance::handing_over:
    return {fate::unavailable, "the master is handing over: try again"};
  case hindrance::backlog:
    return {fate::unavailable, "too much waits to be committed: try again"};
  case hindrance::changing:
    return {fate::unavailable, "the last change of the voters is not committed yet: try again"};
  case hindrance::no_voter:
    return {fate::refused, "a learner cannot be master: `cafctl node promote` makes it a voter"};
  case hindrance::lags:
    return {fate::unavailable, "that node does not answer, or its log lags: `cafctl log status` shows how far"};
  case hindrance::no_quorum:
    return {fate::refused, "most of those who would vote then do not answer: there would be no master"};
  case hindrance::bad_roster:
    return {fate::refused,
            fmt::format("the master keeps its vote (`cafctl master transfer` first), and {} vote at most", voters_max)};
  }
  return {fate::unavailable, "the master has just changed, or its lease has run out: try again"};
}

} // namespace

void participant::ask(wish wanted, on_answer answered, time_point now) {
  now_ = now;
  if (wanted.does == act::recover || wanted.does == act::weigh_recovery)
    return answered(recover(wanted.does == act::recover));
  if (replica_.leader() == 0 || elder() != nullptr)
    return answered({fate::unavailable, "there is no master: " + why_no_master()});
  const auto* leader = find(replica_.leader());
  if (leader == nullptr || is_too_large(wanted))
    return serve(std::move(wanted), std::move(answered));
  if (passed_.size() >= wishes_max)
    return answered(answer_to(hindrance::backlog));
  passed_.emplace(++last_token_, open_wish{std::move(answered), now_ + answer_time()});
  post(leader->node, wish_passed{last_token_, std::move(wanted)});
}

void participant::serve(wish wanted, on_answer answered) {
  if (is_too_large(wanted))
    return answered(too_large_answer());
  if (replica_.plays() != role::leader)
    return answered(answer_to(hindrance::not_master));
  if (proposed_.size() >= wishes_max)
    return answered(answer_to(hindrance::backlog));
  if (wanted.does == act::write) {
    wanted.what.epoch = wanted.what.epoch == 0 ? replica_.term() : wanted.what.epoch;
    return await(replica_.propose(wanted.what, now_), std::move(answered));
  }
  if (wanted.does != act::read)
    return serve_seat(wanted, std::move(answered));
  if (!lease_.holds_at(now_) && !CAFNODE_MUTANT(read_without_lease))
    return answered(answer_to(hindrance::not_master));
  answered(read_answer(replica_.log().values(), wanted.what.key, replica_.term()));
}

void participant::serve_seat(const wish& wanted, on_answer answered) {
  if (wanted.does > act::demote)
    return answered({fate::refused, "a master does not do that for another node"});
  const auto* whom = members().find(wanted.node);
  if (const auto ranking = successors(); wanted.does == act::transfer && wanted.node.empty() && !ranking.empty())
    whom = members().find(ranking.front());
  if (whom == nullptr)
    return answered(
        {fate::refused, wanted.node.empty()
                            ? "no other voter keeps up with the log"
                            : wanted.node + " is neither a voter nor a learner: `cafctl log status` lists them"});
  const auto id = whom->id;
  const auto has = wanted.does == act::promote ? suffrage::voter : suffrage::learner;
  if (wanted.does == act::transfer ? id == master() : whom->has == has && !replica_.log().is_changing())
    return answered({fate::done, whom->node + " already has that role", replica_.term()});
  if (wanted.does == act::transfer) {
    if (fitness_of(id).is_draining && !wanted.node.empty())
      return answered({fate::refused, wanted.node + " is being drained, and would hand over at once"});
    const auto why = fitness_of(owner().id).is_draining ? candidacy::handed : candidacy::ordered;
    return await(transfer_ ? hindrance::handing_over : replica_.transfer(id, why, now_), std::move(answered), id);
  }
  auto next = members().with(id, has);
  next.is_by_hand = false; // only what the placement would undo has to be kept from it
  next.is_by_hand = !next_rosters(options_.wanted, next, {owner().id, {}, {}, [](member_id) { return true; }}).empty();
  await(replica_.change(next, now_), std::move(answered));
}

void participant::await(hindrance why, on_answer answered, member_id heir) {
  if (why != hindrance::none)
    return answered(answer_to(why));
  open_wish open{std::move(answered), now_ + answer_time(), replica_.log().last(), heir};
  if (heir != 0)
    transfer_ = std::move(open);
  else
    proposed_.emplace(open.at.index, std::move(open));
}

/// By its position, not its index: another master may have put something else there.
void participant::committed(position at, const entry& what, effect had) {
  out_.committed(at, what, had);
  while (const auto open = proposed_.extract(at.index))
    open.mapped().answered(open.mapped().at == at || CAFNODE_MUTANT(success_by_index)
                               ? answer_to(had, at)
                               : answer_to(hindrance::not_master));
}

void participant::settle_wishes() {
  const auto expire = [this](auto& all) {
    while (!all.empty() && all.begin()->second.until <= now_)
      all.extract(all.begin()).mapped().answered({fate::unknown, "no word came in time: it may have been done"});
  };
  expire(passed_);
  expire(proposed_);
  if (!transfer_ || (now_ < transfer_->until && (replica_.is_handing_over() || master() == 0)))
    return;
  const auto open = *std::exchange(transfer_, std::nullopt);
  if (const auto* heir = members().find(open.heir); heir != nullptr && master() == open.heir)
    open.answered({fate::done, heir->node + " is master", replica_.term()});
  else
    open.answered({master() == 0 ? fate::unknown : fate::unavailable, "that node has not taken over in time"});
}

// -- without a majority -----------------------------------------------------------------------------------------------

wish_answer participant::recover(bool is_meant) {
  if (replica_.log().last().index == 0)
    return {fate::refused, "this node has no log to go on from: ask one that has"};
  if (replica_.leader() != 0 || hears_most())
    return {fate::refused, "most voters are there: nothing has to be given up"};
  if (now_ - quorum_at_ < missed_least)
    return {fate::unavailable,
            "most voters have been missed for less than 10 s, and may only not be linked yet: try again"};
  const auto last = replica_.log().last();
  for (const auto& each : neighbours_)
    if (each.seen.is_heard && (each.said.has_leader || (each.log.id == owner().log.id && each.said.last > last)))
      return {fate::refused,
              each.node + (each.said.has_leader ? " still hears a master" : " has a newer log: ask that node")};
  std::vector<std::string> lost;
  for (const auto& each : members().seats)
    if (each.votes() && !is_heard(each.id))
      lost.push_back(each.node);
  const bool has_pools = std::ranges::any_of(replica_.log().values().all(),
                                             [](const auto& each) { return each->key.starts_with(queues); });
  const auto loss = fmt::format(
      "{} goes on from entry {} of epoch {}, as the only voter. What {} committed after that is lost, though it was "
      "acknowledged; entries that were not known to be committed count from now on ({}). If those nodes still run "
      "anywhere, there are two "
      "masters{}",
      options_.node, last.index, last.term, fmt::join(lost, ", "), last.index - replica_.log().commit(),
      has_pools
          ? ". All orders of pools are given up: cancelled where they rest, and not placed again. Protective stops stay"
          : "");
  if (is_meant) {
    out_.tell("a person recovers the log: " + loss);
    const log_name anew{owner().log.founded_ms, owner().log.id, owner().log.recoveries + 1, owner().id};
    const roster alone{{{owner().id, options_.node, options_.region, suffrage::voter}}};
    replica_.restart_with(founding{anew, replica_.term() + recovery_leap, alone}, now_);
  }
  return {fate::done, loss, replica_.term()};
}

} // namespace cafnode::consensus
