#include "runtime/consensus/etcd/member.hpp"

#include "runtime/consensus/group/command_answer.hpp"

#include <algorithm>

namespace cafnode::consensus::etcd {

namespace {

constexpr std::chrono::milliseconds review_every{100};
constexpr std::chrono::milliseconds hello_every{250};
constexpr std::chrono::seconds yield_pause{5};

peer_state own_state(const context& shared, const log_mirror& mirror, const import_driver& imports) {
  if (mirror.state() == mirror_state::rolled_back)
    return peer_state::rolled_back;
  if (imports.has_other_backup())
    return peer_state::other_backup;
  if (shared.is_denied())
    return peer_state::denied;
  return mirror.is_following() && !shared.last_failure ? peer_state::following : peer_state::other;
}

} // namespace

member::member(member_options options, client& etcd, effects out)
    : out_{std::move(out)},
      shared_{std::move(options.who), key_layout{options.prefix}, etcd, out_.now},
      peers_{"its log on etcd below " + options.prefix},
      mirror_{shared_, options.compaction_within},
      imports_{shared_, mirror_, peers_, claims_, std::move(options.restored)},
      relay_{shared_.who.seed >> 1U} {}

// -- what comes in ----------------------------------------------------------------------------------------------------

void member::receive(const std::string& node, packet what) {
  auto* from = peers_.meet(node);
  if (from == nullptr)
    return;
  from->log = what.log;
  if (auto* said = std::get_if<hello>(&what.body)) {
    from->said = std::move(*said);
  } else if (auto* back = std::get_if<answer_passed>(&what.body)) {
    relay_.settle(std::move(*back));
  } else if (auto* passed = std::get_if<wish_passed>(&what.body)) {
    const auto answer = [this, node, token = passed->token](wish_answer given) {
      out_.send(node, {mirror_.top().name, answer_passed{token, std::move(given)}});
    };
    if (what.log == mirror_.top().name)
      serve(std::move(passed->wanted), answer);
    else
      answer({fate::unavailable, "this node has another copy of the log than the master: try again"});
  }
}

void member::see(const std::string& node, const sight& how) {
  if (auto* one = peers_.meet(node))
    one->seen = how;
}

void member::ask(wish wanted, on_answer answered) {
  if (auto why = imports_.has_backup() ? imports_.hindrance() : ""; !why.empty())
    return answered({fate::unavailable, std::move(why)});
  if (wanted.does == act::recover || wanted.does == act::weigh_recovery)
    return recover(wanted.does == act::recover, std::move(answered));
  if (wanted.does == act::promote || wanted.does == act::demote)
    return answered({fate::refused, "the log is on etcd, so nodes do not vote: any of them can be master"});
  if (writer_ || is_too_large(wanted))
    return serve(std::move(wanted), std::move(answered));
  const auto& present = mirror_.master();
  const auto* leader = present && mirror_.is_following() ? peers_.find(present->node) : nullptr;
  if (leader == nullptr || !leader->seen.is_heard)
    return answered({fate::unavailable, "there is no master: " + why_no_master()});
  if (const auto token = relay_.add(std::move(answered), shared_.now() + shared_.who.limits.stall))
    out_.send(leader->node, {mirror_.top().name, wish_passed{*token, std::move(wanted)}});
}

void member::serve(wish wanted, on_answer answered) {
  if (is_too_large(wanted))
    return answered(too_large_answer());
  if (!writer_ || writer_->is_stalled() || (wanted.does != act::write && !writer_->lease().holds_at(shared_.now())))
    return answered({fate::unavailable, "there is no master: " + why_no_master()});
  if (wanted.does == act::write)
    return writer_->write(std::move(wanted.what), std::move(answered));
  if (wanted.does == act::transfer)
    return hand_over(wanted.node, std::move(answered));
  answered(wanted.does == act::read ? read_answer(mirror_.values(), wanted.what.key, epoch())
                                    : wish_answer{fate::refused, "a master whose log is on etcd cannot do that"});
}

void member::hand_over(const std::string& to, on_answer answered) {
  const auto ranking = peers_.ranking(mirror_.top().name);
  const auto successor = to.empty() && !ranking.empty() ? ranking.front() : to;
  if (successor == shared_.who.node)
    return answered({fate::done, successor + " already has that role", epoch()});
  if (!writer_ || std::ranges::count(ranking, successor) == 0)
    return answered({fate::refused, to.empty()
                                        ? "no other node keeps up with the log"
                                        : to + " is not heard, or does not follow the log: see `cafctl log status`"});
  if (!to.empty() && peers_.find(to)->said.fit.is_draining)
    return answered({fate::refused, to + " is being drained, and would hand over at once"});
  writer_->resign(successor, !peers_.own_fitness().is_draining);
  hold_lease();
  transfer_ = {successor, std::move(answered), shared_.now() + shared_.who.limits.stall};
}

void member::recover(bool is_meant, on_answer answered) {
  const auto state = mirror_.state();
  if (state == mirror_state::unread || shared_.last_failure)
    return answered({fate::unavailable, "a recovery needs etcd, and " + why_no_master()});
  if (state == mirror_state::other_cluster || state == mirror_state::newer_format)
    return answered({fate::refused, diagnosis_.obstacle()});
  if (state == mirror_state::empty)
    return answered({fate::refused, "this node has no log to go on from: ask one that has"});
  if (const auto* witness = state == mirror_state::rolled_back ? nullptr : peers_.witness_of_loss(mirror_.top().name))
    return answered({fate::refused, witness->node + " has a newer log: ask that node"});
  if (!is_meant)
    return answered({fate::done, diagnosis_.recovery(), epoch()});
  imports_.recover("the log is recovered, and the orders of pools are given up. Check `cafctl order ls` and "
                   "`cafctl position ls`, and repeat recent changes of keys, limits and halts",
                   std::move(answered));
}

// -- time -------------------------------------------------------------------------------------------------------------

time_point member::turn() {
  const auto now = shared_.now();
  auto due = imports_.turn();
  shared_.has_known_master = shared_.has_known_master || !master().empty();
  const bool is_hindered = !mirror_.is_following() || imports_.epoch() != 0 || imports_.has_backup() ||
                           diagnosis_.awaited_restore() != nullptr ||
                           peers_.witness_of_loss(mirror_.top().name) != nullptr;
  if (writer_)
    due = std::min(due, writer_->turn());
  follow_claim(is_hindered);
  if (now >= hello_due_)
    review();
  if (!writer_) {
    const auto* other = peers_.stranger(mirror_.top().name);
    const bool awaits_own =
        mirror_.master() && mirror_.master()->incarnation == shared_.who.seed && mirror_.master()->epoch > led_;
    due = std::min(due, claims_.turn(!is_hindered && !awaits_own && (other == nullptr || !other->said.has_leader)));
  } else if (writer_->acting_since() == time_point{} || writer_->is_resigning()) {
    due = std::min(due, writer_->turn());
  }
  hold_lease();
  relay_.expire(now);
  settle_transfer();
  return std::min({due, mirror_.turn(), now + review_every, lease_.holds_at(now) ? lease_.until : due});
}

/// This node leads from when its own claim comes back through the watch, behind all that earlier masters wrote.
void member::follow_claim(bool is_hindered) {
  const auto& present = mirror_.master();
  const bool is_own = present && present->incarnation == shared_.who.seed && present->node == shared_.who.node;
  if (writer_ && (is_hindered || writer_->is_over() || !is_own || present->epoch != led_)) {
    out_.hold(lease_ = {});
    writer_.reset();
  }
  if (writer_ || is_hindered || !mirror_.is_settled() || !is_own || present->epoch <= led_)
    return;
  led_ = present->epoch;
  won_ = claims_.attempt();
  auto& steps = won_.steps;
  if (steps.asked + shared_.who.limits.stall < shared_.now() || steps.asked == time_point{}) // the claim of an import
    won_ = {{}, candidacy::timeout, {}, {}, {shared_.now(), shared_.now(), shared_.now()}};
  steps.voted = steps.committed = shared_.now();
  steps.barrier = writer_.emplace(shared_, mirror_, *present).barrier();
  yield_due_ = shared_.now() + yield_pause / 5;
  hello_due_ = {};
}

void member::hold_lease() {
  const auto granted = writer_ ? writer_->lease() : base::lease{};
  if (granted.epoch != lease_.epoch || granted.until != lease_.until)
    out_.hold(lease_ = granted);
}

void member::review() {
  say_hello();
  if (!writer_)
    return;
  auto ranking = peers_.ranking(mirror_.top().name);
  const bool is_outranked =
      !ranking.empty() && peers_.find(ranking.front())->said.fit.grade() < peers_.own_fitness().grade();
  if (is_outranked && shared_.now() >= yield_due_ && writer_->lease().holds_at(shared_.now())) {
    yield_due_ = shared_.now() + yield_pause;
    writer_->resign(ranking.front(), false);
    hold_lease();
  }
  writer_->rank(std::move(ranking));
}

/// Its id is 0, so that no embedded log gives it a seat.
void member::say_hello() {
  hello_due_ = shared_.now() + hello_every;
  const hello said{0,
                   shared_.who.region,
                   peers_.policy(),
                   static_cast<std::uint64_t>(own_state(shared_, mirror_, imports_)),
                   !master().empty(),
                   mirror_.top().at,
                   peers_.own_fitness()};
  for (const auto& each : peers_.all())
    out_.send(each.node, {mirror_.top().name, said});
}

void member::settle_transfer() {
  if (!transfer_ || (shared_.now() < transfer_->until && master().empty()))
    return;
  const auto open = std::move(*transfer_);
  transfer_.reset();
  if (master() == open.successor)
    open.answered({fate::done, open.successor + " is master", epoch()});
  else
    open.answered({fate::unknown, "that node has not taken over in time"});
}

// -- what it knows ----------------------------------------------------------------------------------------------------

term_number member::epoch() const noexcept {
  return mirror_.master() ? mirror_.master()->epoch : mirror_.top().at.term;
}

std::string_view member::master() const {
  const auto& present = mirror_.master();
  if (writer_)
    return lease_.holds_at(shared_.now()) ? std::string_view{shared_.who.node} : std::string_view{};
  const bool is_acting = present && mirror_.is_following() && mirror_.top().at.term == present->epoch &&
                         present->node != shared_.who.node &&
                         shared_.now() < mirror_.changed_at() + shared_.who.limits.stall;
  return is_acting && peers_.hears_leader(present->epoch) ? std::string_view{present->node} : std::string_view{};
}

node_role member::role_of(std::string_view node) const {
  const auto& ranking = mirror_.top().ranking;
  const auto leader = master();
  if (leader.empty())
    return node_role::standby;
  return node == leader                                ? node_role::master
         : !ranking.empty() && ranking.front() == node ? node_role::hedge
                                                       : node_role::standby;
}

stance member::says() const {
  const auto term = std::max(epoch(), imports_.epoch());
  const bool leads = imports_.epoch() != 0 || (writer_ && !writer_->is_stalled());
  return {term, {}, !leads && !peers_.hears_leader(term), true, leads};
}

std::string member::why_no_master() const {
  for (auto why :
       {diagnosis_.obstacle(), shared_.is_full ? diagnosis_.trouble() : diagnosis_.outage(), imports_.hindrance()})
    if (!why.empty())
      return why;
  if (!mirror_.is_following() || imports_.epoch() != 0)
    return mirror_.state() == mirror_state::unread ? "this node reads the log from etcd"
                                                   : "the log is being written into etcd";
  if (!writer_)
    return "a takeover is under way, or this node is cut off from the master";
  if (writer_->is_resigning())
    return "this node hands over";
  return writer_->acting_since() == time_point{}
             ? "this node has claimed the log, and waits for the end of the lease before"
             : "this node's lease has run out: it stood still, or etcd is too slow for cluster.etcd.lease";
}

seat_status member::seat_of(const peer& one) const {
  const auto& ranking = mirror_.top().ranking;
  seat_status row{{std::hash<std::string>{}(one.node) | 1U, one.node, one.said.region, suffrage::voter},
                  role_of(one.node),
                  one.seen.is_heard,
                  one.said.fit};
  if (const auto place = std::ranges::find(ranking, one.node); place != ranking.end())
    row.rank = place - ranking.begin() + 1;
  row.term = one.seen.says.term;
  row.last = one.said.last;
  return row;
}

log_status member::status() const {
  const auto& who = shared_.who;
  const auto& top = mirror_.top();
  log_status now;
  now.owner = {ownership::latest_format, who.cluster, who.node, (who.seed | 1U) + 2 * mirror_.replacements(), top.name};
  now.wanted = who.wanted;
  now.lease = who.limits.lease;
  now.role = role_of(who.node);
  now.master = master();
  now.why_not = now.master.empty() ? why_no_master() : "";
  now.trouble = imports_.has_backup() ? imports_.hindrance() : "";
  if (now.trouble.empty())
    now.trouble = diagnosis_.trouble();
  const auto* other = peers_.stranger(top.name);
  now.is_split = other != nullptr && other->said.has_leader && top.name.id != 0;
  now.term = epoch();
  now.is_leader = is_leader();
  now.last = top.at;
  now.commit = now.durable = top.at.index;
  now.keys = mirror_.values().size();
  now.bytes = mirror_.values().bytes();
  if (writer_) {
    now.write_took = writer_->write_took();
    now.won.emplace(won_).steps.acting = writer_->acting_since();
  }
  now.seats.push_back(
      seat_of({who.node, top.name, {0, who.region, {}, 0, false, top.at, peers_.own_fitness()}, {true, {}, says()}}));
  for (const auto& each : peers_.all())
    if (!each.said.region.empty())
      now.seats.push_back(seat_of(each));
  std::ranges::sort(now.seats, {}, [](const seat_status& each) { return each.sits.node; });
  now.etcd = {shared_.keys.begin, shared_.etcd.endpoint(), mirror_.revision()};
  return now;
}

} // namespace cafnode::consensus::etcd
