#include "runtime/consensus/core/replica.hpp"

#include "runtime/base/points.hpp"
#include "runtime/consensus/log/insist.hpp"

namespace cafnode::consensus {

namespace {

constexpr std::size_t held_max = 256; // more are lost, as on any wire
constexpr duration round_trip_max = std::chrono::seconds{2};

} // namespace

replica::replica(kept_state kept, const tuning& limits, std::uint64_t seed, effects& out, time_point now)
    : kept_{std::move(kept)},
      tuning_{limits},
      chance_{seed},
      out_{out},
      now_{now},
      turn_due_{now},
      pledge_{kept_.pledged},
      writes_{log().last().index},
      contact_{now},
      granted_until_{now + duration{CAFNODE_MUTANT(restart_forgets_lease) ? 0 : pledge_.lease_ns}} {
  if (CAFNODE_MUTANT(term_from_log))
    kept_.pledged.term = pledge_.term = log().last().term;
  if (pledge_.vote == id() && id() != 0 && log().last().term == term() && CAFNODE_MUTANT(leads_after_restart))
    lead();
}

void replica::restart_with(record what, time_point now) {
  wake(now);
  follow(0);
  const auto before = id();
  keep_pledge();
  pledge_write_ = out_.keep(what);
  kept_.take(std::move(what));
  if (id() != before)
    writes_.outdate_after(0);
  writes_.begun(pledge_write_, log().last().index, now_);
  pledge_ = kept_.pledged;
  held_.clear();
  verified_ = 0;
  latest_ = {};
  contact_ = now_;
  suspected_.reset();
  has_amnesia_ = is_timer_set_ = false;
  measure();
}

// -- what comes in ----------------------------------------------------------------------------------------------------

/// Who stood still blames nobody for that time. No lease is the longer for it.
void replica::wake(time_point now) {
  insist(now >= now_, "the clock runs backwards");
  if (const auto late = now - std::max(turn_due_, now_); late > tuning_.grace()) {
    contact_ += late;
    election_due_ += late;
    if (reign_)
      for (auto& each : reign_->followers)
        each.heard_at += late;
  }
  now_ = now;
}

void replica::receive(message what, time_point now) {
  wake(now);
  if (what.to != id() || what.from == id() || has_amnesia_)
    return;
  const auto* ask = std::get_if<vote_ask>(&what.body);
  if (what.term > term() && (ask == nullptr || !ask->asked.is_pre))
    adopt(what.term);
  if (ask != nullptr && what.from == leader_ && CAFNODE_MUTANT(any_word_is_contact))
    contact_ = now_;
  std::visit([&](auto& body) { on(what, body); }, what.body);
}

void replica::see(member_id whom, const sight& how, time_point now) {
  wake(now);
  forget(whom);
  sights_.push_back({whom, {how.is_heard, std::min(how.round_trip, round_trip_max), how.says}});
  measure();
}

void replica::forget(member_id whom) {
  std::erase_if(sights_, [whom](const seen& each) { return each.id == whom; });
}

void replica::synced(std::uint64_t write, time_point now) {
  wake(now);
  const auto before = std::min(writes_.durable(), verified_);
  writes_.completed(write, now_);
  for (; !held_.empty() && held_.front().first <= write; held_.pop_front())
    out_.send(std::move(held_.front().second));
  if (role_ == role::candidate)
    count_votes();
  else if (!reign_ && leader_ != 0 && std::min(writes_.durable(), verified_) > before)
    acknowledge();
}

time_point replica::turn(time_point now) {
  wake(now);
  if (reign_ && must_resign())
    follow(0);
  const auto due = reign_ ? rule() : watch_leader();
  keep_pledge();
  const auto catches_up = [this](const progress& each) {
    return each.is_installing() || (each.match() < reign_->pace && answers(each.id));
  };
  const bool is_needed = reign_ && std::ranges::any_of(reign_->followers, catches_up);
  kept_.log.trim(tuning_.kept_bytes * (is_needed ? 8 : 1));
  return turn_due_ = std::min(due, now_ + tuning_.patience / 3);
}

// -- terms and roles --------------------------------------------------------------------------------------------------

void replica::adopt(term_number later) {
  follow(0);
  pledge_.term = later;
  pledge_.vote = 0;
  verified_ = 0;
  latest_ = {};
  ++vain_terms_;
}

void replica::follow(member_id whom) {
  if (reign_) {
    out_.hold({}); // before anybody hears of it
    reign_.reset();
    contact_ = now_;
  }
  if (role_ != role::follower && CAFNODE_MUTANT(stepping_down_frees_vote))
    pledge_.vote = 0;
  role_ = role::follower;
  leader_ = whom;
  backed_.reset();
}

// -- what goes out ----------------------------------------------------------------------------------------------------

void replica::keep(record what) {
  keep_pledge();
  const auto number = out_.keep(what);
  kept_.take(std::move(what));
  writes_.begun(number, log().last().index, now_);
  measure();
}

void replica::keep_pledge() {
  const auto& before = kept_.pledged;
  if (pledge_.term == before.term && pledge_.vote == before.vote && pledge_.lease_ns == before.lease_ns)
    return;
  pledge_write_ = out_.keep(pledge_);
  kept_.take(pledge_);
  writes_.begun(pledge_write_, log().last().index, now_);
}

/// Nothing shows a pledge before the disk has it. Asking for votes promises nothing, and overlaps with that write.
void replica::send(member_id to, message_body body) {
  keep_pledge();
  message what{id(), to, term(), std::move(body)};
  if (!writes_.awaits(pledge_write_) || std::holds_alternative<vote_ask>(what.body) || CAFNODE_MUTANT(vote_before_sync))
    out_.send(std::move(what));
  else if (held_.size() < held_max)
    held_.emplace_back(pledge_write_, std::move(what));
}

void replica::learn_commit(position at) {
  if (plays() != role::leader && at.index > log().commit() && log().has(at))
    commit_to(at.index);
}

void replica::commit_to(log_index index) {
  for (const auto first = log().commit() + 1; log().commit() < index;) {
    const auto had = kept_.log.commit_next();
    const auto& what = log().at(log().commit());
    if (log().commit() == first || !CAFNODE_MUTANT(rest_of_batch_untold))
      out_.committed({what.term, log().commit()}, what, had);
  }
}

// -- the others -------------------------------------------------------------------------------------------------------

void replica::measure() {
  farthest_ = {};
  for (const auto& each : sights_)
    if (each.how.round_trip > farthest_ && log().members().is_voter(each.id))
      farthest_ = each.how.round_trip;
}

const sight& replica::sight_of(member_id whom) const {
  static constexpr sight unseen;
  const auto found = std::ranges::find(sights_, whom, &seen::id);
  return found == sights_.end() ? unseen : found->how;
}

std::size_t replica::quorum() const {
  const auto voters = log().members().voters();
  return voters % 2 == 0 && CAFNODE_MUTANT(half_is_a_majority) ? voters / 2 : voters / 2 + 1;
}

stance replica::says() const {
  const bool suspects = leader() == 0;
  return {term(), suspects ? log().last() : position{}, suspects, log().members().is_voter(id()), reign_.has_value()};
}

} // namespace cafnode::consensus
