#include "actors/risk/account_close.hpp"

#include "actors/orders/instrument_table.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::risk {

namespace {

using base::numeric;

/// Whether the position offsets one in the same coin that this node cannot close in this way.
bool offsets_other_leg(const holdings& held, std::string_view scope, const venues::instrument_rules& listed,
                       numeric size, const std::set<std::string>& accounts) {
  for (const auto& pool : held.pools)
    for (const auto& [instrument, other] : pool.listed) {
      const auto other_size = pool.size_of(instrument);
      const bool is_opposed =
          other_size.magnitude() >= least_order(other) && (other_size > numeric{}) != (size > numeric{});
      if (is_opposed && reaches(scope, pool.name) && other.base_currency == listed.base_currency &&
          (other.kind == "spot" || (other.kind == "future" && !accounts.contains(pool.account))))
        return true;
    }
  return false;
}

/// Whether the pools' fills explain all of this position. Only then does reduce-only keep an order from what others
/// hold, however often and by however many nodes it is sent.
bool is_all_ours(const holdings& held, const std::string& account, const std::string& instrument, numeric size) {
  auto ours = account_size(held, account, instrument);
  for (const auto& pool : held.pools)
    if (const auto* unlogged = pool.account == account ? entry_of(pool.unlogged, instrument) : nullptr)
      ours += *unlogged;
  return std::clamp(size, std::min(numeric{}, ours), std::max(numeric{}, ours)) == size;
}

} // namespace

bool account_close::may_close(const holdings& held, const pool_holdings& pool, const venues::instrument_rules& listed,
                              numeric size, const std::set<std::string>& accounts, base::time_point now) const {
  const auto counted = account_size(held, pool.account, listed.name);
  const bool do_others_hold = std::ranges::any_of(held.pools, [&](const pool_holdings& other) {
    return other.account == pool.account && !reaches(scope_, other.name) && !other.size_of(listed.name).is_zero();
  });
  if (do_others_hold || !listed.enforces_reduce_only() || offsets_other_leg(held, scope_, listed, size, accounts))
    return false;
  if (!closes_outside_)
    return is_all_ours(held, pool.account, listed.name, size) && pool.outside_size(listed.name).is_zero();
  return counted.is_zero() || !held.is_current || now >= began_ + logged_orders_first_for;
}

account_close::step account_close::next(const holdings& held, const std::set<std::string>& accounts,
                                        const mark_source& marks, base::time_point now) {
  constexpr int narrowings = 4; // no answer tells of the exchange's price band, so narrower prices take turns
  step made;
  std::set<std::string> seen;
  for (const auto& pool : held.pools) {
    const auto* table = entry_of(held.tables, pool.exchange);
    if (!reaches(scope_, pool.name) || !accounts.contains(pool.account) || table == nullptr ||
        !seen.insert(pool.account).second)
      continue;
    auto& known = accounts_.try_emplace(pool.account, account{now, now}).first->second;
    const auto* reading = entry_of(held.readings, pool.account);
    if (now < known.reading_due && (reading == nullptr || reading->asked_at < known.reads_from))
      continue;
    if (reading == nullptr || reading->asked_at < known.reads_from) {
      made.readings.insert(pool.account);
      known.reading_due = now + known.pause;
      continue;
    }
    for (auto& [instrument, closed] : known.positions)
      closed.is_done = closed.is_done || (!closes_outside_ && !reading->sizes.contains(instrument));
    for (const auto& [instrument, size] : reading->sizes) {
      const auto* listed = (*table)->find(instrument);
      auto& open = known.positions[instrument];
      if (listed == nullptr || open.is_done || !may_close(held, pool, *listed, size, accounts, now))
        continue;
      if (open.mark <= numeric{})
        open.mark = marks(pool.exchange, instrument).value_or(numeric{});
      if (open.mark <= numeric{})
        continue;
      open.fruitless = std::exchange(open.size, size) == size ? open.fruitless + 1 : 0;
      known.pause = open.fruitless == 0 ? base::duration{pause_min} : known.pause;
      const auto side = size > numeric{} ? venues::side::sell : venues::side::buy;
      const auto percent = quotient(slippage_, numeric::whole(std::int64_t{1} << (2 * (open.fruitless % narrowings))),
                                    base::rounding::toward_zero);
      const auto amount =
          listed->amount_max.is_zero() ? size.magnitude() : std::min(size.magnitude(), listed->amount_max);
      made.orders.push_back(
          {{pool.name, instrument}, {}, side, amount, worst_price(*listed, open.mark, percent, side)});
    }
    known.reads_from = known.reading_due = now + known.pause;
    known.pause = std::min<base::duration>(2 * known.pause, pause_max);
  }
  return made;
}

} // namespace cafnode::risk
