#include "actors/egress/ban_table.hpp"

#include "runtime/consensus/log/bytes.hpp"

#include <algorithm>

namespace cafnode::egress {

namespace {

using std::chrono::milliseconds;

constexpr std::chrono::seconds first_ban{30};
constexpr std::chrono::minutes first_refusal{10};
constexpr std::chrono::hours own_ban_max{1};
constexpr std::chrono::hours asked_ban_max{72};
constexpr std::chrono::hours bans_remembered{1};
constexpr std::chrono::seconds same_ban_end{1};
constexpr std::size_t ban_waiting_max = 256;
constexpr std::size_t stored_ban_bytes = 32;
constexpr std::size_t stored_drain_bytes = 12;

struct stored_ban {
  budget_id budget = 0;
  std::int64_t since_ms = 0;
  std::int64_t until_ms = 0;
  std::uint32_t count = 0;
  std::uint16_t status = 0;
  std::vector<std::string> waiting{};
};

struct stored_drain {
  std::string proxy;
  std::int64_t since_ms = 0;
  bool is_drained = false;
};

/// Later formats append. Each is written only where it has something to add.
struct stored_bans {
  std::uint32_t format = 1;
  std::vector<stored_ban> bans{};
  std::vector<stored_drain> drains{};
  std::string by_rule{};  // format 2
  std::string refusals{}; // format 3
};

template<class Archive>
void fields(Archive& all, stored_ban& of) {
  all(of.budget, of.since_ms, of.until_ms, of.count, of.status, of.waiting);
}

template<class Archive>
void fields(Archive& all, stored_drain& of) {
  all(of.proxy, of.since_ms, of.is_drained);
}

template<class Archive>
void fields(Archive& all, stored_bans& of) {
  all(of.format, of.bans, of.drains);
  if (of.format >= 2)
    all(of.by_rule);
  if (of.format >= 3)
    all(of.refusals);
}

std::int64_t later_than(std::int64_t since_ms, base::moment now) {
  return std::max(since_ms + 1, base::to_unix_ms(now.wall));
}

/// Whether twice this ban is no longer than a first one. Only the exchange's own Retry-After makes a ban so short.
bool was_short(const ban& ended, base::moment now) {
  const milliseconds lasted{base::to_unix_ms((now + (ended.until - now.steady)).wall) - ended.since_ms};
  return !ended.is_refusal() && lasted > milliseconds::zero() && 2 * lasted <= first_ban;
}

} // namespace

bool ban_table::add(budget_id budget, std::uint16_t status, base::duration retry_after, base::moment now) {
  auto& known = bans_[budget];
  const bool is_running = known.until > now.steady;
  const auto asked = std::min<base::duration>(retry_after, asked_ban_max);
  if (is_running && now.steady + asked <= known.until)
    return false;
  if (!is_running)
    known.waiting.clear();
  if (!is_running && known.count != 0 && asked <= base::duration::zero() && was_short(known, now))
    known.count = 0; // doubling is for a wait that was guessed too short
  known.status = status;
  const base::duration first = known.is_refusal() ? first_refusal : first_ban;
  const auto own = std::min<base::duration>(first * (1U << std::min(known.count, 8U)), own_ban_max);
  known.until = now.steady + (asked > base::duration::zero() ? asked : own);
  known.since_ms = later_than(known.since_ms, now);
  known.count += is_running ? 0 : 1;
  ++version_;
  return !is_running;
}

void ban_table::lift(budget_id budget, base::moment now) {
  if (const auto found = bans_.find(budget); found == bans_.end() || found->second.until <= now.steady)
    return;
  auto& known = bans_.at(budget);
  known.until = now.steady;
  known.since_ms = later_than(known.since_ms, now);
  ++version_;
}

const ban* ban_table::find(budget_id budget, base::time_point now) const {
  if (const auto* ruled = by_rule_.latest(budget); ruled != nullptr && ruled->runs_at(now))
    return ruled;
  const auto found = bans_.find(budget);
  return found != bans_.end() && found->second.holds_at(now) ? &found->second : nullptr;
}

void ban_table::add_waiting(budget_id budget, const std::string& connection, base::time_point now) {
  by_rule_.add_waiting(budget, connection, now);
  if (const auto* known = find(budget, now);
      known != nullptr && !known->is_by_rule && known->waiting.size() < ban_waiting_max)
    version_ += bans_.at(budget).waiting.insert(connection).second ? 1U : 0U;
}

budget_id ban_table::awaited_by(std::string_view connection, base::time_point now) const {
  const auto found = std::ranges::find_if(
      bans_, [&](const auto& each) { return each.second.holds_at(now) && each.second.waiting.contains(connection); });
  return found == bans_.end() ? by_rule_.awaited_by(connection, now) : found->first;
}

bool ban_table::set_drained(const std::string& proxy, bool is_drained, base::moment now) {
  const auto drained = std::ranges::count_if(drains_, [](const auto& each) { return each.second.is_drained; });
  if (is_drained && !this->is_drained(proxy) && static_cast<std::size_t>(drained) >= drains_max)
    return false;
  auto& known = drains_[proxy];
  known = {later_than(known.since_ms, now), is_drained};
  ++version_;
  trim_drains();
  return true;
}

/// The oldest that were undone go first.
void ban_table::trim_drains() {
  while (drains_.size() > drains_max)
    drains_.erase(std::ranges::min_element(drains_, {}, [](const auto& each) {
      return std::pair{each.second.is_drained, each.second.since_ms};
    }));
}

bool ban_table::is_drained(std::string_view proxy) const {
  const auto found = drains_.find(proxy);
  return found != drains_.end() && found->second.is_drained;
}

void ban_table::forget_old(base::time_point now) {
  by_rule_.forget_old(now);
  refusals_.forget_old(now);
  std::erase_if(bans_, [now](const auto& each) { return now - each.second.until > bans_remembered; });
}

std::string ban_table::written(base::moment now) const {
  stored_bans made;
  made.by_rule = by_rule_.written(now);
  made.refusals = refusals_.written(now);
  made.format = !made.refusals.empty() ? 3 : made.by_rule.empty() ? 1 : 2;
  for (const auto& [proxy, each] : drains_)
    made.drains.push_back({proxy, each.since_ms, each.is_drained});
  for (const auto& [budget, each] : bans_) {
    const auto left = std::chrono::ceil<milliseconds>(each.until - now.steady).count();
    // `since_ms` may come from a clock that is ahead, and readers count from it then.
    const auto from_ms = left > 0 ? std::max(each.since_ms, base::to_unix_ms(now.wall)) : base::to_unix_ms(now.wall);
    made.bans.push_back({budget, each.since_ms, from_ms + left, each.count, each.status});
    if (left > 0)
      made.bans.back().waiting.assign(each.waiting.begin(), each.waiting.end());
  }
  std::ranges::stable_sort(made.bans, {}, [](const auto& each) {
    return std::pair{each.waiting.empty(), -each.until_ms};
  });
  std::size_t bytes = made.by_rule.size() + made.refusals.size();
  for (const auto& each : made.drains)
    bytes += each.proxy.size() + stored_drain_bytes;
  std::erase_if(made.bans, [&bytes](const stored_ban& each) {
    bytes += stored_ban_bytes;
    for (const auto& name : each.waiting)
      bytes += name.size() + 1;
    return bytes > written_bytes_max;
  });
  return consensus::bytes_of(made);
}

bool ban_table::merge(std::string_view bytes, base::moment now, base::duration clock_error) {
  const auto read = consensus::read_as<stored_bans>(bytes);
  if (!read)
    return false;
  const auto now_ms = base::to_unix_ms(now.wall);
  for (const auto& each : read->bans) {
    // No longer than it was meant to last, whatever the clock has done since.
    const auto from_ms = std::clamp<std::int64_t>(each.since_ms, now_ms, now_ms + milliseconds{asked_ban_max}.count());
    const auto until_ms = std::clamp<std::int64_t>(each.until_ms, 0, from_ms + milliseconds{asked_ban_max}.count());
    if (const milliseconds left{until_ms - from_ms}; left > -bans_remembered)
      merge_ban(each.budget,
                {each.since_ms, now.steady + left, each.count, each.status, {each.waiting.begin(), each.waiting.end()}},
                clock_error);
  }
  for (const auto& each : read->drains)
    if (auto& known = drains_[each.proxy];
        std::pair{each.since_ms, each.is_drained} > std::pair{known.since_ms, known.is_drained}) {
      known = {each.since_ms, each.is_drained};
      ++version_;
    }
  trim_drains();
  const bool are_refusals_whole = read->refusals.empty() || refusals_.merge(read->refusals, now);
  return (read->by_rule.empty() || by_rule_.merge(read->by_rule, now)) && are_refusals_whole;
}

/// Two nodes may hear a ban at once. A later ban never shortens an earlier one; only a refusal can be lifted.
/// An end that is only a little later is waited for but not passed on: each copy would add the error of a clock to it.
void ban_table::merge_ban(budget_id budget, ban other, base::duration clock_error) {
  auto& known = bans_[budget];
  const bool is_longer =
      !other.is_refusal() && other.until > known.until + same_ban_end && other.since_ms != known.since_ms;
  if (other.since_ms > known.since_ms || is_longer) {
    const bool keeps_end = known.count != 0 && !known.is_refusal() && known.until > other.until;
    known.until = keeps_end ? known.until : other.until;
    known.status = keeps_end ? known.status : other.status;
    known.since_ms = std::max(known.since_ms, other.since_ms);
    known.count = std::max(known.count, other.count);
    ++version_;
  }
  if (!other.is_refusal() && other.until <= known.until + same_ban_end)
    known.held_until = std::max(known.held_until, other.until + clock_error);
  for (const auto& name : other.waiting)
    if (known.waiting.size() < ban_waiting_max && other.until + same_ban_end >= known.until)
      known.waiting.insert(name);
}

} // namespace cafnode::egress
