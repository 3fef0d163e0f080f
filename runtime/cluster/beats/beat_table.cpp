#include "runtime/cluster/beats/beat_table.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::cluster {

namespace {

constexpr std::uint32_t near_us = 5'000; // there and back
constexpr std::size_t urgent_max = 4;    // partners of a cluster in which nobody votes yet

// The sender of fast heartbeats may stall for 7 ms, even right before a heartbeat is due.
constexpr auto fast_limit = beat_table::fast + std::chrono::milliseconds{7};
constexpr silence::microseconds turn_jitter{500};

/// The other end waits for eight of the intervals that a heartbeat states. This makes it wait for `limit`.
constexpr silence::microseconds stated_interval(silence::microseconds limit) {
  return limit / static_cast<std::int64_t>(silence::beats_missed);
}

std::uint64_t due_after(std::uint64_t now_us, silence::microseconds span) {
  return now_us + static_cast<std::uint64_t>((span - turn_jitter).count());
}

} // namespace

beat_table::beat_table(std::uint64_t life_id, const beat_timing& timing) : life_id_{life_id}, timing_{timing} {}

beat_table::partner* beat_table::of_life(std::uint64_t id) {
  for (auto& each : taken())
    if (each.link != 0 && each.life_id == id)
      return &each;
  return nullptr;
}

std::optional<std::size_t> beat_table::seat_of(link_number link) const {
  for (std::size_t seat = 0; seat < seats_taken_ && link != 0; ++seat)
    if (seats_[seat].link == link)
      return seat;
  return std::nullopt;
}

std::optional<std::size_t> beat_table::begin(link_number link, std::uint64_t life_id, const beat_seal& seal) {
  if (const auto* before = of_life(life_id))
    end(before->link);
  const auto one = std::ranges::find(seats_, link_number{0}, &partner::link);
  if (one == seats_.end())
    return std::nullopt;
  one->link = link;
  one->life_id = life_id;
  one->seal = seal;
  one->datagrams.allow(timing_.least);
  const auto seat = static_cast<std::size_t>(one - seats_.begin());
  seats_taken_ = std::max(seats_taken_, seat + 1);
  ++partners_;
  return seat;
}

void beat_table::end(link_number link) {
  if (const auto seat = seat_of(link)) {
    seats_[*seat] = {};
    --partners_;
  }
}

void beat_table::rate(link_number link, beat_rate wanted) {
  if (const auto seat = seat_of(link))
    seats_[*seat].rate = wanted;
}

void beat_table::promise(const beat_timing& timing) {
  timing_ = timing;
  for (auto& each : taken())
    each.datagrams.allow(timing.least);
}

bool beat_table::say(const beat_role& role) {
  const bool is_urgent = is_news(role, std::exchange(role_, role));
  if (is_urgent)
    for (auto& each : taken())
      each.due_us = each.stream_due_us = 0;
  return is_urgent;
}

bool beat_table::hear(std::span<const unsigned char> datagram, std::uint64_t now_us, beat_way way) {
  const auto from = sender_of(datagram);
  auto* one = from ? of_life(*from) : nullptr;
  const auto what = one == nullptr ? std::nullopt : opened(datagram, one->seal);
  if (!what || what->to != life_id_ || !(way == beat_way::stream ? one->stream : one->datagrams).hear(*what, now_us))
    return false;
  if (way == beat_way::datagram)
    one->losses.hear(*what, now_us);
  if (what->number < one->heard_number) // the other way was quicker
    return true;
  const bool is_first = std::exchange(one->heard_number, what->number) == 0;
  one->misses_datagrams = what->misses_datagrams;
  one->has_news = is_news(what->role, std::exchange(one->role, what->role)) || is_first || one->has_news;
  return true;
}

/// Between voters, or between all of a small cluster while nobody votes.
bool beat_table::is_urgent(const partner& one) const {
  const auto way = one.datagrams.round_trip_us();
  if (!timing_.is_punctual || way == 0 || way >= near_us || one.rate == beat_rate::slow)
    return false;
  return one.rate == beat_rate::fast ||
         (role_.term == 0 ? partners_ <= urgent_max : role_.is_voter && one.role.is_voter);
}

