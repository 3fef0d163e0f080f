#include "actors/egress/ban.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>

namespace cafnode::egress {

namespace {

constexpr std::chrono::seconds unnamed_ban_lasts{30};
constexpr std::chrono::minutes region_refusal_lasts{10};
constexpr std::chrono::hours doubled_ban_max{1};
constexpr std::chrono::seconds ban_margin{5};  // for requests that were on their way
constexpr std::chrono::seconds others_wait{3}; // the node that heard the ban tries first
constexpr std::chrono::seconds same_end{1};    // clocks are compared no better

/// The wait after the first ban in a row. Zero: only the exchange's own Retry-After counts.
base::duration least_wait(const venues::address_rules& rules, std::uint16_t status, base::duration retry_after) {
  const bool is_told = retry_after > base::duration::zero();
  if (status == rules.ban_status)
    return rules.ban_lasts;
  if (status == rules.region_status)
    return region_refusal_lasts;
  if (status == rules.warning_status)
    return is_told ? std::min<base::duration>(retry_after, rules.http_window) : rules.http_window;
  if (is_told)
    return {};
  return status == 403 || status == 451 ? region_refusal_lasts : unnamed_ban_lasts;
}

/// Whether a new ban is the first of a row. Doubling is for a wait that was too short.
bool begins_row(const ban& ended, const venues::address_rules& rules, std::uint16_t status) {
  if (ended.is_by_rule)
    return ended.tried == first_try::passed || (ended.status == rules.warning_status && status != ended.status);
  const std::chrono::milliseconds lasted{ended.until_ms - ended.since_ms};
  return !ended.is_refusal() && 2 * lasted <= unnamed_ban_lasts; // only a Retry-After makes a ban so short
}

std::string_view meaning_of(std::uint16_t status) {
  switch (status) {
  case 403:
    return ". 403 may also mean that the exchange does not serve that place";
  case 429:
    return ". 429 warns of too many requests, and going on would earn a longer ban";
  case 451:
    return ". 451 means that the exchange does not serve that place";
  default:
    return "";
  }
}

} // namespace

bool ban::renew(const venues::address_rules& rules, std::uint16_t told, base::duration retry_after, base::moment now) {
  const bool is_named = told == 0 || closes_address(rules, told);
  if (told == 0) {
    const bool is_short = retry_after > base::duration::zero() && retry_after <= rules.http_window;
    told = is_short && rules.warning_status != 0 ? rules.warning_status : rules.ban_status;
  }
  if (!runs_at(now.steady)) {
    count = is_named != is_by_rule || begins_row(*this, rules, told) ? 1 : count + 1;
    until = now.steady;
    waiting.clear();
    is_by_rule = false;
  } else if (!is_named && now.steady + std::min<base::duration>(retry_after, lasts_max) <= until) {
    return false;
  }
  const auto least = least_wait(rules, told, retry_after);
  const auto doubled = std::min<base::duration>(least * (1U << std::min(count - 1, 8U)), doubled_ban_max);
  const auto end = now.steady +
                   std::min<base::duration>(std::max({least, doubled, retry_after}), lasts_max - ban_margin) +
                   (is_named ? ban_margin : base::duration{});
  status = end >= until ? told : status;
  tries_from = until = std::max(until, end);
  until_ms = base::to_unix_ms((now + (until - now.steady)).wall);
  since_ms = std::max(since_ms + 1, base::to_unix_ms(now.wall));
  is_by_rule = is_by_rule || is_named;
  is_lifted = false;
  tried = first_try::due;
  return true;
}

/// An end that is only a little later is waited for but not passed on: each copy would add the error of a clock to it.
bool ban::merge(ban other, base::time_point now, base::duration clock_error) {
  const bool is_later = std::pair{other.since_ms, other.is_lifted} > std::pair{since_ms, is_lifted};
  const bool is_longer =
      !is_lifted && other.runs_at(now) && other.since_ms != since_ms && other.until > until + same_end;
  const bool ends_it = other.is_lifted && other.is_by_rule == is_by_rule && other.is_refusal() == is_refusal();
  const bool lacks_margin = !other.is_by_rule && !other.is_refusal() && !other.is_lifted;
  const auto other_end = other.until;
  bool has_changed = is_later || is_longer;
  if (runs_at(now) && other.runs_at(now)) {
    for (const auto& connection : other.waiting)
      if (waiting.size() < waiting_max)
        waiting.insert(connection);
    if (has_changed && other.until >= until) {
      until = other.until;
      until_ms = other.until_ms;
      status = other.status;
      tries_from = other.until + others_wait;
    }
    since_ms = std::max(since_ms, other.since_ms);
    count = std::max(count, other.count);
    is_by_rule = is_by_rule || other.is_by_rule;
  } else if (has_changed = has_changed && (ends_it || !runs_at(now)); has_changed) {
    other.since_ms = std::max(since_ms, other.since_ms);
    *this = std::move(other);
    tries_from = std::min(tries_from, until) + others_wait;
  }
  if (lacks_margin && other_end <= until + same_end)
    held_until = std::max(held_until, other_end + clock_error);
  return has_changed;
}

std::string terms_of(const ban& running) {
  return fmt::format(
      "with status {} until {:%Y-%m-%d %H:%M:%S} UTC: nothing is dialed or asked from it, and no other is taken{}. "
      "`cafctl egress lift` ends the wait",
      running.status, fmt::gmtime(static_cast<std::time_t>((running.until_ms + 999) / 1000)),
      meaning_of(running.status));
}

} // namespace cafnode::egress
