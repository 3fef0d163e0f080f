#include "chaos/group/group_judge.hpp"

#include "runtime/consensus/log/bytes.hpp"
#include "runtime/consensus/log/insist.hpp"
#include "runtime/store/crc32c.hpp"

namespace cafnode::chaos {

using namespace consensus;

namespace {

std::uint64_t sum_of(const consensus::value& one) {
  return one.bytes ? store::crc32c(bytes_of(one)) : 0;
}

bool covers(const replicated_log& log, position at) {
  return at.index < log.base().index || log.has(at);
}

} // namespace

void group_judge::runs(std::size_t who, const replica* core) {
  auto& one = members_[who];
  one = {one.disk, core};
  one.told = one.disk->log.commit();
  insist(core == nullptr || core->term() >= one.disk->pledged.term, "a restart lowers the term");
}

// -- pledges ----------------------------------------------------------------------------------------------------------

void group_judge::votes(member_id voter, term_number term, member_id whom) {
  insist(votes_.try_emplace({voter, term}, whom).first->second == whom, "a member votes twice in a term");
}

void group_judge::sends(std::size_t who, const message& what) {
  const auto& disk = *members_[who].disk;
  insist(!is_lost(what.from), "a member that has lost its disk speaks under its old identity");
  if (std::holds_alternative<vote_ask>(what.body))
    return;
  insist(what.term <= disk.pledged.term, "a message shows a term that the disk does not have");
  if (const auto* vote = std::get_if<vote_granted>(&what.body); vote != nullptr && !vote->asked.is_pre) {
    votes(what.from, what.term, what.to);
    insist(disk.pledged.term > what.term || disk.pledged.vote == what.to, "a vote is not on the disk");
  }
  const auto* ok = std::get_if<append_ok>(&what.body);
  if (ok == nullptr || disk.pledged.term != what.term)
    return;
  insist(ok->matched <= disk.log.last().index, "what is acknowledged is not on the disk");
  for (const auto& each : members_)
    if (each.led == what.term && each.core->term() == what.term && ok->matched >= each.core->log().base().index)
      insist(covers(disk.log, each.core->log().position_of(ok->matched)), "what is acknowledged is not the leader's");
}

// -- the log ----------------------------------------------------------------------------------------------------------

void group_judge::keeps(std::size_t who, const record& what) {
  auto& one = members_[who];
  one.has_changed = true;
  insist(one.core != nullptr || std::holds_alternative<ownership>(what), "a member leads as it starts");
  if (const auto* first = std::get_if<founding>(&what)) {
    insist(leaders_.empty(), "a second log is founded");
    history_ = {{}, {{first->term}, first->term}};
    rosters_[one.told = 1] = first->members;
  } else if (const auto* piece = std::get_if<snapshot_piece>(&what)) {
    insist(!covers(one.core->log(), piece->at), "a snapshot takes the place of a log that reaches as far");
    one.is_restored = true;
    one.told = piece->offset + piece->values.size() == piece->total ? piece->at.index : one.told;
  } else if (const auto* next = std::get_if<pledge>(&what)) {
    const auto& before = one.core->kept().pledged;
    insist(next->term > before.term || before.vote == 0 || before.vote == next->vote, "a vote is taken back");
  } else if (const auto* some = std::get_if<new_entries>(&what)) {
    auto at = one.core->log().position_of(some->first - 1);
    for (const auto& each : some->entries) {
      const auto before = std::exchange(at, {each.term, at.index + 1}).term;
      const auto& known = entries_.try_emplace(at, before, each).first->second;
      insist(known.first == before && known.second == each, "two logs differ up to an entry that both have");
    }
  } else if (one.core != nullptr) {
    insist(std::get<ownership>(what).id == one.core->id(), "a member has lost what it had acknowledged");
  }
}

void group_judge::commits(std::size_t who, position at, const entry& what, effect had) {
  auto& one = members_[who];
  insist(++one.told == at.index, "entries are not applied one after the other");
  if (at.index == history_.size())
    commits_first(*one.core, at, what);
  insist(history_.at(at.index).what == what, "two entries are committed at one index");
  insist(history_[at.index].had == had, "a command has another effect than it should");
}

/// A disk that was lost since may have had it.
void group_judge::commits_first(const replica& by, position at, const entry& what) {
  const auto& log = by.log();
  const auto own = log.position_of(std::max(at.index, log.last_within({by.term() - 1, log.last().index}).index + 1));
  const auto has_it = [&](member_id id) {
    return is_lost(id) || std::ranges::any_of(members_, [&](const member& each) {
             return each.disk->owner.id == id && covers(each.disk->log, own);
           });
  };
  insist(by.plays() == role::leader, "a follower commits what no leader has");
  insist(log.members().is_majority(has_it), "an entry is committed that most disks do not have with one of this term");
  auto& next = history_.emplace_back(committed{what, by.term(), effect::done, history_.back().state});
  if (what.kind == entry_kind::roster)
    rosters_[at.index] = read_as<roster>(what.bytes).value();
  if (what.kind == entry_kind::command)
    apply(next);
}

void group_judge::apply(committed& next) {
  const auto what = read_as<command>(next.what.bytes).value();
  auto& one = values_[what.key];
  if (what.epoch != next.what.term)
    next.had = effect::stale_epoch;
  else if (what.if_revision && *what.if_revision != (one.bytes ? one.revision : 0))
    next.had = effect::conflict;
  if (next.had != effect::done)
    return;
  next.state -= sum_of(std::exchange(one, {what.key, what.bytes, commit()}));
  next.state += sum_of(one);
  insist(!what.bytes || what.key.starts_with("config/") || written_.emplace(*what.bytes, commit()).second,
         "a write is done twice, or although refused");
}

void group_judge::looks_at(std::size_t who) {
  auto& one = members_[who];
  const auto& core = *one.core;
  const auto& log = core.log();
  if (core.plays() == role::leader && std::exchange(one.led, core.term()) != core.term())
    begins_to_lead(core);
  insist(one.told == log.commit(), "a committed entry is not applied");
  if (std::exchange(one.has_changed, false))
    check_roster(log);
  if (!std::exchange(one.is_restored, false))
    return;
  std::uint64_t state = 0;
  for (const auto& each : log.values().all())
    state += sum_of(*each);
  insist(log.commit() <= commit() && state == history_[log.commit()].state, "a state is not what the log adds up to");
  insist(log.position_of(log.commit()).term == history_[log.commit()].what.term, "a snapshot has a wrong term");
}

void group_judge::begins_to_lead(const replica& core) {
  insist(leaders_.insert(core.term()).second, "a term has two leaders");
  votes(core.id(), core.term(), core.id());
  insist(core.log().members().is_majority([&](member_id each) {
    const auto vote = votes_.find({each, core.term()});
    return vote != votes_.end() && vote->second == core.id();
  }),
         "a leader has no majority of votes");
  auto index = commit();
  while (history_[index].in_term >= core.term())
    --index;
  insist(covers(core.log(), {history_[index].what.term, index}), "a leader lacks a committed entry");
}

void group_judge::check_roster(const replicated_log& log) const {
  std::optional<roster> latest;
  for (auto index = log.commit() + 1; index <= log.last().index; ++index) {
    if (log.at(index).kind != entry_kind::roster)
      continue;
    latest = read_as<roster>(log.at(index).bytes);
    insist(history_.back().in_term >= log.at(index).term, "the roster is changed before a commit of that term");
    for (auto before = commit() + 1; before < index; ++before)
      insist(log.at(before).kind != entry_kind::roster, "the roster is changed before its last change is committed");
  }
  insist(log.members() == (latest ? *latest : std::prev(rosters_.upper_bound(log.commit()))->second),
         "the roster in force is not the last one of the log");
}

// -- masters, and what they answer ------------------------------------------------------------------------------------

void group_judge::holds(std::size_t who, base::lease granted, base::time_point now) {
  members_[who].lease = {};
  if (!granted.holds_at(now))
    return;
  insist(!master(now), "two leases overlap");
  insist(std::exchange(acted_, granted.epoch) <= granted.epoch, "a master acts after its successor has");
  insist(history_.back().in_term >= granted.epoch, "a master acts before its barrier is committed");
  members_[who].lease = granted;
}

std::optional<std::size_t> group_judge::master(base::time_point now) const {
  for (std::size_t each = 0; each < members_.size(); ++each)
    if (members_[each].lease.holds_at(now))
      return each;
  return std::nullopt;
}

on_answer group_judge::awaits(const wish& wanted) {
  if (wanted.what.key.starts_with("config/"))
    return [](const wish_answer&) {};
  return [this, wanted, before = acknowledged_[wanted.what.key]](const wish_answer& answer) {
    const bool is_done = answer.was == fate::done;
    if (wanted.does == act::read && is_done && answer.bytes)
      insist(answer.revision >= before && written_[*answer.bytes] == answer.revision, "a read misses an earlier write");
    if (wanted.does != act::write || !wanted.what.bytes || answer.was == fate::unknown)
      return;
    insist(written_[*wanted.what.bytes] == (is_done ? answer.revision : 0), "a writer is told what is not so");
    acknowledged_[wanted.what.key] = std::max(acknowledged_[wanted.what.key], answer.revision);
  };
}

} // namespace cafnode::chaos
