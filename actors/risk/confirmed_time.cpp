#include "actors/risk/confirmed_time.hpp"

#include "runtime/base/points.hpp"

#include <fmt/format.h>

namespace cafnode::risk {

namespace {

/// A witness's time is late by its way here, so a host's clock that is this near to it is the more exact.
constexpr std::int64_t host_exact_within_ms = 1'000;

bool differ(std::int64_t left_ms, std::int64_t right_ms) {
  return std::abs(left_ms - right_ms) > orders::clock_error_max.count();
}

} // namespace

void confirmed_time::hear_exchange(const std::string& exchange, const orders::clock_reading& reading,
                                   base::moment now) {
  const auto asked = reading.asked == base::time_point{} ? std::nullopt : std::optional{reading.asked};
  hear({source::exchange, exchange}, reading.exchange_ms, asked, now + (reading.read - now.steady));
}

void confirmed_time::hear_node(const std::string& node, std::int64_t exchange_ms, base::moment now) {
  hear({source::node, node}, exchange_ms, std::nullopt, now);
}

void confirmed_time::hear(witness_name name, std::int64_t exchange_ms, std::optional<base::time_point> asked,
                          base::moment now) {
  const auto [place, is_new] = witnesses_.try_emplace(std::move(name));
  auto& known = place->second;
  known.heard = now.steady;
  if (!is_new && differ(exchange_ms, known.clock.ms(now)) && differ(exchange_ms, base::to_unix_ms(now.wall))) {
    known.jumped = known.jumped.value_or(now.steady);
    if (now.steady - *known.jumped < jump_doubted_for)
      return;
  }
  known.jumped.reset();
  known.clock.heard(exchange_ms, now.steady, asked);
  std::erase_if(witnesses_, [now](const auto& each) { return now.steady - each.second.heard > witness_kept_for; });
}

std::optional<std::int64_t> confirmed_time::ms(base::moment now) const {
  const auto confirmed_ms = nearest_ms(now, false);
  const auto host_ms = base::to_unix_ms(now.wall);
  if (confirmed_ms && (std::abs(*confirmed_ms - host_ms) <= host_exact_within_ms || CAFNODE_MUTANT(host_clock_trusted)))
    return host_ms;
  return confirmed_ms;
}

std::optional<std::int64_t> confirmed_time::first_hand_ms(base::moment now) const {
  return nearest_ms(now, true);
}

std::optional<std::int64_t> confirmed_time::nearest_ms(base::moment now, bool is_first_hand) const {
  const auto host_ms = base::to_unix_ms(now.wall);
  std::optional<std::int64_t> nearest;
  for (const auto& [name, known] : witnesses_) {
    if (is_first_hand && name.first != source::exchange)
      continue;
    if (const auto told_ms = known.clock.ms(now);
        !nearest || std::abs(told_ms - host_ms) < std::abs(*nearest - host_ms))
      nearest = told_ms;
  }
  return nearest;
}

std::string clock_error_text(std::optional<std::int64_t> confirmed_ms, base::moment now) {
  namespace chrono = std::chrono;
  const auto host_ms = base::to_unix_ms(now.wall);
  if (!confirmed_ms || !differ(host_ms, *confirmed_ms))
    return {};
  const chrono::milliseconds error{std::abs(host_ms - *confirmed_ms)};
  const auto amount = error >= chrono::days{2} ? fmt::format("{} days", chrono::round<chrono::days>(error).count())
                      : error >= chrono::hours{2}
                          ? fmt::format("{} h", chrono::round<chrono::hours>(error).count())
                          : fmt::format("{} min", chrono::round<chrono::minutes>(error).count());
  return amount + (host_ms > *confirmed_ms ? " ahead of" : " behind");
}

} // namespace cafnode::risk
