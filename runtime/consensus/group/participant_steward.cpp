#include "runtime/consensus/group/participant.hpp"
#include "runtime/store/crc32c.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::consensus {

void participant::review() {
  review_due_ = now_ + options_.limits.patience / 3;
  if (!around_ || replica_.writes().awaits(owner_write_))
    return;
  if (replica_.leader() != 0 || hears_most())
    quorum_at_ = now_;
  if (replica_.plays() == role::leader)
    lag_.sample(replica_.log().commit(), now_);
  else
    lag_.reset();
  say_hello();
  if (owner().log.id == 0 && why_not_founded().empty())
    found();
  if (vain_yields_ != 0 && master() == yielded_to_) {
    vain_yields_ = 0;
    yield_due_ = {};
  }
  if (!lease_.holds_at(now_))
    return;
  mend_roster();
  const auto ranking = successors();
  replica_.rank(ranking);
  if (!ranking.empty())
    yield_to_fitter(ranking.front());
}

void participant::say_hello() {
  const bool is_due = now_ >= hello_due_ || owner().log.id == 0;
  if (is_due)
    hello_due_ = now_ + options_.limits.pulse;
  else if (std::ranges::none_of(neighbours_, &neighbour::is_owed_hello))
    return;
  const hello own{owner().id,
                  options_.region,
                  options_.wanted.text(),
                  view(),
                  replica_.leader() != 0,
                  replica_.log().last(),
                  fitness_of(owner().id),
                  lagging(false)};
  for (auto& each : neighbours_)
    if (std::exchange(each.is_owed_hello, false) || is_due)
      post(each.node, own);
}

// -- the founding -----------------------------------------------------------------------------------------------------

std::uint64_t participant::view() const {
  if (owner().log.id != 0 || owner().has_past || !around_ || !around_->unanswered.empty() ||
      now_ < began_ + options_.founding_wait)
    return 0;
  const auto sum_of = [](const std::string& node) { return base::rng{store::crc32c(node)}.next(); };
  auto sum = sum_of(options_.node);
  for (const auto& each : around_->known)
    sum += sum_of(each);
  return sum | 1U;
}

/// All nodes that anybody knows of have no log, and know of the same: two groups that do so have no node in common.
std::string participant::why_not_founded() const {
  if (const auto old = std::ranges::find_if(neighbours_, [](const auto& each) { return each.log.id != 0; });
      old != neighbours_.end())
    return "this node has no log, and waits for a master to give it that of " + old->node + ": ask that node why";
  if (owner().has_past)
    return "this node has lost its log, and waits for a node that has it; where none has, remove the folder `log` and "
           "those named `log.damaged-...` from the state of all nodes";
  if (!around_ || now_ < began_ + options_.founding_wait)
    return "this node has no log, and waits some seconds for nodes that may have one";
  if (!around_->unanswered.empty())
    return fmt::format("no log is founded before each seed has answered: start the node at {}, or take it from "
                       "cluster.seeds",
                       fmt::join(around_->unanswered, ", "));
  for (const auto& name : around_->known) {
    const auto* one = find(name);
    if (one == nullptr || !one->seen.is_heard || one->said.region.empty())
      return fmt::format("no log is founded while {0} is not heard: start it, or `cafctl node forget {0}`", name);
    if (one->said.policy != options_.wanted.text())
      return "no log is founded while " + trouble();
    if (one->said.view != view())
      return "no log is founded before " + name + " is ready for it: ask that node why";
  }
  if (!first_roster(options_.wanted, present()))
    return fmt::format("too few nodes are there for {}: start more, or lower cluster.voters", options_.wanted.text());
  return {};
}

/// The preferred ones first, then by name.
std::vector<seat> participant::present() const {
  std::vector<seat> all{{owner().id, options_.node, options_.region}};
  for (const auto& each : neighbours_)
    if (each.seen.is_heard && !each.said.region.empty() && (each.log.id == 0 || each.log == owner().log) &&
        std::ranges::count(around_->known, each.node) != 0)
      all.push_back({each.said.id, each.node, each.said.region});
  std::ranges::sort(all, {}, &seat::node);
  std::stable_partition(all.begin(), all.end(), [this](const seat& each) {
    return (each.id == owner().id ? around_->fit : find(each.id)->said.fit).is_preferred;
  });
  return all;
}

