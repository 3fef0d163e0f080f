#include "actors/risk/holdings.hpp"

#include "actors/orders/ledger.hpp"

namespace cafnode::risk {

base::numeric pool_holdings::size_of(const std::string& instrument, std::string_view key) const {
  const auto found = sizes.find({instrument, std::string{key}});
  return found == sizes.end() ? base::numeric{} : found->second;
}

const venues::instrument_rules* pool_holdings::rules_of(std::string_view instrument) const {
  const auto found = listed.find(instrument);
  return found == listed.end() ? nullptr : &found->second;
}

void add_sizes(holder_sizes& to, const orders::ledger& book) {
  for (const auto& [instrument, size] : book.positions())
    if (!size.is_zero())
      to[{instrument, {}}] += size;
  for (const auto& [key, rows] : book.exposures().by_key())
    for (const auto& [instrument, row] : rows)
      if (!row.position.is_zero())
        to[{instrument, key}] += row.position;
}

void add_sizes(holder_sizes& to, const rule_book& rules, std::string_view pool) {
  for (const auto& [name, row] : rules.positions().rows())
    if (row.pool == pool && !row.correction.is_zero())
      to[{row.instrument, std::string{key_in(row.scope)}}] += row.correction;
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

} // namespace cafnode::risk
