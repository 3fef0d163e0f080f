#include "runtime/base/points.hpp"
#include "runtime/consensus/core/replica.hpp"
#include "runtime/consensus/log/bytes.hpp"
#include "runtime/consensus/log/insist.hpp"

#include <array>
#include <functional>
#include <utility>

namespace cafnode::consensus {

namespace {

constexpr duration near = std::chrono::milliseconds{5};
constexpr duration far_byte =
    std::chrono::microseconds{1}; // 8 Mbit/s: down to that no burst of entries costs the lease

} // namespace

/// The greatest value that most voters have reached.
template<class Value, class Of>
Value replica::of_majority(Value own, Of of) const {
  std::array<Value, 2 * voters_max> values;
  std::size_t count = 0;
  for (const auto& each : log().members().seats)
    if (each.votes() || CAFNODE_MUTANT(learners_counted)) {
      const auto* follower = progress_of(each.id);
      values.at(count++) = each.id == id() ? own : follower != nullptr ? std::invoke(of, *follower) : Value{};
    }
  if (!CAFNODE_MUTANT(majority_unsorted))
    std::sort(values.begin(), values.begin() + count, std::greater{});
  return values.at(quorum() - 1);
}

/// A lease that most voters granted meets these votes in one voter at least, who has told how long it may last. The
/// leader that hands over has ended its own, and had waited for all before.
void replica::lead() {
  role_ = role::leader;
  leader_ = id();
  suspected_.reset();
  is_timer_set_ = false;
  vain_terms_ = 0;
  auto& steps = election_.steps;
  steps.voted = now_;
  steps.barrier = election_.is_transfer() || CAFNODE_MUTANT(old_lease_ignored) ? now_ : std::max(now_, steps.barrier);
  reign_ = reign{};
  seat_followers();
  add(entry_kind::barrier, {});
  reign_->barrier = reign_->pulse = reign_->pace = log().last().index;
  reign_->proven = reign_->pulse_at = now_;
}

/// Without a quorum it falls silent, or it would keep a voter from those who have one.
bool replica::must_resign() const {
  const auto stall = tuning_.stall + 4 * farthest_;
  const bool is_alone = now_ - of_majority(now_, &progress::heard_at) > patience() || now_ - reign_->proven > stall;
  return (is_alone && !CAFNODE_MUTANT(leads_without_quorum)) ||
         (writes_.age(now_) > stall && !CAFNODE_MUTANT(leads_without_disk)) ||
         (!log().is_changing() && !log().members().is_voter(id()) && log().commit() >= reign_->barrier) ||
         (reign_->has_abdicated && now_ >= reign_->heir_until);
}

time_point replica::rule() {
  advance_commit();
  hand_over();
  renew_lease();
  auto& own = *reign_;
  if (own.heir == 0 && log().commit() >= own.pulse && (own.is_ranked_anew || now_ >= own.pulse_at + tuning_.pulse)) {
    add(entry_kind::pulse, bytes_of(own.ranking));
    own.pulse = log().last().index;
    own.pulse_at = now_;
    own.is_ranked_anew = false;
  }
  if (now_ >= own.pace_at + patience()) {
    own.pace = std::max(own.barrier, std::exchange(own.next_pace, log().commit()));
    own.pace_at = now_;
  }
  const auto due = replicate();
  return now_ < election_.steps.barrier ? std::min(due, election_.steps.barrier) : due;
}

void replica::add(entry_kind kind, std::string bytes) {
  new_entries one{log().last().index + 1, log().commit(), {}};
  one.entries.push_back({term(), kind, std::move(bytes)});
  keep(std::move(one));
}

void replica::seat_followers() {
  std::erase_if(reign_->followers, [this](const progress& each) { return log().members().find(each.id) == nullptr; });
  for (const auto& each : log().members().seats)
    if (each.id != id() && progress_of(each.id) == nullptr) {
      const auto& said = sight_of(each.id).says; // where its log ends: the barrier need not be refused first
      reign_->followers.emplace_back(each.id, (said.suspects ? log().last_within(said.last) : log().last()).index + 1,
                                     now_);
    }
}

/// Entries of earlier terms only with one of its own.
void replica::advance_commit() {
  if (log().commit() == log().last().index)
    return;
  const auto own = CAFNODE_MUTANT(leader_counts_unsynced) ? log().last().index : writes_.durable();
  const auto reached = of_majority(own, &progress::match);
  if (reached < reign_->barrier && !CAFNODE_MUTANT(old_term_committed))
    return;
  if (log().commit() < reign_->barrier)
    election_.steps.committed = now_;
  if (reached > log().commit()) // what a follower shows its users must not wait for the next heartbeat
    for (auto& each : reign_->followers)
      each.heartbeat_due = now_;
  commit_to(reached);
  if (reached >= reign_->pulse)
    reign_->proven = reign_->pulse_at;
}

/// Always from the roster in force, and no longer than disks are known to work.
void replica::renew_lease() {
  if (!log().members().is_voter(id()) && !log().is_changing()) // it only passes its log on
    return;
  const bool is_through = log().commit() >= reign_->barrier || CAFNODE_MUTANT(acts_before_barrier);
  if (!is_through || now_ < election_.steps.barrier || reign_->has_abdicated)
    return;
  const auto until = std::min(of_majority(now_ + tuning_.lease, &progress::lease_until),
                              reign_->proven + tuning_.stall + 4 * farthest_);
  if (until > now_ && !std::exchange(reign_->has_acted, true))
    election_.steps.acting = now_;
  out_.hold({term(), until});
}

/// All heartbeats fall due together: the leader wakes up once for them.
time_point replica::replicate() {
  const auto beat = tuning_.heartbeat();
  const auto next_beat = now_ + beat - (now_ - election_.steps.voted) % beat;
  for (auto& each : reign_->followers) {
    if (now_ - each.heard_at > 10 * tuning_.stall)
      each.give_up(log());
    while (now_ >= each.heartbeat_due || each.has_news(log(), tuning_)) {
      const auto trip = sight_of(each.id).round_trip;
      const stamp sent{0, now_.time_since_epoch().count(), tuning_.lease_over(trip).count()};
      send(each.id, each.next_message(log(), tuning_, sent, trip < near ? duration{} : far_byte));
      each.heartbeat_due = log().members().is_voter(each.id) ? next_beat : next_beat + 2 * beat;
    }
  }
  return next_beat;
}

// -- answers ----------------------------------------------------------------------------------------------------------

const progress* replica::progress_of(member_id whom) const {
  if (!reign_)
    return nullptr;
  const auto found = std::ranges::find(reign_->followers, whom, &progress::id);
  return found == reign_->followers.end() ? nullptr : &*found;
}

/// Null: it is not for this reign. A lease counts from when it was asked for: nobody knows how long the answer took.
progress* replica::answerer(const message& from, const stamp& sent) {
  if (!reign_ || (from.term != term() && !CAFNODE_MUTANT(old_answers_counted)))
    return nullptr;
  const auto one = std::ranges::find(reign_->followers, from.from, &progress::id);
  if (one == reign_->followers.end())
    return nullptr;
  const auto asked = CAFNODE_MUTANT(lease_from_receipt) ? now_ : time_point{duration{sent.sent_ns}};
  insist(asked <= now_, "an answer comes before its question");
  one->lease_until = std::max(one->lease_until, asked + duration{sent.lease_ns - sent.lease_ns / drift_part - 1});
  one->heard_at = now_;
  one->has_answered = true;
  return &*one;
}

void replica::on(const message& from, const append_ok& answer) {
  if (auto* one = answerer(from, answer.sent))
    one->take(answer, log());
}

void replica::on(const message& from, const append_refused& answer) {
  if (auto* one = answerer(from, answer.sent))
    one->take(answer, log());
}

void replica::on(const message& from, const install_answer& answer) {
  if (auto* one = answerer(from, answer.sent))
    one->take(answer);
}

} // namespace cafnode::consensus
