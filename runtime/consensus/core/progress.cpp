#include "runtime/consensus/core/progress.hpp"

#include "runtime/base/points.hpp"
#include "runtime/consensus/log/insist.hpp"

namespace cafnode::consensus {

bool progress::has_news(const replicated_log& log, const tuning& limits) const {
  if (is_probe_due_ || in_flight_.size() >= limits.window)
    return is_probe_due_;
  return sending_ ? offset_ < sending_->values.size() : !is_probing_ && next_ <= log.last().index;
}

template<class Item>
void progress::launch(stamp& sent, const std::vector<Item>& items, std::uint64_t end, duration per_byte) {
  if (!items.empty())
    in_flight_.push_back({end, 0});
  for (const auto& each : items)
    in_flight_.back().bytes += each.weight();
  for (const auto& each : in_flight_)
    sent.lease_ns += static_cast<std::int64_t>(each.bytes) * per_byte.count();
}

message_body progress::next_message(const replicated_log& log, const tuning& limits, stamp sent, duration per_byte) {
  if (!sending_ && next_ <= log.base().index && !CAFNODE_MUTANT(trimmed_entry_sent)) {
    next_ = log.base().index + 1; // only who refuses that is worth a snapshot
    is_probing_ = true;
  }
  is_probe_due_ = false;
  sent.sequence = ++sequence_;
  const bool is_loaded = has_news(log, limits);
  if (sending_) {
    install next{sent, sending_->piece(offset_, is_loaded ? limits.batch_bytes : 0)};
    offset_ += next.piece.values.size();
    launch(next.sent, next.piece.values, offset_, per_byte);
    return next;
  }
  append next{sent, log.position_of(next_ - 1), log.commit(), match_};
  if (is_loaded)
    next.entries = log.batch(next_, limits.batch_bytes);
  next_ += next.entries.size();
  launch(next.sent, next.entries, next_ - 1, per_byte);
  return next;
}

void progress::take(const append_ok& answer, const replicated_log& log) {
  insist(answer.matched <= answer.verified && answer.verified <= log.last().index,
         "a follower acknowledges what was never sent");
  match_ = std::max(match_, answer.matched);
  if (is_probing_ && answer.verified >= (sending_ ? log.base().index : next_ - 1)) {
    probe_from(std::max(match_, answer.verified) + 1);
    is_probing_ = is_probe_due_ = false;
  }
  next_ = std::max(next_, answer.verified + 1);
  if (!sending_)
    arrived(match_);
}

void progress::take(const append_refused& answer, const replicated_log& log) {
  const auto common = log.last_within(answer.hint);
  const bool is_outdated = answer.sent.sequence <= outdated_ || std::min(common.index, answer.hint.index) < match_;
  if (is_outdated && !CAFNODE_MUTANT(every_refusal_trusted))
    return;
  probe_from(common.index + 1);
  if (common.index > answer.hint.index || common.term > answer.hint.term)
    sending_ = std::make_shared<const snapshot>(log.take_snapshot());
  is_probing_ = common != answer.hint;
}

void progress::take(const install_answer& answer) {
  if (!sending_ || answer.at != sending_->at || answer.sent.sequence <= outdated_)
    return;
  if (answer.stage == install_stage::installed)
    return probe_from(std::max(match_, answer.at.index) + 1);
  arrived(answer.has);
  if (answer.stage == install_stage::piece_missed) {
    begin_anew();
    offset_ = answer.has;
  }
}

void progress::give_up(const replicated_log& log) {
  if (sending_)
    probe_from(log.last().index + 1);
}

void progress::probe_from(log_index next) {
  next_ = next;
  is_probing_ = true;
  sending_.reset();
  offset_ = 0;
  begin_anew();
}

void progress::begin_anew() {
  insist(match_ < next_, "what a follower has acknowledged is to be sent again");
  in_flight_.clear();
  outdated_ = sequence_;
  is_probe_due_ = true;
}

void progress::arrived(std::uint64_t end) {
  in_flight_.erase(in_flight_.begin(), std::ranges::upper_bound(in_flight_, end, {}, &flight::end));
}

} // namespace cafnode::consensus
