#include "actors/risk/reserve_rules.hpp"

#include "runtime/base/points.hpp"

namespace cafnode::risk {

using base::numeric;

namespace {

/// Null: the instrument's amounts are no contracts, or its limit has no unit.
const limit_unit* position_unit_of(const rule_book& rules, const reserve& limit) {
  const auto* limits = limit.unit_size.is_zero() ? nullptr : entry_of(rules.limits(), limit.scope);
  return limits != nullptr ? limits->units_of(limit.instrument)[position_measure.place] : nullptr;
}

} // namespace

std::optional<numeric> limit_of(const rule_book& rules, const reserve& limit) {
  const auto found = rules.limits().find(limit.scope);
  if (found == rules.limits().end())
    return std::nullopt;
  if (limit.kind != reserve_kind::requests)
    return found->second.of(limit.instrument).position.transform([&](numeric most) {
      return as_amount(most, position_unit_of(rules, limit), limit.unit_size);
    });
  return found->second.rate != 0 ? std::optional{numeric::whole(found->second.rate)} : std::nullopt;
}

bool has_own_position_limit(const rule_book& rules, std::string_view scope, std::string_view instrument) {
  const auto limits = rules.limits().find(scope);
  if (limits == rules.limits().end())
    return false;
  const auto own = limits->second.instruments.find(instrument);
  return own != limits->second.instruments.end() && own->second.position;
}

std::optional<reserve> standing_for(const rule_book& rules, const reserve& limit) {
  const bool is_side = limit.kind == reserve_kind::buy || limit.kind == reserve_kind::sell;
  // A standing reserve is one amount for all instruments, which contracts of different sizes cannot share.
  if (!is_side || has_own_position_limit(rules, limit.scope, limit.instrument) ||
      needs_conversion(position_unit_of(rules, limit), limit.unit_size))
    return std::nullopt;
  return reserve{limit.scope, {}, reserve_kind::standing};
}

reserves draws_of(const checked_request& request, numeric growth) {
  const auto side = request.terms.side == venues::side::buy ? reserve_kind::buy : reserve_kind::sell;
  reserves draws;
  draws.reserve(4);
  const auto add = [&](const std::string& scope) {
    draws.push_back({scope, {}, reserve_kind::requests, numeric::whole(1)});
    if (growth > numeric{})
      draws.push_back(
          {scope, request.terms.instrument, side, growth, request.evidence ? request.evidence->unit_size : numeric{}});
  };
  add(pool_scope(request.pool));
  if (!request.origin.key.empty())
    add(key_scope(request.origin.key));
  return draws;
}

reserves needs_of(const rule_book& rules, const checked_request& request, reserves draws) {
  // No limit refuses an order that reduces. But its fill takes room from later orders, which a successor would not
  // know.
  const bool is_reducing = request.evidence && request.evidence->is_reducing;
  if (rules.limits().empty() || (is_reducing && CAFNODE_MUTANT(reducing_without_reserve)) ||
      CAFNODE_MUTANT(ahead_without_reserve))
    return {};
  std::erase_if(draws, [&](const reserve& each) {
    return !limit_of(rules, each) || (is_reducing && each.kind == reserve_kind::requests);
  });
  for (auto& each : draws) // the reserve may be from before the doubt, which has taken that much of the room
    if (each.kind != reserve_kind::requests && !request.terms.reduce_only)
      each.amount += rules.positions()
                         .doubt_at_worst(each.scope, request.pool, each.instrument, each.kind == reserve_kind::buy)
                         .magnitude();
  return draws;
}

std::optional<numeric> room_in(const rule_book& rules, std::string_view pool, const reserve& limit,
                               const exposure_source& exposure, const rate_meters& rates, std::int64_t at_ms) {
  const auto most = limit_of(rules, limit);
  if (!most)
    return std::nullopt;
  if (limit.kind == reserve_kind::requests)
    return numeric::whole(rates.left(limit.scope, rules.limits().find(limit.scope)->second.rate, at_ms));
  if (limit.kind == reserve_kind::standing)
    return most;
  auto held = exposure(key_in(limit.scope), limit.instrument);
  if (held.is_uncertain)
    return numeric{};
  held.position +=
      rules.positions().doubt_at_worst(limit.scope, pool, limit.instrument, limit.kind == reserve_kind::buy);
  return *most - held.at_worst(limit.kind == reserve_kind::buy ? venues::side::buy : venues::side::sell);
}

numeric share_of(numeric room, reserve_kind kind) {
  const auto share = numeric::from_units(std::max(room, numeric{}).units() / (kind == reserve_kind::standing ? 4 : 2));
  return kind == reserve_kind::requests ? numeric::whole(static_cast<std::int64_t>(share.whole_part())) : share;
}

} // namespace cafnode::risk