void participant::found() {
  auto first = first_roster(options_.wanted, present()).value();
  if (std::ranges::find_if(first.seats, &seat::votes)->id != owner().id)
    return;
  out_.tell("this node founds the log of the cluster, with " + options_.wanted.text());
  replica_.restart_with(founding{{around_->unix_ms, chance_.next() | 1U}, 1, std::move(first)}, now_);
}

/// Where a cluster was formed twice, the master of the later log does not act; nor that of a log that was recovered
/// without it. That lasts over a silence of the other.
const participant::neighbour* participant::elder() const {
  for (const auto& each : neighbours_)
    if (each.said.has_leader &&
        (each.log.id == owner().log.id ? each.log > owner().log : each.log.id != 0 && each.log < owner().log))
      return &each;
  return nullptr;
}

/// Who wants another placement than this node.
const participant::neighbour* participant::dissenter() const {
  const auto own = options_.wanted.text();
  const auto found = std::ranges::find_if(
      neighbours_, [&own](const auto& each) { return !each.said.policy.empty() && each.said.policy != own; });
  return found == neighbours_.end() ? nullptr : &*found;
}

// -- what a master looks after ----------------------------------------------------------------------------------------

void participant::mend_roster() {
  const roster_facts facts{owner().id, present(), around_->forgotten,
                           [this](member_id each) { return replica_.keeps_up(each); }};
  auto as_it_is = members();
  as_it_is.is_by_hand |= dissenter() != nullptr; // one wrong file moves no vote
  for (auto& next : next_rosters(options_.wanted, as_it_is, facts)) {
    next.is_by_hand = members().is_by_hand;
    if (replica_.change(next, now_) == hindrance::none)
      return;
  }
}

fitness participant::fitness_of(member_id whom) const {
  if (const auto* other = find(whom))
    return other->said.fit;
  if (whom != owner().id || !around_)
    return {};
  std::vector<duration> trips{duration{}};
  for (const auto& each : neighbours_)
    if (members().is_voter(each.said.id))
      trips.push_back(each.seen.round_trip);
  std::ranges::sort(trips);
  auto own = around_->fit;
  own.is_cut_off = !hears_most();
  own.quorum_trip_us = static_cast<std::uint32_t>(trips[trips.size() / 2] / std::chrono::microseconds{1});
  return own;
}

/// The voters that keep up, in the order that they had unless one is clearly fitter.
std::vector<member_id> participant::successors() const {
  auto before = replica_.log().ranking();
  for (const auto& each : members().seats)
    before.push_back(each.id);
  std::vector<member_id> ranking;
  for (const auto one : before)
    if (members().is_voter(one) && replica_.keeps_up(one) && std::ranges::count(ranking, one) == 0)
      ranking.insert(std::ranges::find_if(ranking, [&](auto each) { return fitness_of(one).beats(fitness_of(each)); }),
                     one);
  return ranking;
}

/// Only for what a person has said, never for what is measured: a master that works stays.
void participant::yield_to_fitter(member_id best) {
  const auto* heir = find(best);
  if (heir == nullptr || !heir->seen.is_heard || heir->said.region.empty() || now_ < yield_due_)
    return;
  const auto& metro = options_.wanted.metro;
  const bool is_astray = !members().is_by_hand && options_.region != metro && heir->said.region == metro;
  const bool leaves_metro = options_.region == metro && heir->said.region != metro;
  const bool is_settled =
      replica_.last_election().why != candidacy::ordered &&
      now_ - std::max(heir->heard_since, replica_.last_election().steps.acting) >= 2 * options_.limits.pulse;
  const bool is_fitter = heir->said.fit.grade() < around_->fit.grade() && !leaves_metro;
  if ((is_fitter || is_astray) && (is_settled || around_->fit.is_draining) &&
      replica_.transfer(best, candidacy::handed, now_) == hindrance::none) {
    yielded_to_ = best;
    yield_due_ = now_ + options_.limits.stall * (1 << 2 * std::min(++vain_yields_, 4U));
  }
}

} // namespace cafnode::consensus
