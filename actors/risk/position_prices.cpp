#include "actors/risk/position_prices.hpp"

#include <algorithm>

namespace cafnode::risk {

contract_terms terms_of(const venues::instrument_rules& listed) {
  return {.kind = listed.kind,
          .unit_size = listed.unit_size,
          .is_inverse = listed.is_inverse,
          .is_spread = listed.is_spread,
          .coin = listed.base_currency,
          .quote_currency = listed.quote_currency,
          .profit_currency = listed.settlement_currency.empty() ? listed.quote_currency : listed.settlement_currency,
          .expires_ms = listed.expires_ms};
}

std::optional<contract_terms> contract_of(const pool_holdings& pool, std::string_view instrument) {
  if (const auto* stored = entry_of(pool.profits.values.contracts, instrument))
    return *stored;
  const auto* listed = pool.rules_of(instrument);
  if (listed == nullptr)
    return std::nullopt;
  auto terms = terms_of(*listed);
  return terms.profit_currency.empty() ? std::nullopt : std::optional{std::move(terms)};
}

bool has_ended(const pool_holdings& pool, const std::string& instrument, std::int64_t now_ms) {
  if (pool.ended.contains(instrument))
    return true;
  const auto terms = contract_of(pool, instrument);
  return terms && terms->expires_ms != 0 && terms->expires_ms <= now_ms;
}

bool can_be_price(base::numeric mark, const contract_terms& terms) noexcept {
  return mark > base::numeric{} || terms.is_spread || (mark.is_zero() && terms.kind == "option");
}

std::optional<position_price> price_of(const pool_holdings& pool, const std::string& instrument,
                                       const contract_terms& terms, const heard_marks& marks, std::int64_t now_ms) {
  const auto* stored = entry_of(pool.profits.values.prices, instrument);
  if (stored != nullptr && stored->is_final && has_ended(pool, instrument, now_ms))
    return position_price{*stored};
  const bool has_expired = terms.expires_ms != 0 && terms.expires_ms <= now_ms;
  if (const auto mark = has_expired ? std::nullopt : marks.fresh(pool.exchange, instrument);
      mark && can_be_price(*mark, terms))
    return position_price{.price = {*mark, now_ms}, .is_fresh = true};
  auto latest = marks.latest(pool.exchange, instrument);
  if (latest && has_expired) // a quiet feed keeps repeating the last price
    latest->at_ms = std::min(latest->at_ms, terms.expires_ms);
  if (!latest || !can_be_price(latest->value, terms) || (stored != nullptr && latest->at_ms <= stored->at_ms))
    latest = stored != nullptr ? std::optional{*stored} : std::nullopt;
  if (!latest)
    return std::nullopt;
  constexpr std::int64_t closing_ms = 5'000; // as old as a fresh mark price can be
  return position_price{.price = *latest, .is_old = !has_expired || latest->at_ms < terms.expires_ms - closing_ms};
}

} // namespace cafnode::risk
