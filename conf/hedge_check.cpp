#include "conf/hedge_check.hpp"

#include "conf/hedge_keys.hpp"
#include "conf/scalar.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace cafnode::conf {

namespace {

using pools_by_name = std::map<std::string_view, const pool_config*>;

struct hedge_flaw {
  std::string message;
  std::string hint;
};

const hedge_rule* rule_after(const pools_by_name& pools, const hedge_rule& rule) {
  const auto target = pools.find(rule.to_pool);
  if (target == pools.end())
    return nullptr;
  const auto next = std::ranges::find(target->second->hedges, rule.to_instrument, &hedge_rule::instrument);
  return next != target->second->hedges.end() ? &*next : nullptr;
}

/// The way on which the rules lead from this one back to it; empty: they do not.
std::string cycle_from(const pools_by_name& pools, const hedge_rule& first) {
  std::vector<const hedge_rule*> passed;
  std::string way;
  const auto* next = &first;
  for (; next != nullptr && std::ranges::count(passed, next) == 0; next = rule_after(pools, *next)) {
    passed.push_back(next);
    way += fmt::format("{}{} of {}", way.empty() ? "" : ", that in ", next->to_instrument, next->to_pool);
  }
  return next == &first ? way : "";
}

std::optional<hedge_flaw> flaw_of(const pools_by_name& pools, const hedge_rule& rule) {
  const auto target = pools.find(rule.to_pool);
  if (target == pools.end()) {
    std::vector<std::string_view> names;
    for (const auto& each : pools)
      names.push_back(each.first);
    const auto meant = nearest(rule.to_pool, names);
    return hedge_flaw{fmt::format("in {}, which is no pool", rule.to_pool),
                      meant.empty() ? fmt::format("the pools here are {}", fmt::join(names, ", "))
                                    : fmt::format("did you mean '{}'?", meant)};
  }
  if (target->second->cover == pool_cover::on_loss)
    return hedge_flaw{fmt::format("in {}, whose `cover: on_loss` would close the hedge", rule.to_pool),
                      "leave that out, or hedge in another pool"};
  if (const auto way = cycle_from(pools, rule); !way.empty())
    return hedge_flaw{"in a cycle: in " + way, "remove one of these rules"};
  return std::nullopt;
}

} // namespace

std::vector<control_fault> check_hedges(const node_config& config) {
  pools_by_name pools;
  for (const auto& exchange : config.exchanges)
    for (const auto& entry : exchange.connections)
      if (entry.is_pool)
        pools.emplace(entry.name, &entry.pool);
  std::vector<control_fault> faults;
  for (const auto& exchange : config.exchanges)
    for (const auto& entry : exchange.connections)
      for (const auto& rule : entry.pool.hedges) {
        auto flaw = entry.pool.cover == pool_cover::on_loss
                        ? hedge_flaw{"already, and `cover: on_loss` would do so again", "leave one of the two out"}
                        : flaw_of(pools, rule);
        if (flaw)
          faults.push_back({fault_code::contradiction,
                            fmt::format("exchanges.{}.connections.{}.{}", exchange.name, entry.name, hedges_path),
                            fmt::format("the pool {} hedges {} {}", entry.name, rule.instrument, flaw->message),
                            std::move(flaw->hint)});
      }
  return faults;
}

} // namespace cafnode::conf