void beat_table::turn(std::uint64_t now_us, silence::microseconds span, bool tells_all) {
  leaving_count_ = told_count_ = 0;
  pace_ = slow * timing_.slower;
  for (auto& one : taken()) {
    if (one.link == 0)
      continue;
    if (span.count() > 0) {
      one.datagrams.tick(span, now_us);
      one.stream.tick(span);
    }
    judge(one, now_us, tells_all);
    pace_ = std::min(pace_, send_datagram(one, now_us));
    if (!one.misses_datagrams && !one.datagrams.is_silent()) {
      one.stream = silence{timing_.least}; // that nothing comes there says nothing of that way
    } else if (now_us >= one.stream_due_us) {
      send(one, beat_way::stream, by_stream, now_us);
      one.stream_due_us = due_after(now_us, by_stream);
    }
  }
}

/// If it is due. Gives how soon this partner needs the next turn.
silence::microseconds beat_table::send_datagram(partner& one, std::uint64_t now_us) {
  const bool is_fixed = timing_.interval.count() != 0;
  if (!is_fixed && is_urgent(one)) {
    send(one, beat_way::datagram, stated_interval(fast_limit), now_us);
    one.due_us = 0;
    const auto every = one.losses.may_lose() ? fastest : fast;
    // A silence is noticed at its limit, and not up to a whole interval later.
    return one.datagrams.is_silent() ? every : std::clamp(one.datagrams.time_left() + turn_jitter, turn_jitter, every);
  }
  const auto every = is_fixed ? timing_.interval : slow * timing_.slower;
  if (now_us >= one.due_us) {
    send(one, beat_way::datagram, is_fixed ? std::min(every, stated_interval(timing_.least)) : every, now_us);
    one.due_us = due_after(now_us, is_fixed ? every : every - every % fast); // fast turns must not stretch it
  }
  // A long interval is cut into equal turns, so that what others send is still read soon.
  return is_fixed ? every / ((every + slow - silence::microseconds{1}) / slow) : every;
}

void beat_table::judge(partner& one, std::uint64_t now_us, bool tells) {
  const bool is_by_stream = one.datagrams.is_silent() && one.stream.has_heard();
  const auto& heard = is_by_stream ? one.stream : one.datagrams;
  const bool is_silent = heard.has_heard() && heard.is_silent();
  const bool has_changed = is_silent != one.silent_since_us.has_value();
  if (has_changed && !is_silent)
    alarms_.add(*one.silent_since_us, now_us);
  if (has_changed)
    one.silent_since_us = is_silent ? std::optional{now_us} : std::nullopt;
  if (std::exchange(one.has_news, false) || has_changed || tells)
    told_[told_count_++] = {one.link,
                            heard.has_heard(),
                            is_silent,
                            heard.round_trip_us(),
                            one.role,
                            is_by_stream ? beat_way::stream : beat_way::datagram,
                            static_cast<std::uint32_t>(heard.limit().count())};
}

void beat_table::send(partner& one, beat_way way, silence::microseconds every, std::uint64_t now_us) {
  one.number = std::max(one.number + 1, now_us);
  const auto& heard = way == beat_way::stream ? one.stream : one.datagrams;
  beat what{life_id_, one.life_id, one.number, now_us, heard.echo_us()};
  what.held_us = what.echo_us == 0 ? 0 : now_us - heard.heard_us();
  what.every_us = static_cast<std::uint64_t>(every.count());
  what.role = role_;
  what.least_us = static_cast<std::uint64_t>(timing_.least.count());
  what.misses_datagrams = one.datagrams.is_silent();
  if (way == beat_way::datagram)
    one.losses.stamp(what);
  leaving_[leaving_count_++] = {static_cast<std::size_t>(&one - seats_.data()), way, sealed(what, one.seal)};
}

} // namespace cafnode::cluster
