#include "actors/pool/state/reserve_book.hpp"

#include "actors/risk/reserve_rules.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::pool {

std::optional<base::numeric> free_room(const pool_state& state, const connection_row& home, const risk::reserve& limit,
                                       std::int64_t at_ms) {
  const auto& tables = state.tables();
  const auto exposure = [&](std::string_view key, std::string_view instrument) {
    return state.exposure_of(home.pool, key, instrument);
  };
  const auto room = risk::room_in(tables.rules, home.pool, limit, exposure, tables.rates, at_ms);
  return room ? std::optional{*room - tables.reserved(home.pool, limit, &home)} : std::nullopt;
}

std::optional<base::numeric> reserve_due(const pool_state& state, const connection_row& home,
                                         const risk::reserve& limit, std::int64_t at_ms) {
  const auto room = free_room(state, home, limit, at_ms);
  return room ? std::optional{risk::share_of(*room, limit.kind)} : std::nullopt;
}

void reserve_book::draw(const risk::reserves& draws) {
  for (auto each : draws) {
    each.amount = -each.amount;
    risk::add_reserve(home_.reserves, each);
  }
}

void reserve_book::refill(const risk::reserves& limits, std::int64_t at_ms) {
  for (auto each : limits) {
    const auto asked = risk::amount_in(home_.said.block.asked, each);
    const auto held = risk::amount_in(home_.reserves, each);
    if (held >= asked)
      continue;
    each.amount = std::min(asked, reserve_due(state_, home_, each, at_ms).value_or(base::numeric{})) - held;
    if (each.amount > base::numeric{})
      risk::add_reserve(home_.reserves, each);
  }
}

void reserve_book::follow_report(const std::string& connection) {
  const auto is_unclear = [](const auto& each) { return each.second.latest().has_unknown_edit(); };
  if (!home_.lost_reserves.empty() && home_.said.is_swept &&
      std::ranges::none_of(state_.ledger(connection)->book().live(), is_unclear))
    home_.lost_reserves.clear();
  const auto& block = home_.said.block;
  for (auto& each : home_.reserves)
    each.amount = std::min(each.amount, risk::amount_in(block.asked, each));
  std::erase_if(home_.reserves, [](const risk::reserve& each) { return each.amount.is_zero(); });
  refill(block.asked, block.at_ms);
}

void reserve_book::keep_standing_in(const std::string& scope, const std::string& instrument) {
  for (auto* reserves : {&home_.reserves, &home_.lost_reserves})
    if (const auto amount = risk::amount_in(*reserves, {scope, {}, risk::reserve_kind::standing}); !amount.is_zero())
      for (const auto side : {risk::reserve_kind::buy, risk::reserve_kind::sell})
        risk::add_reserve(*reserves, {scope, instrument, side, amount});
}

void reserve_book::end(bool is_released) {
  for (const auto& each : std::exchange(home_.reserves, {}))
    if (!is_released && !CAFNODE_MUTANT(reserve_dropped_at_takeover))
      risk::add_reserve(home_.lost_reserves, each);
}

} // namespace cafnode::pool
