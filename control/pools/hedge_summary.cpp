#include "control/pools/hedge_summary.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/pool/plan/hedge_plan.hpp"
#include "actors/pool/state/hedge_book.hpp"
#include "conf/hedge_size.hpp"
#include "control/generated/pools.hpp"

#include <fmt/format.h>

namespace cafnode::control {

namespace {

std::shared_ptr<const orders::instrument_table> listed_for(const pool::pool_picture& picture, const std::string& name) {
  const auto* known = pool::row_of(picture.tables().pools, name);
  const auto* book = known != nullptr ? pool::row_of(picture.instruments, known->spec.exchange) : nullptr;
  return book != nullptr ? (*book)->table() : nullptr;
}

/// As this node sees it now. The alarm follows later, from the node that places the orders.
std::string hedge_obstacle(const pool::pool_picture& picture, const pool::hedge_row& row) {
  const auto from = listed_for(picture, row.pool);
  const auto to = listed_for(picture, row.rule.to_pool);
  if (!to)
    return row.alarm;
  const pool::hedge_market market{.from = from.get(), .to = to.get(), .reads_marks = false};
  const auto plan = pool::plan_hedge(picture.tables(), row, market);
  if (!plan.waits_for.empty())
    return plan.waits_for;
  if (row.failures != 0 && (!row.open.empty() || !plan.amount.is_zero()))
    return "its orders do not fill: " + row.failure;
  return row.alarm.empty() && !row.is_retired ? pool::flaw_of(row.rule, market) : row.alarm;
}

} // namespace

base::numeric open_amount_of(const pool::hedge_row& row) {
  base::numeric sum;
  for (const auto& each : row.open)
    sum += each.amount;
  return sum;
}

api::list<api::pool_hedge> describe_hedges(const pool::pool_picture& picture, const pool::pool_spec& pool) {
  api::list<api::pool_hedge> all;
  for (const auto& row : picture.tables().hedges.rows) {
    if (row.pool != pool.name)
      continue;
    const auto& rule = row.rule;
    api::pool_hedge hedge{.instrument = rule.instrument,
                          .to_pool = rule.to_pool,
                          .to_instrument = rule.to_instrument,
                          .size = conf::write_hedge_size(rule.size),
                          .order_max = rule.order_max,
                          .removed = row.is_retired,
                          .fills = row.fills,
                          .orders = row.orders,
                          .hedged = row.hedged,
                          .open = open_amount_of(row),
                          .owed = row.owed,
                          .waits_for = hedge_obstacle(picture, row),
                          .stuck = !row.alarm.empty()};
    if (rule.order_max.is_zero())
      hedge.order_max = "";
    all.add(hedge);
  }
  return all;
}

std::vector<std::string> hedge_troubles(const pool::pool_picture& picture, const pool::pool_spec& pool) {
  std::vector<std::string> all;
  const auto& tables = picture.tables();
  for (const auto& row : tables.hedges.rows)
    if (row.pool == pool.name && !row.alarm.empty())
      all.push_back(fmt::format("the hedge of {} waits{}: {}", row.rule.instrument,
                                row.owed.is_zero() ? "" : " to " + pool::hedge_words(row.rule, row.owed),
                                hedge_obstacle(picture, row)));
  const auto stuck = std::ranges::find_if(
      tables.covers, [&pool](const auto& each) { return each.second.pool == pool.name && !each.second.alarm.empty(); });
  if (stuck != tables.covers.end())
    all.push_back(fmt::format("the cover in {} waits: {}", stuck->second.terms.instrument, stuck->second.alarm));
  const auto rules = pool::hedge_rules_of(tables.hedges, pool.name);
  for (const auto& [name, node] : tables.nodes)
    if (node.offer(pool.name) != nullptr && pool::hedge_rules_offered(tables.hedges, name, pool.name) != rules)
      all.push_back(name + " has other hedge rules: the majority's rules are in force");
  return all;
}

} // namespace cafnode::control
