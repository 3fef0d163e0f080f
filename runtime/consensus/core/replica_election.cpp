#include "runtime/base/points.hpp"
#include "runtime/consensus/core/replica.hpp"

namespace cafnode::consensus {

// -- whether there is a leader ----------------------------------------------------------------------------------------

/// The detector speaks of the leader of this term, not of a process.
bool replica::is_vouched_for(member_id whom) const {
  const auto& how = sight_of(whom);
  return how.is_heard && how.says.leads && how.says.term == term();
}

member_id replica::leader() const {
  const auto quiet = now_ - contact_;
  if (reign_ || leader_ == 0 || quiet < tuning_.grace())
    return leader_;
  if (sight_of(leader_).is_heard && CAFNODE_MUTANT(living_is_leading))
    return leader_;
  return quiet < patience() && is_vouched_for(leader_) ? leader_ : 0;
}

time_point replica::watch_leader() {
  const bool is_in_sight = leader() != 0;
  const bool is_well = is_in_sight && is_vouched_for(leader_);
  suspected_ = is_well ? std::nullopt : std::optional{suspected_.value_or(now_)};
  if (is_in_sight) {
    follow(leader_);
    is_timer_set_ = false;
    return contact_ + (is_well ? patience() : tuning_.grace());
  }
  if (!is_timer_set_)
    restart_timer();
  if (!may_stand())
    return time_point::max();
  backed_ = is_backed() ? std::optional{backed_.value_or(now_)} : std::nullopt;
  const auto due = backed_ ? *backed_ + deference() : election_due_;
  if (now_ < due)
    return due;
  stand(!backed_, leader_ != 0 && !is_vouched_for(leader_) ? candidacy::suspicion : candidacy::timeout);
  return election_due_;
}

// -- standing for election --------------------------------------------------------------------------------------------

/// Whose vote an entry has taken that is not committed may be the only one who can win. Nobody stands with a log that
/// its disk does not have.
bool replica::may_stand() const {
  const bool was_voter = log().committed_members().is_voter(id()) && !CAFNODE_MUTANT(demoted_never_stands);
  // So may a learner whose promotion was overwritten: who still has that entry needs its vote, and never gets it.
  const bool is_needed = needed_in_ == term() && !log().is_changing();
  return (was_voter || is_needed || log().members().is_voter(id())) && writes_.empty() && !has_amnesia_;
}

/// By the standing pre-votes of the heartbeats. They serve once for each leader that is lost: they do not show that
/// messages get through.
bool replica::is_backed() const {
  return leader_ != 0 && log().members().is_majority([this](member_id each) {
    const auto& how = sight_of(each);
    return each == id() ||
           (how.is_heard && how.says.suspects && how.says.term == term() && how.says.last <= log().last());
  });
}

/// Time enough for each fitter voter that could win to be heard asking.
duration replica::deference() const {
  const auto place = [&ranking = log().ranking()](member_id whom) {
    return std::pair{std::ranges::find(ranking, whom), whom};
  };
  duration wait{};
  for (const auto& each : log().members().seats) {
    const auto& how = sight_of(each.id);
    const bool could_win = how.is_heard && each.id != leader_ && (!how.says.suspects || how.says.last >= log().last());
    if (each.votes() && could_win && place(each.id) < place(id()))
      wait += how.round_trip * 9 / 8 + tuning_.lease / 8;
  }
  return wait;
}

/// Longer after each term that had no leader: disks may be slow.
void replica::restart_timer() {
  const auto round = tuning_.lease * (1 << std::min(vain_terms_, 5U)) + 2 * farthest_;
  election_due_ = now_ + round + duration{chance_.between(0, round.count())};
  is_timer_set_ = true;
}

void replica::stand(bool is_pre, candidacy why) {
  election_ = {{term() + 1, is_pre, chance_.next()}, why, {id()}};
  election_.steps = {std::min(contact_, suspected_.value_or(now_)), suspected_.value_or(now_), now_};
  election_.steps.barrier = granted_until_;
  if (!is_pre) {
    adopt(term() + 1);
    pledge_.vote = id();
    keep_pledge();
  }
  role_ = is_pre ? role::pre_candidate : role::candidate;
  restart_timer();
  for (const auto& each : log().members().seats)
    if (each.votes() && each.id != id())
      send(each.id, vote_ask{election_.asked, log().last(), why});
  count_votes();
}

void replica::count_votes() {
  const auto votes =
      std::ranges::count_if(election_.granted, [this](auto each) { return log().members().is_voter(each); });
  if (static_cast<std::size_t>(votes) < quorum() || writes_.awaits(pledge_write_))
    return;
  if (role_ == role::pre_candidate)
    stand(false, election_.why);
  else
    lead();
}

void replica::on(const message& from, const vote_granted& vote) {
  const bool is_asked = vote.asked == election_.asked || CAFNODE_MUTANT(pre_vote_is_a_vote);
  const bool is_new = std::ranges::count(election_.granted, from.from) == 0 || CAFNODE_MUTANT(answers_counted);
  if (role_ == role::follower || !is_asked || !is_new)
    return;
  election_.granted.push_back(from.from);
  if (reign_)
    return;
  if (!CAFNODE_MUTANT(voters_leases_ignored))
    election_.steps.barrier = std::max(election_.steps.barrier, now_ + duration{vote.lease_left_ns});
  count_votes();
}

void replica::on(const message& from, const vote_refused& vote) {
  if (vote.asked == election_.asked && election_.refused.size() < voters_max)
    election_.refused.emplace_back(from.from, vote.why);
}

void replica::on(const message& from, const timeout_now& order) {
  const bool is_current = from.term == term() || CAFNODE_MUTANT(late_order_obeyed);
  if (is_current && !reign_ && order.last == log().last() && log().members().is_voter(id()))
    stand(CAFNODE_MUTANT(heir_asks_first), order.why);
  else
    send(from.from, timeout_refused{});
}

// -- voting -----------------------------------------------------------------------------------------------------------

/// Whatever the own roster says: a learner may not know yet that it votes. No vote is withheld for a lease.
std::optional<objection> replica::objection_to(const message& from, const vote_ask& ask) const {
  if (from.term < term())
    return objection::old_term;
  if (ask.last < log().last() || (ask.last.index < log().last().index && CAFNODE_MUTANT(logs_compared_by_parts)))
    return objection::newer_log;
  if ((from.from > id() && CAFNODE_MUTANT(rank_refuses)) || (!says().is_voter && CAFNODE_MUTANT(learners_refuse)) ||
      (role_ == role::pre_candidate && leader_ != 0 && CAFNODE_MUTANT(candidate_keeps_leader)))
    return objection::has_leader;
  if ((ask.asked.is_pre ? leader() : leader_) != 0)
    return objection::has_leader;
  if (ask.asked.is_pre || (ask.why >= candidacy::handed && CAFNODE_MUTANT(heir_gets_any_vote)))
    return std::nullopt;
  return pledge_.vote == 0 || pledge_.vote == from.from ? std::nullopt : std::optional{objection::has_voted};
}

void replica::on(const message& from, const vote_ask& ask) {
  if (const auto why = objection_to(from, ask)) {
    if (why == objection::newer_log && leader() == 0)
      needed_in_ = term();
    if (CAFNODE_MUTANT(refusal_echoes_term))
      return out_.send({id(), from.from, std::min(from.term, term()), vote_refused{ask.asked, *why}});
    return send(from.from, vote_refused{ask.asked, *why});
  }
  if (!ask.asked.is_pre) {
    follow(0);
    pledge_.vote = from.from;
  }
  if (!ask.asked.is_pre || CAFNODE_MUTANT(pre_vote_restarts_timer))
    restart_timer();
  send(from.from, vote_granted{ask.asked, std::max(granted_until_ - now_, duration{}).count()});
}

} // namespace cafnode::consensus
