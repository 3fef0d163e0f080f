#include "runtime/consensus/etcd/claimant.hpp"

#include <algorithm>

namespace cafnode::consensus::etcd {

claim claimant::next_claim(term_number leap, term_number epoch_least) const {
  const auto in_ns = [](duration span) { return std::chrono::nanoseconds{span}.count(); };
  const auto& who = shared_.who;
  const auto& before = mirror_.master();
  auto open_ns = in_ns(lease_max); // where the key was removed or overwritten by hand
  if (before && mirror_.is_following() && mirror_.top().at.term == before->epoch)
    open_ns = before->lease_ns;
  else if (before)
    open_ns = std::max(before->lease_ns, before->inherited_ns);
  const auto epoch = std::max({epoch_least, mirror_.top().at.term, before ? before->epoch : 0});
  return {latest_format, who.cluster, epoch + leap, who.node, who.seed, in_ns(who.limits.lease), open_ns};
}

/// Each better-ranked node that is heard has its chance first.
duration claimant::rank_delay() const {
  const auto own = peers_.own_fitness().grade();
  const auto ranking = peers_.ranking(mirror_.top().name);
  const auto better = std::ranges::count_if(ranking, [&](const std::string& node) {
    return std::tuple{peers_.find(node)->said.fit.grade(), node} < std::tuple{own, shared_.who.node} &&
           (!mirror_.master() || mirror_.master()->node != node);
  });
  return better * shared_.who.limits.heartbeat();
}

std::pair<time_point, candidacy> claimant::claim_time() const {
  const auto& limits = shared_.who.limits;
  const auto& present = mirror_.master();
  const auto changed = mirror_.changed_at();
  if (present && present->node.empty()) {
    const auto why = present->is_ordered ? candidacy::ordered : candidacy::handed;
    return {changed + (present->successor == shared_.who.node ? duration{} : limits.lease + rank_delay()), why};
  }
  const auto silent = changed + limits.stall + rank_delay();
  if (!missed_since_)
    return {silent, candidacy::timeout};
  // A new master may need a moment to say that it is one.
  const auto missed = *missed_since_ + (was_heard_ ? limits.lease / 20 : limits.lease) + rank_delay();
  return {std::min(missed, silent), missed < silent ? candidacy::suspicion : candidacy::timeout};
}

time_point claimant::turn(bool may_claim) {
  const auto now = shared_.now();
  const auto& present = mirror_.master();
  if (std::exchange(claim_seen_, mirror_.master_key().revision) != mirror_.master_key().revision) {
    was_heard_ = false;
    last_heard_ = now;
    missed_since_.reset();
  }
  const bool is_heard = peers_.hears_leader(present ? present->epoch : mirror_.top().at.term);
  was_heard_ = was_heard_ || is_heard;
  last_heard_ = is_heard ? now : last_heard_;
  // A node that has just started knows nobody, and must not depose a master that it has not met yet.
  const bool is_known =
      !present || present->node == shared_.who.node || std::ranges::count(peers_.around().known, present->node) != 0;
  if (is_heard || !is_known || !peers_.agree_on_loss())
    missed_since_.reset();
  else if (!missed_since_)
    missed_since_ = now;
  if (!may_claim)
    return time_point::max();
  const auto [due, why] = claim_time();
  if (now < std::max(due, retry_from_))
    return std::max(due, retry_from_);

  transaction wanted{{unchanged(mirror_.master_key())},
                     {{operation::kind::put, shared_.keys.master, {}, encoded(next_claim())}}};
  if (why == candidacy::timeout) // it may be this node's watch that is silent
    wanted.conditions.push_back({shared_.keys.head, {}, mirror_.head_revision()});
  const auto lease = shared_.who.limits.lease;
  const auto suspected = missed_since_.value_or(now);
  attempt_.why = why;
  attempt_.steps = {why == candidacy::timeout ? mirror_.changed_at() : std::min(last_heard_, suspected), suspected,
                    now};
  retry_from_ = now + (shared_.is_full ? lease_max : lease);
  calls_.transact(std::move(wanted), lease, [](const outcome&) {});
  return retry_from_;
}

} // namespace cafnode::consensus::etcd
