#include "runtime/base/points.hpp"
#include "runtime/consensus/core/replica.hpp"
#include "runtime/consensus/log/insist.hpp"

namespace cafnode::consensus {

/// Whether it comes from the leader of this term. That is a contact, whatever the answer will be.
bool replica::heeds(const message& from, const stamp& sent) {
  if (from.term < term()) {
    send(from.from, stale{});
    return false;
  }
  insist(leader_ == 0 || leader_ == from.from, "a term has two leaders");
  follow(from.from);
  contact_ = now_;
  suspected_.reset();
  is_timer_set_ = false;
  vain_terms_ = 0;
  grant(sent);
  return true;
}

/// The disk has a bound for it, which a restart waits out; with room, so that it is seldom written.
void replica::grant(const stamp& sent) {
  const auto margin = CAFNODE_MUTANT(clocks_trusted) ? -sent.lease_ns / drift_part : sent.lease_ns / drift_part + 1;
  granted_until_ = std::max(granted_until_, now_ + duration{sent.lease_ns + margin});
  if (const auto left = (granted_until_ - now_).count(); left > pledge_.lease_ns || 8 * left < pledge_.lease_ns)
    pledge_.lease_ns = 2 * left;
  if (sent.sent_ns >= latest_.sent_ns)
    latest_ = sent;
}

void replica::on(const message& from, append& what) {
  if (from.term < term() && !reign_ && log().has(what.previous) && CAFNODE_MUTANT(old_leader_heeded))
    return static_cast<void>(take_entries(what));
  const auto contact_before = contact_;
  if (!heeds(from, what.sent))
    return;
  if (what.match > log().last().index) {
    has_amnesia_ = true;
    return;
  }
  const bool is_settled = what.previous.index < log().commit() && !CAFNODE_MUTANT(trimmed_is_a_conflict);
  if (!is_settled && !log().has(what.previous)) {
    insist(what.previous.index > log().commit(), "the leader has another entry where one is committed");
    if (CAFNODE_MUTANT(refusal_is_no_contact))
      contact_ = contact_before;
    return send(leader_, append_refused{what.sent, log().last_within(what.previous)});
  }
  verified_ = std::max({verified_, log().commit(), what.previous.index + what.entries.size()});
  const bool was_idle = writes_.empty();
  const bool has_written = take_entries(what);
  commit_to(std::min(what.commit, CAFNODE_MUTANT(own_tail_committed) ? log().last().index : verified_));
  if (!has_written || !was_idle) // else the end of that write answers
    acknowledge();
}

/// What is there already stays, and so does all behind it. False: nothing was new.
bool replica::take_entries(append& what) {
  auto index = what.previous.index + 1;
  auto fresh = what.entries.begin();
  const auto is_there = [&] {
    return index <= log().base().index ||
           (log().has({fresh->term, index}) && (index <= log().commit() || !CAFNODE_MUTANT(always_truncates)));
  };
  for (; fresh != what.entries.end() && is_there(); ++fresh)
    ++index;
  what.entries.erase(what.entries.begin(), fresh);
  if (what.entries.empty())
    return false;
  keep_pledge();
  if (index <= log().last().index && !CAFNODE_MUTANT(completion_by_index))
    writes_.outdate_after(index - 1);
  keep(new_entries{index, log().commit(), std::move(what.entries)});
  return true;
}

void replica::acknowledge() {
  const auto verified = CAFNODE_MUTANT(own_tail_acknowledged) ? log().last().index : verified_;
  const auto durable = CAFNODE_MUTANT(acknowledged_before_sync) ? verified : writes_.durable();
  send(leader_, append_ok{latest_, verified, std::min(verified, durable)});
}

void replica::on(const message& from, install& what) {
  const auto at = what.piece.at;
  if (from.term < term() && CAFNODE_MUTANT(stale_snapshot_acknowledged))
    return send(from.from, append_ok{what.sent, at.index, at.index});
  if (!heeds(from, what.sent))
    return;
  if (log().has(at) && !CAFNODE_MUTANT(matching_tail_dropped))
    commit_to(at.index);
  const auto so_far = [&] {
    return kept_.arriving.at == at || CAFNODE_MUTANT(snapshots_mixed) ? kept_.arriving.values.size() : 0;
  };
  const bool is_needed = at.index > (CAFNODE_MUTANT(old_snapshot_installed) ? log().base().index : log().commit());
  const bool is_next = what.piece.offset == so_far();
  const bool is_last = what.piece.offset + what.piece.values.size() == what.piece.total;
  if (is_needed && is_next && (is_last || !what.piece.values.empty())) {
    keep_pledge();
    if (is_last)
      writes_.outdate_after(std::max(verified_, log().commit()));
    keep(std::move(what.piece));
  }
  const auto stage = is_next ? install_stage::under_way : install_stage::piece_missed;
  send(leader_, install_answer{what.sent, at, at.index <= log().commit() ? install_stage::installed : stage, so_far()});
}

} // namespace cafnode::consensus
