#include "actors/egress/venue_bans.hpp"

#include "runtime/consensus/log/bytes.hpp"

#include <fmt/chrono.h>

#include <algorithm>
#include <vector>

namespace cafnode::egress {

namespace {

constexpr std::chrono::hours doubled_ban_max{1};
constexpr std::chrono::minutes region_refusal_lasts{10};
constexpr std::chrono::milliseconds venue_ban_max = std::chrono::hours{73};
constexpr std::chrono::hours venue_bans_remembered{1};
constexpr std::chrono::seconds same_end{1}; // clocks are compared no better
constexpr std::size_t stored_venue_ban_bytes = 40;
constexpr std::uint16_t status_warning = 429;

struct stored_venue_ban {
  budget_id name = 0;
  std::int64_t since_ms = 0;
  std::int64_t until_ms = 0;
  std::uint32_t count = 0;
  std::uint16_t status = 0;
  bool is_lifted = false;
  std::vector<std::string> waiting{};
};

template<class Archive>
void fields(Archive& all, stored_venue_ban& of) {
  all(of.name, of.since_ms, of.until_ms, of.count, of.status, of.is_lifted, of.waiting);
}

std::int64_t next_version_ms(const ban& known, base::moment now) {
  return std::max(known.since_ms + 1, base::to_unix_ms(now.wall));
}

/// A warning lasts as the exchange says, or else until its window is over.
base::duration least_wait(const venues::address_rules& rules, std::uint16_t status, base::duration retry_after) {
  if (status == rules.ban_status)
    return rules.ban_lasts;
  if (status == rules.region_status)
    return region_refusal_lasts;
  return retry_after > base::duration::zero() ? std::min<base::duration>(retry_after, rules.http_window)
                                              : rules.http_window;
}

std::string_view meaning_of(std::uint16_t status) {
  switch (status) {
  case 403:
    return ". 403 may also mean that the exchange does not serve that place";
  case status_warning:
    return ". 429 warns of too many requests, and going on would earn a longer ban";
  case 451:
    return ". 451 means that the exchange does not serve that place";
  default:
    return "";
  }
}

} // namespace

bool venue_bans::add(budget_id name, const venues::address_rules& rules, base::duration retry_after, base::moment now,
                     std::uint16_t status) {
  if (status == 0) {
    const bool is_short = retry_after > base::duration::zero() && retry_after <= rules.http_window;
    status = is_short && rules.warning_status != 0 ? rules.warning_status : rules.ban_status;
  }
  auto& known = bans_[name];
  const bool is_new = !known.runs_at(now.steady);
  if (is_new) {
    const bool follows_warning = known.status == rules.warning_status && status != known.status;
    known.count = known.tried == first_try::passed || follows_warning ? 1 : known.count + 1;
    known.until = now.steady;
    known.waiting.clear();
  }
  const auto least = least_wait(rules, status, retry_after);
  const auto doubled = std::min<base::duration>(least * (1U << std::min(known.count - 1, 8U)), doubled_ban_max);
  const auto lasts = std::min<base::duration>(std::max({least, doubled, retry_after}), venue_ban_max - margin);
  if (now.steady + lasts + margin >= known.until)
    known.status = status;
  known.until = std::max(known.until, now.steady + lasts + margin);
  known.until_ms = base::to_unix_ms((now + (known.until - now.steady)).wall);
  known.since_ms = next_version_ms(known, now);
  known.is_by_rule = true;
  known.is_lifted = false;
  known.tried = first_try::due;
  known.tries_from = known.until;
  ++version_;
  return is_new;
}

bool venue_bans::lift(budget_id name, base::moment now) {
  const auto found = bans_.find(name);
  if (found == bans_.end() || !found->second.runs_at(now.steady))
    return false;
  auto& known = found->second;
  known.since_ms = next_version_ms(known, now);
  known.is_lifted = true;
  known.tries_from = now.steady;
  ++version_;
  return true;
}

const venue_ban* venue_bans::latest(budget_id name) const {
  const auto found = bans_.find(name);
  return found == bans_.end() ? nullptr : &found->second;
}

void venue_bans::set_tried(budget_id name, first_try how, base::time_point now) {
  const auto found = bans_.find(name);
  if (found != bans_.end() && !found->second.runs_at(now) && found->second.tried != first_try::passed)
    found->second.tried = how;
}

void venue_bans::add_waiting(budget_id name, const std::string& connection, base::time_point now) {
  const auto found = bans_.find(name);
  if (found != bans_.end() && found->second.runs_at(now) && found->second.waiting.size() < waiting_max)
    version_ += found->second.waiting.insert(connection).second ? 1U : 0U;
}

budget_id venue_bans::awaited_by(std::string_view connection, base::time_point now) const {
  const auto found = std::ranges::find_if(
      bans_, [&](const auto& each) { return each.second.runs_at(now) && each.second.waiting.contains(connection); });
  return found == bans_.end() ? 0 : found->first;
}

void venue_bans::forget_old(base::time_point now) {
  std::erase_if(bans_, [now](const auto& each) { return now - each.second.until > venue_bans_remembered; });
}

std::string venue_bans::written(base::moment now) const {
  std::vector<stored_venue_ban> all;
  const auto now_ms = base::to_unix_ms(now.wall);
  for (const auto& [name, each] : bans_) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(each.until - now.steady).count();
    // `since_ms` may come from a clock that is ahead, and readers count from it then.
    const auto from_ms = left > 0 ? std::max(each.since_ms, now_ms) : now_ms;
    all.push_back({name, each.since_ms, from_ms + left, each.count, each.status, each.is_lifted});
    if (each.runs_at(now.steady))
      all.back().waiting.assign(each.waiting.begin(), each.waiting.end());
  }
  std::ranges::stable_sort(all, std::greater{}, &stored_venue_ban::until_ms);
  all.resize(std::min(all.size(), written_bytes_max / stored_venue_ban_bytes));
  auto bytes = all.size() * stored_venue_ban_bytes;
  for (auto& each : all)
    std::erase_if(each.waiting,
                  [&bytes](const std::string& name) { return (bytes += name.size() + 2) > written_bytes_max; });
  return all.empty() ? std::string{} : consensus::bytes_of(all);
}

