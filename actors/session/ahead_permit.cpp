#include "actors/session/ahead_permit.hpp"

#include <utility>

namespace cafnode::session {

void ahead_permit::set(terms now) {
  terms_ = std::move(now);
  for (; !unlogged_.empty() && unlogged_.front().first <= terms_.logged; unlogged_.pop_front())
    for (auto& each : unlogged_.front().second) {
      each.amount = -each.amount;
      risk::add_reserve(drawn_, each);
    }
}

bool ahead_permit::covers(std::string_view key, std::string_view instrument, std::int64_t exchange_ms) const {
  return exchange_ms < terms_.block.until_ms && terms_.block.covers(key, instrument);
}

request_way ahead_permit::way_of(std::string_view key, std::string_view instrument, const risk::reserves& needs,
                                 std::uint64_t record) const {
  const auto is_there = [this](const risk::reserve& need) {
    return risk::amount_in(drawn_, need) + need.amount <= risk::amount_in(terms_.reserves, need);
  };
  if (!terms_.block.covers(key, instrument))
    return terms_.block.names(key) ? request_way::instrument : request_way::key;
  if (record >= terms_.logged + unlogged_max)
    return request_way::backlog;
  return std::ranges::all_of(needs, is_there) ? request_way::ahead : request_way::reserve;
}

void ahead_permit::count(std::uint64_t record, risk::reserves draws) {
  for (const auto& each : draws)
    risk::add_reserve(drawn_, each);
  unlogged_.emplace_back(record, std::move(draws));
}

} // namespace cafnode::session
