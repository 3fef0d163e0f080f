#include "actors/risk/holdings.hpp"

#include "actors/orders/ledger.hpp"

namespace cafnode::risk {

base::numeric pool_holdings::size_of(const std::string& instrument, std::string_view key) const {
  const auto found = sizes.find({instrument, std::string{key}});
  return found == sizes.end() ? base::numeric{} : found->second;
}

base::numeric pool_holdings::outside_size(std::string_view instrument) const {
  const auto found = outside.find(instrument);
  return found == outside.end() ? base::numeric{} : found->second;
}

const venues::instrument_rules* pool_holdings::rules_of(std::string_view instrument) const {
  const auto found = listed.find(instrument);
  return found == listed.end() ? nullptr : &found->second;
}

void add_orders(std::vector<held_order>& to, const orders::ledger& book, which_orders which) {
  if (which == which_orders::none)
    return;
  for (const auto& [number, one] : book.live()) {
    const bool is_stop =
        one.asked.is_protective && one.is_wanted && (!one.has_fired || one.asked.kind == venues::order_kind::limit);
    if (!is_stop && which == which_orders::stops)
      continue;
    const auto trigger = one.trigger();
    const auto& latest = one.latest();
    to.push_back({one.origin.key, one.asked.instrument, one.asked.side, orders::open_amount(one),
                  one.id.empty() ? latest.report.label : one.id, is_stop,
                  is_stop && trigger && trigger->kind == venues::stop_kind::stop_loss && latest.is_known() &&
                      !latest.is_over()});
  }
}

base::numeric account_size(const holdings& held, const std::string& account, const std::string& instrument) {
  base::numeric sum;
  for (const auto& each : held.pools)
    sum += each.account == account ? each.size_of(instrument) : base::numeric{};
  return sum;
}

void add_outside(holdings& held, const std::map<account_instrument, base::numeric>& compared) {
  const auto& book = held.rules->positions();
  std::map<std::string, std::vector<std::string>> pools; // by account
  auto places = compared;
  for (const auto& [place, entry] : book.outside())
    places[place] = {};
  for (const auto& pool : held.pools) {
    pools[pool.account].push_back(pool.name);
    for (const auto& [instrument, listed] : pool.listed)
      if (held.stores_values && listed.enforces_reduce_only()) // spot and combinations are not compared
        places.try_emplace({pool.account, instrument});
  }
  for (const auto& [place, beside] : places)
    if (const auto size = beside + book.outside_size(place, pools[place.first]); !size.is_zero())
      for (auto& pool : held.pools)
        if (pool.account == place.first && !pool.ended.contains(place.second))
          pool.outside[place.second] = size;
}

bool is_certain(const holdings& held, const pool_holdings& pool, const holder_name& holder) {
  const auto& [instrument, key] = holder;
  const auto* entry =
      held.rules->positions().find(key.empty() ? pool_scope(pool.name) : key_scope(key), pool.name, instrument);
  return entry == nullptr || entry->is_certain;
}

} // namespace cafnode::risk
