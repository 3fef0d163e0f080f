#include "actors/egress/address_budget.hpp"

#include "conf/fingerprint.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::egress {

namespace {

constexpr std::int64_t one_request = 1'000'000'000;
constexpr std::chrono::milliseconds close_arrives{250};
constexpr std::chrono::seconds silent_close_arrives{30}; // an exchange misses a heartbeat by then
constexpr std::chrono::seconds asks_for{3};
constexpr std::chrono::milliseconds no_share_wait{250};
constexpr std::chrono::hours refill_max{1};
constexpr std::chrono::milliseconds turn_kept{200};

bool ignores_share() noexcept {
  return CAFNODE_MUTANT(egress_share_ignored);
}

} // namespace

budget_id budget_of(budget_scope scope, std::string_view exchange_host, std::string_view name) noexcept {
  auto sum = conf::joined(1, static_cast<std::uint64_t>(scope));
  for (const auto text : {exchange_host, name}) {
    for (const char each : text)
      sum = conf::joined(sum, static_cast<unsigned char>(each));
    sum = conf::joined(sum, text.size());
  }
  return sum >> 16U;
}

address_budget::address_budget(address_limits limits, share part, base::time_point empty_at) noexcept
    : limits_{limits}, part_{part}, at_{empty_at} {}

std::int64_t address_budget::burst_nano() const noexcept {
  return part_.permille == 0 ? 0 : std::max(one_request, limits_.burst_milli * part_.permille * 1'000);
}

std::int64_t address_budget::nano_needed(std::int64_t requests, purpose use) const noexcept {
  return std::min(burst_nano(), requests * one_request + (use == purpose::orders ? 0 : burst_nano() / 4));
}

std::int64_t address_budget::nano_at(base::time_point now) const noexcept {
  const auto passed_ms = std::clamp<base::duration>(now - at_, {}, refill_max) / std::chrono::milliseconds{1};
  return std::min(burst_nano(), nano_ + passed_ms * limits_.per_second_milli * part_.permille);
}

void address_budget::use(address_limits limits, share part, base::time_point now) noexcept {
  nano_ = nano_at(now);
  at_ += std::chrono::floor<std::chrono::milliseconds>(std::max<base::duration>(now - at_, {}));
  limits_ = limits;
  part_ = part;
}

base::duration address_budget::take_request(purpose use, base::time_point now) noexcept {
  this->use(limits_, part_, now);
  const auto per_ms = limits_.per_second_milli * part_.permille;
  if (per_ms == 0)
    return no_share_wait;
  const auto needed = nano_needed(1, use);
  if (nano_ < needed && !CAFNODE_MUTANT(egress_requests_unmetered))
    return std::chrono::milliseconds{(needed - nano_ + per_ms - 1) / per_ms};
  nano_ = std::max<std::int64_t>(0, nano_ - one_request);
  return {};
}

bool address_budget::has_turn(const dial_request& dial, base::time_point now) const noexcept {
  if (CAFNODE_MUTANT(egress_dials_unqueued))
    return true;
  auto needed = nano_needed(dial.requests, dial.purpose);
  bool came_earlier = true;
  for (const auto& each : queue_) {
    if (each.dial.hold == dial.hold)
      came_earlier = false;
    else if (now - each.asked_at < turn_kept &&
             (each.dial.rank < dial.rank || (each.dial.rank == dial.rank && came_earlier)))
      needed += each.dial.requests * one_request;
  }
  return part_.permille != 0 && nano_at(now) >= needed;
}

void address_budget::wait_in_queue(const dial_request& dial, base::time_point now) {
  const auto found = std::ranges::find(queue_, dial.hold, [](const queued_dial& each) { return each.dial.hold; });
  if (found == queue_.end())
    queue_.push_back({dial, now});
  else
    *found = {dial, now};
}

void address_budget::leave_queue(std::uint64_t hold) {
  std::erase_if(queue_, [hold](const queued_dial& each) { return each.dial.hold == hold; });
}

std::int64_t address_budget::room(base::time_point now) const noexcept {
  if (ignores_share())
    return 1;
  const auto held =
      std::ranges::count_if(closing_, [now](const auto& each) { return each.is_long && each.until > now; });
  return std::int64_t{part_.sockets} - places_ - held;
}

bool address_budget::has_socket(bool is_side, base::time_point now) const noexcept {
  return (sockets(now) < part_.sockets && (!is_side || room(now) > side_)) || ignores_share();
}

void address_budget::open_socket(bool is_side) noexcept {
  ++open_;
  side_ += is_side ? 1 : 0;
}

void address_budget::close_socket(bool is_side, bool may_stay_open, base::time_point now) {
  --open_;
  side_ -= is_side ? 1 : 0;
  std::erase_if(closing_, [now](const auto& each) { return each.until <= now; });
  closing_.push_back({now + (may_stay_open ? silent_close_arrives : close_arrives), may_stay_open});
}

void address_budget::ask_for_more(base::time_point now) noexcept {
  asks_until_ = now + asks_for;
}

std::uint32_t address_budget::sockets(base::time_point now) const noexcept {
  return open_ + static_cast<std::uint32_t>(
                     std::ranges::count_if(closing_, [now](const auto& each) { return each.until > now; }));
}

std::uint32_t address_budget::wanted(base::time_point now) const noexcept {
  return places_ + (now < asks_until_ ? 1 : 0);
}

std::uint32_t address_budget::requests_used_permille(base::time_point now) const noexcept {
  const auto burst = burst_nano();
  return burst == 0 ? 1000 : static_cast<std::uint32_t>((burst - nano_at(now)) / (burst / 1000));
}

std::uint32_t address_budget::used_permille(base::time_point now) const noexcept {
  const auto of_places = part_.sockets == 0 ? 1000 : std::min(1000U, places_ * 1000 / part_.sockets);
  return std::max(of_places, requests_used_permille(now));
}

} // namespace cafnode::egress
