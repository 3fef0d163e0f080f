#include "runtime/consensus/etcd/log_mirror.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <map>

namespace cafnode::consensus::etcd {

namespace {

constexpr duration silence_max = pulse_every * 5 / 2;
constexpr std::chrono::milliseconds retry_after{100};
constexpr std::chrono::seconds damaged_retry_after{5}; // each try reads all values
constexpr std::size_t tampered_max = 10'000;
constexpr std::size_t history_bytes_max = std::size_t{512} << 20U; // a quarter of etcd's default quota

} // namespace

log_mirror::log_mirror(context& shared, duration compaction_within)
    : shared_{shared},
      reader_{shared},
      watch_{shared},
      probe_{shared},
      master_key_{shared.keys.master},
      changed_at_{shared.now()},
      compaction_within_{compaction_within} {}

time_point log_mirror::turn() {
  if (!reader_.is_reading() && shared_.now() >= read_due_)
    read();
  if (is_following() && (shared_.now() >= probe_due_ || bytes_since_mark_ >= history_bytes_max))
    check_compaction();
  return reader_.is_reading() ? time_point::max() : read_due_;
}

void log_mirror::reload() {
  watch_.cancel();
  needs_values_ = true;
  read_due_ = {};
}

// -- reading ----------------------------------------------------------------------------------------------------------

/// A master's own commits go on meanwhile, so what is read is compared with what was known before.
void log_mirror::read() {
  watch_.cancel();
  reader_.read(
      [this, before = top_.sequence](const prefix_content& found) {
        return judge(found, before) == mirror_state::following && !can_resume(found);
      },
      [this, before = top_.sequence](base::result<prefix_content, failure> found) {
        read_due_ = shared_.now() + retry_after;
        if (found)
          take_content(found.value(), judge(found.value(), before));
      });
}

mirror_state log_mirror::judge(const prefix_content& found, std::uint64_t sequence_before) const {
  const auto claimed = read_claim(found.master.value);
  const auto& top = found.top;
  if ((top && top->cluster != shared_.who.cluster) || (!top && claimed && claimed->cluster != shared_.who.cluster))
    return mirror_state::other_cluster;
  if (top && top->format > latest_format)
    return mirror_state::newer_format;
  if (!top && !has_log())
    return found.has_values || found.head_key.revision != 0 ? mirror_state::damaged : mirror_state::empty;
  if (!has_log())
    return mirror_state::following;
  if (!top || top->name.id != top_.name.id || top->name < top_.name)
    return mirror_state::rolled_back;
  const bool went_back = state_ == mirror_state::rolled_back || top->sequence < sequence_before;
  return top->name == top_.name && went_back ? mirror_state::rolled_back : mirror_state::following;
}

/// Whether a watch from where the last one ended will bring all that differs. One that has brought nothing is not
/// tried again: etcd sends up to 1,000 revisions in one message, which may be too large or too slow.
bool log_mirror::can_resume(const prefix_content& found) const {
  const auto is_known = [this](revision_number read, revision_number known) {
    return read == known || read > watched_;
  };
  return is_following() && !needs_values_ && resumed_from_ != watched_ && found.revision >= watched_ && found.top &&
         found.top->name == top_.name && is_known(found.master.revision, master_key_.revision) &&
         is_known(found.head_key.revision, head_revision_);
}

void log_mirror::take_content(const prefix_content& found, mirror_state verdict) {
  last_read_ = found.top;
  if (verdict == mirror_state::following && !found.is_complete) {
    resumed_from_ = found.head_key.revision > watched_ ? watched_ : 0;
    return watch();
  }
  const bool is_newer = found.top && (found.top->name != top_.name || found.top->sequence > top_.sequence);
  const bool is_intact = verdict == mirror_state::following && found.is_intact();
  state_ = verdict == mirror_state::following && is_newer && !is_intact ? mirror_state::damaged : verdict;
  take_master(found.master);
  if (!is_following() || is_newer || (found.top && found.top->sequence == top_.sequence))
    if (std::exchange(head_revision_, found.head_key.revision) != found.head_key.revision)
      changed_at_ = shared_.now();
  if (!is_following() || !found.top) {
    read_due_ = shared_.now() + (found.is_complete ? damaged_retry_after : pulse_every);
    return;
  }
  if (is_newer) {
    // Whoever has read the same values goes on, and so sees the leap and reports it.
    if (has_log() && found.top->name != top_.name && !differing_keys(found.values, values_.all()).empty())
      ++replacements_;
    top_ = *found.top;
    values_ = value_table{found.values, top_.at.index};
  }
  const auto differing = is_intact ? std::vector<std::string>{} : found.differences_to(values_.all());
  tampered_ = {differing.begin(), differing.end()};
  needs_values_ = false;
  watched_ = found.revision;
  watch();
}

void log_mirror::take_master(key_value stored) {
  if (stored.is_deleted)
    stored = {stored.key};
  if (stored == master_key_)
    return;
  master_ = read_claim(stored.value);
  master_key_ = std::move(stored);
  changed_at_ = shared_.now();
}

// -- following --------------------------------------------------------------------------------------------------------

/// A member without a quorum says nothing, so a watch that brings no pulse is replaced.
void log_mirror::watch() {
  read_due_ = shared_.now() + silence_max;
  const auto on_events = [this](const std::vector<key_value>& events) {
    read_due_ = shared_.now() + silence_max;
    for (auto from = events.begin(); from != events.end();) {
      const auto to =
          std::find_if(from, events.end(), [from](const auto& each) { return each.revision != from->revision; });
      if (!take_revision({from, to}))
        return reload();
      watched_ = from->revision;
      from = to;
    }
  };
  const auto on_end = [this](const failure& why) {
    needs_values_ = needs_values_ || why.is == failure::kind::compacted;
    read_due_ = shared_.now() + retry_after;
  };
  shared_.etcd.watch({shared_.keys.begin, shared_.keys.end, watched_ + 1,
                      watch_.guarded<std::vector<key_value>>(on_events), watch_.guarded<failure>(on_end)});
}

/// False: it does not follow from what is known.
bool log_mirror::take_revision(std::span<const key_value> events) {
  const auto& keys = shared_.keys;
  const auto stored_head = std::ranges::find(events, keys.head, &key_value::key);
  const bool is_of_master = stored_head != events.end();
  if (is_of_master && stored_head->revision > head_revision_ && !take_head(*stored_head, events))
    return false;
  for (const auto& each : events) {
    bytes_since_mark_ += each.key.size() + each.value.size();
    if (each.key == keys.master)
      take_master(each);
    else if (each.key.starts_with(keys.values) && !is_of_master)
      tampered_.insert(each.key.substr(keys.values.size()));
    else if (each.key.starts_with(keys.values) && !tampered_.empty())
      tampered_.erase(each.key.substr(keys.values.size()));
  }
  return is_of_master || tampered_.size() <= tampered_max;
}

bool log_mirror::take_head(const key_value& stored, std::span<const key_value> events) {
  const auto next = read_head(stored.value);
  if (!next || next->format > latest_format || next->name != top_.name ||
      (next->sequence != top_.sequence + 1 && !CAFNODE_MUTANT(etcd_gap_ignored)))
    return false;
  if (!master_ || master_->epoch != next->at.term) // the watch has left its claim out
    return false;
  std::map<log_index, shared_value> written;
  for (const auto& each : events)
    if (auto one = each.key.starts_with(shared_.keys.values) ? read_value(shared_.keys, each) : nullptr)
      written.emplace(one->revision, std::move(one));
  std::vector<command> commands;
  auto index = next->at.index - next->steps.size();
  for (const auto& each : next->steps) {
    const auto found = written.find(++index);
    if (each.is_put && found == written.end())
      return false;
    commands.push_back({next->at.term, each.key});
    if (each.is_put || each.is_emptying)
      commands.back().bytes = each.is_put ? found->second->bytes : "";
  }
  commit(*next, std::move(commands), stored.revision);
  return true;
}

void log_mirror::commit(const head& next, std::vector<command> commands, revision_number revision) {
  if (next.name != top_.name || next.sequence <= top_.sequence)
    return;
  auto index = next.at.index - commands.size();
  for (auto& each : commands)
    values_.apply(std::move(each), {next.at.term, ++index});
  top_ = next;
  head_revision_ = revision;
  changed_at_ = shared_.now();
  shared_.is_full = false;
  shared_.last_failure.reset();
}

/// By whether an old revision can still be read.
void log_mirror::check_compaction() {
  const auto mark = [this] {
    marked_ = watched_;
    lacks_compaction_ = false;
    probe_due_ = shared_.now() + compaction_within_;
  };
  bytes_since_mark_ = 0;
  if (marked_ == 0 || marked_ > watched_)
    return mark();
  probe_due_ = shared_.now() + compaction_within_ / 30;
  shared_.etcd.transact({{}, {{operation::kind::get, shared_.keys.absent, {}, {}, marked_}}}, bulk_timeout,
                        probe_.guarded<outcome>([this, mark](const outcome& answer) {
                          if (answer)
                            lacks_compaction_ = true;
                          else if (answer.fault().is == failure::kind::compacted)
                            mark();
                        }));
}

} // namespace cafnode::consensus::etcd
