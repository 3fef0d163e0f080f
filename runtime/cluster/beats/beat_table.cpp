#include "runtime/cluster/beats/beat_table.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::cluster {

namespace {

constexpr std::uint32_t near_us = 5'000; // there and back
constexpr std::size_t urgent_max = 4;    // that nobody has asked for

} // namespace

beat_table::beat_table(std::uint64_t life_id, const beat_timing& timing)
    : life_id_{life_id}, timing_{timing}, seats_(partners_max) {
  leaving_.reserve(partners_max);
  told_.reserve(partners_max);
}

beat_table::partner* beat_table::of_life(std::uint64_t id) {
  const auto found = std::find_if(seats_.begin(), seats_.end(),
                                  [&](const auto& each) { return each.link != 0 && each.life_id == id; });
  return found == seats_.end() ? nullptr : &*found;
}

beat_table::partner* beat_table::of_link(link_number link) {
  const auto found = std::find_if(seats_.begin(), seats_.end(), [&](const auto& each) { return each.link == link; });
  return found == seats_.end() || link == 0 ? nullptr : &*found;
}

std::optional<std::size_t> beat_table::begin(link_number link, std::uint64_t life_id, const beat_seal& seal) {
  auto* one = of_life(life_id);
  if (one == nullptr)
    one = &*std::find_if(seats_.begin(), seats_.end() - 1, [](const auto& each) { return each.link == 0; });
  else
    one->link = 0;
  if (one->link != 0)
    return std::nullopt;
  *one = {};
  one->link = link;
  one->life_id = life_id;
  one->seal = seal;
  one->silence = cluster::silence{timing_.least};
  return static_cast<std::size_t>(one - seats_.data());
}

void beat_table::end(link_number link) {
  if (auto* one = of_link(link))
    *one = {};
}

void beat_table::rate(link_number link, beat_rate wanted) {
  if (auto* one = of_link(link))
    one->rate = wanted;
}

void beat_table::promise(const beat_timing& timing) {
  timing_ = timing;
  for (auto& each : seats_)
    each.silence.allow(timing.least);
}

bool beat_table::say(const beat_role& role) {
  const bool is_urgent = is_news(role, std::exchange(role_, role));
  if (is_urgent)
    for (auto& each : seats_)
      each.due_us = 0;
  return is_urgent;
}

bool beat_table::hear(std::span<const unsigned char> datagram, std::uint64_t now_us) {
  const auto from = sender_of(datagram);
  auto* one = from ? of_life(*from) : nullptr;
  const auto what = one == nullptr ? std::nullopt : opened(datagram, one->seal);
  if (!what || what->to != life_id_ || !one->silence.hear(*what, now_us))
    return false;
  one->form = std::max(one->form, what->reads);
  one->has_news = is_news(what->role, std::exchange(one->role, what->role)) || one->has_news;
  return true;
}

/// Between voters, or between all while nobody votes.
bool beat_table::is_urgent(const partner& one) const {
  const auto way = one.silence.round_trip_us();
  if (!timing_.is_punctual || way == 0 || way >= near_us || one.rate == beat_rate::slow)
    return false;
  return one.rate == beat_rate::fast || role_.term == 0 || (role_.is_voter && one.role.is_voter);
}

void beat_table::turn(std::uint64_t now_us, silence::microseconds span, bool tells_all) {
  leaving_.clear();
  told_.clear();
  pace_ = slow;
  std::size_t unasked = 0;
  for (auto& one : seats_) {
    if (one.link == 0)
      continue;
    if (span.count() > 0)
      one.silence.tick(span);
    const bool is_silent = one.silence.is_silent();
    const bool has_changed = std::exchange(one.was_silent, is_silent) != is_silent;
    if (std::exchange(one.has_news, false) || has_changed || tells_all)
      told_.push_back({one.link, one.silence.has_heard(), is_silent, one.silence.round_trip_us(), one.role});
    const bool is_fast = is_urgent(one) && (one.rate == beat_rate::fast || ++unasked <= urgent_max);
    pace_ = is_fast ? fast : pace_;
    if (now_us >= one.due_us)
      send(one, is_fast ? fast : slow, now_us);
  }
}

void beat_table::send(partner& one, silence::microseconds every, std::uint64_t now_us) {
  one.due_us = now_us + static_cast<std::uint64_t>((every - fast / 2).count());
  one.number = std::max(one.number + 1, now_us);
  const auto echo = one.silence.echo_us();
  const beat what{life_id_,
                  one.life_id,
                  one.number,
                  now_us,
                  echo,
                  echo == 0 ? 0 : now_us - one.silence.heard_us(),
                  static_cast<std::uint64_t>(every.count()),
                  role_};
  leaving_.push_back({static_cast<std::size_t>(&one - seats_.data()), sealed(what, one.seal, one.form)});
}

} // namespace cafnode::cluster
