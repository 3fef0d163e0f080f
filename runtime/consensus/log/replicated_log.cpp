#include "runtime/consensus/log/replicated_log.hpp"

#include "runtime/base/points.hpp"
#include "runtime/consensus/log/bytes.hpp"
#include "runtime/consensus/log/insist.hpp"

namespace cafnode::consensus {

bool is_understood(const entry& one) {
  switch (one.kind) {
  case entry_kind::barrier:
    return true;
  case entry_kind::pulse:
    return read_as<std::vector<member_id>>(one.bytes).has_value();
  case entry_kind::roster:
    return read_as<roster>(one.bytes).has_value();
  case entry_kind::command:
    return read_as<command>(one.bytes).has_value();
  }
  return false;
}

replicated_log::replicated_log(const snapshot& from)
    : base_{from.at},
      last_{from.at},
      commit_{from.at.index},
      rosters_{{from.at.index, from.members}},
      values_{from.values, from.at.index} {}

position replicated_log::position_of(log_index index) const {
  return index == base_.index ? base_ : position{at(index).term, index};
}

const entry& replicated_log::at(log_index index) const {
  insist(index > base_.index && index <= last_.index, "an entry is needed that is not in the log");
  return entries_[index - base_.index - 1];
}

bool replicated_log::has(position wanted) const {
  return wanted.index >= base_.index && wanted.index <= last_.index && position_of(wanted.index) == wanted;
}

position replicated_log::last_within(position limit) const {
  const auto fitting = std::ranges::upper_bound(entries_, limit.term, {}, &entry::term) - entries_.begin();
  return position_of(std::clamp(limit.index, base_.index, base_.index + static_cast<log_index>(fitting)));
}

std::vector<entry> replicated_log::batch(log_index first, std::size_t bytes) const {
  std::vector<entry> some;
  for (std::size_t used = 0; first <= last_.index; ++first) {
    if (const auto& next = at(first); some.empty() || used + next.weight() <= bytes)
      used += some.emplace_back(next).weight();
    else if (!CAFNODE_MUTANT(large_entry_skipped))
      break;
  }
  return some;
}

const roster& replicated_log::members() const noexcept {
  return is_changing() && !CAFNODE_MUTANT(roster_when_applied) ? rosters_.back().second : committed_members();
}

snapshot replicated_log::take_snapshot() const {
  const auto term = CAFNODE_MUTANT(snapshot_of_latest_term) ? last_.term : position_of(commit_).term;
  return {{term, commit_}, CAFNODE_MUTANT(snapshot_of_latest_roster) ? members() : committed_members(), values_.all()};
}

void replicated_log::append(entry next) {
  insist(next.term >= last_.term, "an entry is of an earlier term than the one before it");
  last_ = {next.term, last_.index + 1};
  if (next.kind == entry_kind::roster)
    rosters_.emplace_back(last_.index, read_as<roster>(next.bytes).value());
  uncommitted_bytes_ += next.weight();
  entries_.push_back(std::move(next));
}

void replicated_log::cut_from(log_index first) {
  insist(first > commit_, "a committed entry is to be replaced");
  last_ = position_of(first - 1);
  for (; base_.index + entries_.size() >= first; entries_.pop_back())
    uncommitted_bytes_ -= entries_.back().weight();
  while (rosters_.back().first >= first && !CAFNODE_MUTANT(cut_roster_stays))
    rosters_.pop_back();
}

effect replicated_log::commit_next() {
  const auto& next = at(commit_ + 1);
  ++commit_;
  uncommitted_bytes_ -= next.weight();
  committed_bytes_ += next.weight();
  switch (next.kind) {
  case entry_kind::barrier:
    ranking_.clear();
    break;
  case entry_kind::pulse:
    ranking_ = read_as<std::vector<member_id>>(next.bytes).value();
    break;
  case entry_kind::roster:
    rosters_.erase(rosters_.begin());
    break;
  case entry_kind::command:
    return values_.apply(read_as<command>(next.bytes).value(), {next.term, commit_});
  }
  return effect::done;
}

void replicated_log::trim(std::size_t bytes) {
  for (; committed_bytes_ > bytes; entries_.pop_front()) {
    committed_bytes_ -= entries_.front().weight();
    base_ = {entries_.front().term, base_.index + 1};
  }
}

} // namespace cafnode::consensus
