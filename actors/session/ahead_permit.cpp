#include "actors/session/ahead_permit.hpp"

#include <utility>

namespace cafnode::session {

namespace {

auto name_of(const risk::reserve& limit) {
  return std::tie(limit.kind, limit.instrument, limit.scope);
}

} // namespace

void ahead_permit::follow(std::uint64_t logged, bool is_home) {
  logged_ = logged;
  is_home_ = is_home;
  for (; !unlogged_.empty() && unlogged_.front().first <= logged; unlogged_.pop_front())
    for (const auto& draw : unlogged_.front().second) {
      const auto sum = drawn_.find(name_of(draw));
      if ((sum->second += -draw.amount).is_zero())
        drawn_.erase(sum);
    }
}

bool ahead_permit::covers(std::string_view key, std::string_view instrument, std::int64_t exchange_ms) const {
  return granted() != nullptr && exchange_ms < deadline_ms() && grants_->covers(key, instrument);
}

request_way ahead_permit::way_of(std::string_view key, std::string_view instrument, const risk::reserves& needs,
                                 std::uint64_t record) const {
  const auto is_there = [this](const risk::reserve& need) {
    const auto drawn = drawn_.find(name_of(need));
    return (drawn != drawn_.end() ? drawn->second : base::numeric{}) + need.amount <= grants_->reserved(need);
  };
  if (granted() == nullptr)
    return request_way::key;
  if (!grants_->covers(key, instrument))
    return grants_->names(key) ? request_way::instrument : request_way::key;
  if (record >= logged_ + unlogged_max)
    return request_way::backlog;
  return std::ranges::all_of(needs, is_there) ? request_way::ahead : request_way::reserve;
}

std::int64_t ahead_permit::deadline_ms() const {
  const auto* block = granted();
  return block != nullptr ? block->until_ms : 0;
}

std::optional<std::uint32_t> ahead_permit::spare_code_of(std::string_view key) const {
  const auto* block = granted();
  return block != nullptr ? block->spare_code_of(key) : std::nullopt;
}

void ahead_permit::count(std::uint64_t record, risk::reserves draws) {
  for (const auto& draw : draws)
    drawn_[name_of(draw)] += draw.amount;
  unlogged_.emplace_back(record, std::move(draws));
}

} // namespace cafnode::session
