#include "actors/orders/restore_rules.hpp"

namespace cafnode::orders {

bool outlives_its_day(const intent& one, std::int64_t valid_until_ms, std::int64_t lead_ms,
                      std::chrono::minutes day_ends_at) {
  if (one.asked.tif != venues::time_in_force::good_til_day)
    return false;
  const auto day_of = [day_ends_at](std::int64_t at_ms) {
    return std::chrono::floor<std::chrono::days>(std::chrono::milliseconds{at_ms} - day_ends_at);
  };
  const auto created_ms = one.attempts.front().report.created_ms;
  return day_of(valid_until_ms) > day_of(created_ms != 0 ? created_ms : one.placed_ms + lead_ms);
}

bool has_ended(const instrument_table& table, std::string_view instrument, std::int64_t now_ms) {
  const auto* rules = table.find(instrument);
  if (rules == nullptr)
    return table.complete();
  return rules->state == venues::instrument_state::over || (rules->expires_ms != 0 && rules->expires_ms <= now_ms);
}

} // namespace cafnode::orders
