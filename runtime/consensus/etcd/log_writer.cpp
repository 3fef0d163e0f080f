#include "runtime/consensus/etcd/log_writer.hpp"

#include "runtime/base/points.hpp"
#include "runtime/consensus/etcd/batch_builder.hpp"
#include "runtime/consensus/group/command_answer.hpp"

#include <algorithm>

namespace cafnode::consensus::etcd {

namespace {

constexpr std::chrono::milliseconds resend_after{20};
constexpr unsigned resend_doublings_max = 4;

std::size_t weight_of(const command& what) {
  return what.key.size() + (what.bytes ? what.bytes->size() : 0);
}

} // namespace

log_writer::log_writer(context& shared, log_mirror& mirror, claim own)
    : shared_{shared},
      mirror_{mirror},
      own_{std::move(own)},
      fence_{unchanged(mirror.master_key())},
      calls_{shared},
      batch_calls_{shared},
      ahead_{mirror.values()},
      based_on_{mirror.top().name, mirror.top().sequence},
      barrier_{shared.now()} {
  const auto open = std::chrono::ceil<duration>(std::chrono::nanoseconds{own_.inherited_ns});
  if (!CAFNODE_MUTANT(etcd_lease_not_awaited))
    barrier_ += open + open / drift_part;
}

log_writer::~log_writer() {
  if (batch_)
    settle_batch(wish_answer{fate::unknown, "the master changed before etcd answered: it may have been done"});
  refuse_waiting(time_point::max(), "the master has just changed: try again");
}

base::lease log_writer::lease() const noexcept {
  if (acting_since_ == time_point{} || resignation_ || is_over_)
    return {};
  const auto& limits = shared_.who.limits;
  return {own_.epoch, std::min(confirmed_ + limits.lease - limits.lease / drift_part, pulsed_ + limits.stall)};
}

bool log_writer::is_stalled() const {
  return shared_.now() - std::max(pulsed_, barrier_) >= shared_.who.limits.stall;
}

duration log_writer::write_took() const {
  return std::max(write_took_, batch_ ? shared_.now() - batch_->first_sent : duration{});
}

void log_writer::write(command what, on_answer answered) {
  if (resignation_)
    return answered({fate::unavailable, "the master is handing over: try again"});
  if (waiting_.size() >= requests_max || waiting_bytes_ >= request_bytes_max)
    return answered({fate::unavailable, "too much waits to be committed: try again"});
  what.epoch = what.epoch == 0 ? own_.epoch : what.epoch;
  waiting_bytes_ += weight_of(what);
  waiting_.push_back({std::move(what), std::move(answered), shared_.now() + shared_.who.limits.stall});
}

void log_writer::resign(std::string successor, bool is_ordered) {
  const bool has_waited = acting_since_ != time_point{};
  resignation_ = {latest_format,        own_.cluster, own_.epoch, {}, 0, has_waited ? 0 : own_.inherited_ns, 0,
                  std::move(successor), is_ordered};
  renew_due_ = {};
  refuse_waiting(time_point::max(), "the master is handing over: try again");
}

void log_writer::refuse_waiting(time_point due_by, const std::string& why) {
  for (; !waiting_.empty() && waiting_.front().until <= due_by; waiting_.pop_front()) {
    waiting_bytes_ -= weight_of(waiting_.front().what);
    waiting_.front().answered({fate::unavailable, why});
  }
}

time_point log_writer::turn() {
  const auto now = shared_.now();
  if (batch_ && mirror_.top().sequence == batch_->top.sequence && mirror_.top().at == batch_->top.at)
    settle_batch(std::nullopt);
  is_over_ = is_over_ || (!batch_ && based_on_ != std::pair{mirror_.top().name, mirror_.top().sequence});
  if (is_over_)
    return now;
  refuse_waiting(now, "etcd takes no writes at the moment: try again");
  if (batch_ && now >= batch_->until)
    for (const auto& each : std::exchange(batch_->answers, {}))
      each.first({fate::unknown, "etcd has not answered in time: it may have been done"});
  const bool is_pulse_due = now >= pulsed_ + pulse_every || acting_since_ == time_point{};
  if (!batch_ && !resignation_ && now >= barrier_ && (is_pulse_due || !waiting_.empty()))
    begin_batch();
  if (batch_ && now >= batch_->send_due)
    send_batch();
  if (now >= renew_due_ && !(resignation_ && batch_))
    resignation_ ? send_resignation() : renew();
  if (batch_ || resignation_)
    return batch_ ? std::min(batch_->send_due, resignation_ ? time_point::max() : renew_due_) : renew_due_;
  return std::min(renew_due_, std::max(barrier_, pulsed_ + pulse_every));
}

/// Several may be under way. One is given up after half a lease, so that another member can still save it.
void log_writer::renew() {
  const auto sent = shared_.now();
  const auto lease = shared_.who.limits.lease;
  renew_due_ = sent + (is_stalled() ? lease : shared_.who.limits.heartbeat());
  transaction wanted{{fence_}, {shared_.keys.barrier()}};
  if (CAFNODE_MUTANT(etcd_renewal_unfenced))
    wanted.conditions.clear();
  calls_.transact(std::move(wanted), lease / 2, [this, sent](const outcome& answer) {
    if (answer && answer.value().has_succeeded)
      confirmed_ = std::max(confirmed_, sent);
    else if (answer)
      is_over_ = true;
  });
}

void log_writer::begin_batch() {
  auto next = mirror_.top();
  next.format = latest_format;
  next.at.term = own_.epoch;
  next.ranking = ranking_;
  batch_builder builder{shared_.keys, ahead_, std::move(next), shared_.operations_max};
  batch made;
  made.first_sent = shared_.now();
  made.until = waiting_.empty() ? time_point::max() : waiting_.front().until;
  for (; !waiting_.empty(); waiting_.pop_front()) {
    auto& first = waiting_.front();
    const auto had = builder.add(first.what);
    if (!had)
      break;
    waiting_bytes_ -= weight_of(first.what);
    made.answers.emplace_back(std::move(first.answered), answer_to(*had, builder.top().at));
  }
  for (const auto& key : mirror_.tampered())
    if (!builder.rewrite(key))
      break;
  made.top = builder.top();
  based_on_.second = made.top.sequence;
  made.commands = builder.take_commands();
  made.wanted = {{fence_, {shared_.keys.head, {}, mirror_.head_revision()}},
                 builder.take_operations(),
                 {{operation::kind::get, shared_.keys.head}}};
  if (CAFNODE_MUTANT(etcd_write_unfenced))
    made.wanted.conditions.clear();
  batch_ = std::move(made);
}

void log_writer::send_batch() {
  batch_->send_due = time_point::max();
  ++batch_->attempts;
  batch_calls_.transact(batch_->wanted, shared_.who.limits.lease,
                        [this](const outcome& answer) { on_written(answer); });
}

/// Without an answer the same transaction is sent again: its conditions let it be committed once at most.
void log_writer::on_written(const outcome& answer) {
  if (!batch_)
    return;
  if (!answer && answer.fault().is_too_long()) {
    // What is ahead of the log has this batch, so the term ends. The next one writes smaller batches.
    constexpr std::size_t operations_min = 4;
    shared_.operations_max = std::max(operations_min, batch_->wanted.on_success.size() / 2);
    is_over_ = true;
    if (batch_->attempts == 1)
      settle_batch(wish_answer{fate::unavailable, "the batch was above etcd's --max-txn-ops: try again"});
    return;
  }
  if (!answer) {
    batch_->send_due = shared_.now() + resend_after * (1U << std::min(batch_->attempts - 1, resend_doublings_max));
    return;
  }
  const auto& said = answer.value();
  const auto* stored = said.find(shared_.keys.head);
  if (said.has_succeeded || (stored != nullptr && stored->value == batch_->wanted.on_success.back().value)) {
    mirror_.commit(batch_->top, std::move(batch_->commands), said.has_succeeded ? said.revision : stored->revision);
    return settle_batch(std::nullopt);
  }
  is_over_ = true;
  if (batch_->attempts == 1)
    settle_batch(wish_answer{fate::unavailable, "the master has just changed: try again"});
  mirror_.reload(); // in case that it was no other master
}

/// Without `instead`, the batch was committed.
void log_writer::settle_batch(std::optional<wish_answer> instead) {
  batch_calls_.cancel();
  auto settled = std::exchange(batch_, std::nullopt);
  if (!settled)
    return;
  if (!instead) {
    pulsed_ = settled->first_sent;
    confirmed_ = std::max(confirmed_, pulsed_);
    write_took_ = shared_.now() - pulsed_;
    acting_since_ = acting_since_ == time_point{} ? shared_.now() : acting_since_;
  }
  for (auto& [answered, answer] : settled->answers)
    answered(instead ? *instead : std::move(answer));
}

void log_writer::send_resignation() {
  const auto lease = shared_.who.limits.lease;
  renew_due_ = shared_.now() + lease;
  calls_.transact({{fence_}, {{operation::kind::put, shared_.keys.master, {}, encoded(resignation_.value_or(own_))}}},
                  lease, [this](const outcome& answer) { is_over_ = is_over_ || answer.has_value(); });
}

} // namespace cafnode::consensus::etcd