bool venue_bans::merge(std::string_view bytes, base::moment now) {
  const auto read = consensus::read_as<std::vector<stored_venue_ban>>(bytes);
  if (!read)
    return false;
  const auto now_ms = base::to_unix_ms(now.wall);
  for (const auto& each : *read) {
    // No longer than it was meant to last, whatever the clock has done since.
    const auto from_ms = std::clamp(each.since_ms, now_ms, now_ms + venue_ban_max.count());
    const std::chrono::milliseconds left{std::clamp<std::int64_t>(each.until_ms, 0, from_ms + venue_ban_max.count()) -
                                         from_ms};
    if (left <= -venue_bans_remembered)
      continue;
    venue_ban other{
        {each.since_ms, now.steady + left, std::max(each.count, 1U), each.status, {}, true, now_ms + left.count()},
        each.is_lifted};
    // This node has not waited that warning out: a clock that is behind makes the running one look like an earlier one.
    if (each.status == status_warning && left.count() <= 0)
      other.count = 0;
    const std::chrono::milliseconds age{now_ms - std::clamp<std::int64_t>(each.since_ms, 0, now_ms)};
    other.tries_from =
        each.is_lifted ? now.steady - std::min<std::chrono::milliseconds>(age, venue_bans_remembered) : other.until;
    for (const auto& name : each.waiting)
      if (other.waiting.size() < waiting_max)
        other.waiting.insert(name);
    merge_one(each.name, std::move(other), now.steady);
  }
  return true;
}

/// The later version counts, but only a lift shortens a ban.
void venue_bans::merge_one(budget_id name, venue_ban other, base::time_point now) {
  auto& known = bans_[name];
  const bool do_both_run = known.runs_at(now) && other.runs_at(now);
  const bool is_later = std::pair{other.since_ms, other.is_lifted} > std::pair{known.since_ms, known.is_lifted};
  if (do_both_run) {
    for (const auto& connection : other.waiting)
      if (known.waiting.size() < waiting_max)
        known.waiting.insert(connection);
    if (!is_later && (other.since_ms == known.since_ms || other.until <= known.until + same_end))
      return;
    if (other.until >= known.until) {
      known.until = other.until;
      known.until_ms = other.until_ms;
      known.status = other.status;
      known.tries_from = other.until + others_wait;
    }
    known.since_ms = std::max(known.since_ms, other.since_ms);
    known.count = std::max(known.count, other.count);
  } else if (is_later && (other.is_lifted || !known.runs_at(now))) {
    known = std::move(other);
    known.tries_from = std::min(known.tries_from, known.until) + others_wait;
  } else {
    return;
  }
  ++version_;
}

std::string terms_of(const ban& running) {
  return fmt::format(
      "with status {} until {:%Y-%m-%d %H:%M:%S} UTC: nothing is dialed or asked from it, and no other is taken{}. "
      "`cafctl egress lift` ends the wait",
      running.status, fmt::gmtime(static_cast<std::time_t>((running.until_ms + 999) / 1000)),
      meaning_of(running.status));
}

} // namespace cafnode::egress
