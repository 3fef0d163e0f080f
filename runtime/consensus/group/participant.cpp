#include "runtime/consensus/group/participant.hpp"

#include "runtime/base/points.hpp"

namespace cafnode::consensus {

participant::participant(participant_options options, kept_state kept, carrier& out, time_point now)
    : options_{std::move(options)},
      out_{out},
      chance_{options_.seed},
      now_{now},
      last_token_{chance_.next() / 2},
      replica_{std::move(kept), options_.limits, chance_.next(), *this, now} {
  if (owner().id == 0)
    begin_empty(options_.has_past);
}

/// Under a new identity: what the one before has promised, nobody knows any more.
void participant::begin_empty(bool has_past) {
  const auto id = CAFNODE_MUTANT(empty_disk_same_identity) ? std::hash<std::string>{}(options_.node) : chance_.next();
  replica_.restart_with(ownership{ownership::latest_format, options_.cluster, options_.node, id | 1U, {}, has_past},
                        now_);
  hello_due_ = {};
}

time_point participant::turn(time_point now) {
  now_ = now;
  if (replica_.has_amnesia()) {
    out_.tell("this node's log is shorter than it has told the master: was it put back from a copy? It is let go, and "
              "the node joins as a learner");
    begin_empty(true);
  }
  if (now_ >= review_due_)
    review();
  const auto due = replica_.turn(now_);
  settle_wishes();
  return std::min({due, review_due_, lease_.holds_at(now_) ? lease_.until : due});
}

// -- what comes in ----------------------------------------------------------------------------------------------------

void participant::receive(const std::string& node, packet what, time_point now) {
  now_ = now;
  auto* from = meet(node);
  if (from == nullptr)
    return;
  from->log = what.log;
  if (auto* said = std::get_if<hello>(&what.body))
    return on_hello(*from, std::move(*said));
  auto* inner = std::get_if<message>(&what.body);
  if (inner != nullptr && inner->to == owner().id && owner().log.id == 0) { // somebody has given it a seat
    auto seated = owner();
    seated.log = what.log;
    replica_.restart_with(std::move(seated), now_);
  }
  if (what.log != owner().log)
    return;
  if (inner != nullptr) {
    identify(*from, inner->from);
    replica_.receive(std::move(*inner), now_);
  } else if (auto* passed = std::get_if<wish_passed>(&what.body)) {
    serve(std::move(passed->wanted), [this, node, token = passed->token](wish_answer answer) {
      post(node, answer_passed{token, std::move(answer)});
    });
  } else if (auto& back = std::get<answer_passed>(what.body); const auto open = passed_.extract(back.token)) {
    if (back.answer.was == fate::done) // sooner than the next heartbeat would say it
      replica_.learn_commit({back.answer.epoch, back.answer.revision});
    open.mapped().answered(std::move(back.answer));
  }
}

void participant::on_hello(neighbour& from, hello said) {
  identify(from, said.id);
  from.said = std::move(said);
  from.said_at = now_;
  if (from.log.id == owner().log.id && from.log.recoveries > owner().log.recoveries && from.said.has_leader &&
      !hears_most()) {
    out_.tell("the log was recovered without this node, as " + from.node + " says: its own copy, up to entry " +
              std::to_string(replica_.log().last().index) + ", is let go, and it joins as a learner");
    begin_empty(true);
  }
}

void participant::see(const std::string& node, const sight& how, time_point now) {
  now_ = now;
  auto* one = meet(node);
  if (one == nullptr)
    return;
  if (one->seen.is_heard)
    one->missed_since = now_;
  else if (now_ - one->missed_since > options_.limits.grace())
    one->heard_since = now_;
  one->seen = {how.is_heard, how.round_trip == duration{} ? one->seen.round_trip : how.round_trip, how.says};
  if (one->said.id != 0)
    replica_.see(one->said.id, one->seen, now_);
}

void participant::look_around(surroundings around) {
  for (const auto& gone : around.forgotten)
    if (const auto* one = find(gone)) {
      replica_.forget(one->said.id);
      neighbours_.erase(neighbours_.begin() + (one - neighbours_.data()));
    }
  for (auto& each : neighbours_)
    each.said.has_leader &= std::ranges::count(around.left, each.node) == 0;
  around_ = std::move(around);
}

void participant::greet(const std::string& node) {
  if (auto* one = meet(node))
    one->is_owed_hello = true;
  review_due_ = {};
}

// -- what goes out ----------------------------------------------------------------------------------------------------

void participant::send(message what) {
  if (const auto* one = find(what.to))
    post(one->node, std::move(what));
  else if (const auto* seated = members().find(what.to))
    post(seated->node, std::move(what));
}

void participant::post(const std::string& node, packet_body body) {
  out_.send(node, {owner().log, std::move(body)});
}

std::uint64_t participant::keep(const record& what) {
  const auto number = out_.keep(what);
  if (std::holds_alternative<ownership>(what) || std::holds_alternative<founding>(what))
    owner_write_ = number;
  return number;
}

void participant::hold(base::lease granted) {
  lease_ = granted.epoch != 0 && elder() == nullptr ? granted : base::lease{};
  out_.hold(lease_);
}

// -- the others -------------------------------------------------------------------------------------------------------

/// Null: there are too many.
participant::neighbour* participant::meet(const std::string& node) {
  if (const auto found = std::ranges::find(neighbours_, node, &neighbour::node); found != neighbours_.end())
    return &*found;
  return neighbours_.size() < 2 * seats_max ? &neighbours_.emplace_back(neighbour{node}) : nullptr;
}

void participant::identify(neighbour& one, member_id id) {
  if (one.said.id == id)
    return;
  replica_.forget(one.said.id);
  replica_.see(id, one.seen, now_);
  one.said = {};
  one.said.id = id;
  one.is_owed_hello = true;
}

const participant::neighbour* participant::find(member_id id) const {
  const auto found = std::ranges::find_if(neighbours_, [id](const neighbour& each) { return each.said.id == id; });
  return found == neighbours_.end() || id == 0 ? nullptr : &*found;
}

const participant::neighbour* participant::find(const std::string& node) const {
  const auto found = std::ranges::find(neighbours_, node, &neighbour::node);
  return found == neighbours_.end() ? nullptr : &*found;
}

bool participant::hears_most() const {
  return members().is_majority([this](member_id each) { return is_heard(each); });
}

bool participant::is_heard(member_id id) const {
  const auto* one = find(id);
  return id == owner().id || (one != nullptr && one->seen.is_heard && (one->log == owner().log || one->log.id == 0));
}

} // namespace cafnode::consensus
