#include "runtime/base/points.hpp"
#include "runtime/consensus/core/replica.hpp"
#include "runtime/consensus/log/bytes.hpp"

namespace cafnode::consensus {

namespace {

/// Who votes in `one`, and not in `other`.
std::vector<member_id> voters_only_of(const roster& one, const roster& other) {
  std::vector<member_id> ids;
  for (const auto& each : one.seats)
    if (each.votes() && !other.is_voter(each.id))
      ids.push_back(each.id);
  return ids;
}

} // namespace

/// Who has acted has committed an entry of its own term, and has waited for all earlier leases.
hindrance replica::why_not_now() const {
  if (!reign_ || (!reign_->has_acted && !CAFNODE_MUTANT(change_before_own_commit)))
    return hindrance::not_master;
  if (reign_->heir != 0 && !CAFNODE_MUTANT(writes_during_transfer))
    return hindrance::handing_over;
  return log().uncommitted_bytes() >= tuning_.uncommitted_bytes ? hindrance::backlog : hindrance::none;
}

bool replica::answers(member_id whom) const {
  const auto* one = progress_of(whom);
  return one != nullptr && one->has_answered && now_ - one->heard_at < patience();
}

bool replica::keeps_up(member_id whom) const {
  return answers(whom) && progress_of(whom)->match() >= reign_->pace;
}

hindrance replica::propose(const command& what, time_point now) {
  wake(now);
  const auto why = why_not_now();
  if (why == hindrance::none)
    add(entry_kind::command, bytes_of(what));
  return why;
}

void replica::rank(std::vector<member_id> successors) {
  if (reign_ && successors != reign_->ranking) {
    reign_->ranking = std::move(successors);
    reign_->is_ranked_anew = true;
  }
}

// -- the roster -------------------------------------------------------------------------------------------------------

/// One vote at a time: so each majority of the old roster meets each of the new one.
hindrance replica::change(const roster& next, time_point now) {
  wake(now);
  if (const auto why = why_not_now(); why != hindrance::none)
    return why;
  if (log().is_changing() && !CAFNODE_MUTANT(changes_overlap))
    return hindrance::changing;
  const auto gained = voters_only_of(next, log().members());
  if (gained.size() + voters_only_of(log().members(), next).size() > 1 || !next.is_voter(id()) ||
      next.voters() > voters_max || next.seats.size() > seats_max)
    return hindrance::bad_roster;
  if (!gained.empty() && !keeps_up(gained.front()))
    return hindrance::lags;
  if (!next.is_majority([this](member_id each) { return each == id() || answers(each); }))
    return hindrance::no_quorum;
  add(entry_kind::roster, bytes_of(next));
  seat_followers();
  return hindrance::none;
}

// -- handing over -----------------------------------------------------------------------------------------------------

hindrance replica::transfer(member_id to, candidacy why, time_point now) {
  wake(now);
  if (const auto wrong = why_not_now(); wrong != hindrance::none)
    return wrong;
  if (!log().members().is_voter(to) && !CAFNODE_MUTANT(learner_is_heir))
    return hindrance::no_voter;
  if (!keeps_up(to))
    return hindrance::lags;
  add(entry_kind::pulse, bytes_of(reign_->ranking)); // the heir has to show that it lives, and its disk
  reign_->heir = to;
  reign_->heir_by = why;
  reign_->heir_until = now_ + patience();
  return hindrance::none;
}

/// Once the order is sent this term has no master any more, whatever becomes of it: it may arrive at any time.
void replica::hand_over() {
  auto& own = *reign_;
  if (own.heir != 0 && now_ >= own.heir_until && !CAFNODE_MUTANT(transfer_without_end))
    own.heir = 0;
  const auto* heir = own.heir == 0 || own.has_abdicated ? nullptr : progress_of(own.heir);
  if (heir == nullptr || std::min(heir->match(), log().commit()) < log().last().index)
    return;
  own.has_abdicated = !CAFNODE_MUTANT(abdication_undone);
  own.heir_until = now_ + patience();
  if (!CAFNODE_MUTANT(lease_outlives_transfer))
    out_.hold({});
  send(own.heir, timeout_now{log().last(), own.heir_by});
}

void replica::on(const message& from, const timeout_refused&) {
  if (reign_ && reign_->has_abdicated && from.term == term() && from.from == reign_->heir)
    follow(0);
}

} // namespace cafnode::consensus
