#include "actors/egress/ban_table.hpp"

#include "migrate/proxies/old_proxies.hpp"
#include "runtime/consensus/log/bytes.hpp"

#include <algorithm>

namespace cafnode::egress {

namespace {

using std::chrono::milliseconds;

constexpr std::size_t stored_ban_bytes = 40;
constexpr std::size_t stored_drain_bytes = 12;

struct stored_ban {
  budget_id budget = 0;
  std::int64_t since_ms = 0;
  std::int64_t until_ms = 0;
  std::uint32_t count = 0;
  std::uint16_t status = 0;
  std::vector<std::string> waiting{};
  bool is_lifted = false;
};

/// Bans by a venue's rules are stored in a list of their own, which can say that one is lifted.
struct stored_ruled_ban : stored_ban {};

struct stored_drain {
  std::string proxy;
  std::int64_t since_ms = 0;
  bool is_drained = false;
};

/// Later formats append.
struct stored_bans {
  std::uint32_t format = 3;
  std::vector<stored_ban> bans{};
  std::vector<stored_drain> drains{};
  std::string by_rule{};
  std::string refusals{};
};

template<class Archive>
void fields(Archive& all, stored_ban& of) {
  all(of.budget, of.since_ms, of.until_ms, of.count, of.status, of.waiting);
}

template<class Archive>
void fields(Archive& all, stored_ruled_ban& of) {
  all(of.budget, of.since_ms, of.until_ms, of.count, of.status, of.is_lifted, of.waiting);
}

template<class Archive>
void fields(Archive& all, stored_drain& of) {
  all(of.proxy, of.since_ms, of.is_drained);
}

template<class Archive>
void fields(Archive& all, stored_bans& of) {
  all(of.format, of.bans, of.drains, of.by_rule, of.refusals);
}

std::int64_t later_than(std::int64_t since_ms, base::moment now) {
  return std::max(since_ms + 1, base::to_unix_ms(now.wall));
}

stored_ban stored_form(budget_id budget, const ban& one, base::moment now) {
  const auto now_ms = base::to_unix_ms(now.wall);
  const auto left = std::chrono::ceil<milliseconds>(one.until - now.steady).count();
  // `since_ms` may come from a clock that is ahead, and readers count from it then.
  const auto until_ms = (left > 0 ? std::max(one.since_ms, now_ms) : now_ms) + left;
  stored_ban made{budget,       one.since_ms, one.is_lifted && !one.is_by_rule ? one.since_ms : until_ms,
                  one.count,    one.status,   {},
                  one.is_lifted};
  if (one.runs_at(now.steady))
    made.waiting.assign(one.waiting.begin(), one.waiting.end());
  return made;
}

/// None: it ended too long ago.
std::optional<ban> ban_of(const stored_ban& stored, bool is_by_rule, base::moment now) {
  constexpr std::uint16_t status_warning = 429;
  constexpr std::int64_t lifted_within_ms = 1000;
  const auto now_ms = base::to_unix_ms(now.wall);
  // No longer than it was meant to last, whatever the clock has done since.
  const auto from_ms = std::clamp(stored.since_ms, now_ms, now_ms + ban::lasts_max.count());
  const auto until_ms = std::clamp<std::int64_t>(stored.until_ms, 0, from_ms + ban::lasts_max.count());
  const milliseconds left{until_ms - from_ms};
  if (left <= -ban::remembered_for)
    return std::nullopt;
  ban made{stored.since_ms, now.steady + left,    std::max(stored.count, 1U), stored.status, {},
           is_by_rule,      now_ms + left.count()};
  made.is_lifted = stored.is_lifted || (made.is_refusal() && until_ms - lifted_within_ms < stored.since_ms);
  // This node has not waited that warning out: a clock that is behind makes the running one look like an earlier one.
  if (is_by_rule && stored.status == status_warning && left.count() <= 0)
    made.count = 0;
  const milliseconds age{now_ms - std::clamp<std::int64_t>(stored.since_ms, 0, now_ms)};
  made.tries_from = made.is_lifted ? now.steady - std::min<milliseconds>(age, ban::remembered_for) : made.until;
  for (const auto& name : stored.waiting)
    if (made.waiting.size() < ban::waiting_max)
      made.waiting.insert(name);
  return made;
}

} // namespace

bool ban_table::add(budget_id budget, std::uint16_t status, base::duration retry_after, base::moment now,
                    const venues::address_rules& rules) {
  auto& known = bans_[budget];
  const bool is_new = !known.runs_at(now.steady);
  version_ += known.renew(rules, status, retry_after, now) ? 1U : 0U;
  return is_new;
}

bool ban_table::lift(budget_id budget, base::moment now) {
  const auto found = bans_.find(budget);
  if (found == bans_.end() || !found->second.runs_at(now.steady))
    return false;
  auto& known = found->second;
  known.since_ms = later_than(known.since_ms, now);
  known.is_lifted = true;
  known.tries_from = now.steady;
  ++version_;
  return true;
}

const ban* ban_table::find(budget_id budget, base::time_point now) const {
  const auto found = bans_.find(budget);
  return found != bans_.end() && found->second.holds_at(now) ? &found->second : nullptr;
}

const ban* ban_table::latest(budget_id budget) const {
  const auto found = bans_.find(budget);
  return found != bans_.end() && found->second.is_by_rule ? &found->second : nullptr;
}

void ban_table::set_tried(budget_id budget, first_try how, base::time_point now) {
  const auto found = bans_.find(budget);
  if (found != bans_.end() && !found->second.runs_at(now) && found->second.tried != first_try::passed)
    found->second.tried = how;
}

void ban_table::add_waiting(budget_id budget, const std::string& connection, base::time_point now) {
  if (const auto* known = find(budget, now); known != nullptr && known->waiting.size() < ban::waiting_max)
    version_ += bans_.at(budget).waiting.insert(connection).second ? 1U : 0U;
}

budget_id ban_table::awaited_by(std::string_view connection, base::time_point now) const {
  const auto found = std::ranges::find_if(
      bans_, [&](const auto& each) { return each.second.holds_at(now) && each.second.waiting.contains(connection); });
  return found == bans_.end() ? 0 : found->first;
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

  refusals_.forget_old(now);
  std::erase_if(bans_, [now](const auto& each) { return now - each.second.until > ban::remembered_for; });
}

std::string ban_table::written(base::moment now) const {
  stored_bans made;
  made.refusals = refusals_.written(now);
  std::size_t bytes = made.refusals.size();
  for (const auto& [proxy, each] : drains_) {
    made.drains.push_back({proxy, each.since_ms, each.is_drained});
    bytes += proxy.size() + stored_drain_bytes;
  }
  std::vector<stored_ban> all;
  for (const auto& [budget, each] : bans_)
    all.push_back(stored_form(budget, each, now));
  std::ranges::stable_sort(all, {}, [](const auto& each) { return std::pair{each.waiting.empty(), -each.until_ms}; });
  // The bans get three quarters of the room at most, and the names of waiting connections get the rest.
  all.resize(std::min(all.size(), (written_bytes_max - std::min(bytes, written_bytes_max)) * 3 / 4 / stored_ban_bytes));
  bytes += all.size() * stored_ban_bytes;
  std::vector<stored_ruled_ban> by_rule;
  for (auto& each : all) {
    std::erase_if(each.waiting,
                  [&bytes](const std::string& name) { return (bytes += name.size() + 2) > written_bytes_max; });
    if (bans_.at(each.budget).is_by_rule)
      by_rule.push_back({std::move(each)});
    else
      made.bans.push_back(std::move(each));
  }
  made.by_rule = by_rule.empty() ? std::string{} : consensus::bytes_of(by_rule);
  return consensus::bytes_of(made);
}

bool ban_table::merge(std::string_view bytes, base::moment now, base::duration clock_error) {
  const auto read = consensus::read_as<stored_bans>(migrate::converted_bans(bytes));
  if (!read)
    return false;
  const auto take = [&](const auto& list, bool is_by_rule) {
    for (const auto& each : list)
      if (auto other = ban_of(each, is_by_rule, now))
        version_ += bans_[each.budget].merge(std::move(*other), now.steady, clock_error) ? 1U : 0U;
  };
  take(read->bans, false);
  const auto by_rule = consensus::read_as<std::vector<stored_ruled_ban>>(read->by_rule);
  if (by_rule)
    take(*by_rule, true);
  for (const auto& each : read->drains)
    if (auto& known = drains_[each.proxy];
        std::pair{each.since_ms, each.is_drained} > std::pair{known.since_ms, known.is_drained}) {
      known = {each.since_ms, each.is_drained};
      ++version_;
    }
  trim_drains();
  const bool are_refusals_whole = read->refusals.empty() || refusals_.merge(read->refusals, now);
  return (read->by_rule.empty() || by_rule) && are_refusals_whole;
}

} // namespace cafnode::egress
