#include "control/push/pool_planner.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/pool/plan/coordinator.hpp"
#include "actors/pool/plan/hedge_plan.hpp"
#include "conf/venue_profile.hpp"

#include <fmt/format.h>

namespace cafnode::control {

namespace {

using pool::pool_offer;

std::vector<std::string> reasons_for(const std::vector<conf::change>& changes, const pool_offer* before,
                                     const pool_offer* after) {
  std::vector<std::string> lines;
  for (const auto& each : changes) {
    const auto concerns = [&each](const pool_offer* offer) {
      return offer != nullptr && each.exchange == offer->spec.exchange &&
             (each.connection.empty() || each.connection == offer->spec.name);
    };
    const bool is_own = !each.connection.empty() || each.kind != conf::change_kind::changed;
    if ((concerns(before) || concerns(after)) && (is_own || (before != nullptr && after != nullptr)))
      lines.push_back(each.kind == conf::change_kind::changed
                          ? fmt::format("{}: {} -> {}", each.path, each.before, each.after)
                          : fmt::format("{} {}", each.path, to_string(each.kind)));
  }
  return lines;
}

bool abandons_cancel_timer(const conf::exchange_config& before, const conf::exchange_config& after) {
  return conf::profile_of(before.venue).has_cancel_timer && before.cancel_on_disconnect && !after.cancel_on_disconnect;
}

pool_effect effect_of(const pool_offer* before, const pool_offer* after) {
  if (before == nullptr || after == nullptr)
    return before == nullptr ? pool_effect::add : pool_effect::remove;
  return before->each.revision != after->each.revision ||
                 pool::needs_new_epoch(before->spec.rules.durability, after->spec.rules.durability)
             ? pool_effect::renew
             : pool_effect::change;
}

std::string market_of(const pool_offer& offer) {
  return conf::market_text(*offer.each.exchange);
}

/// Whether its orders or positions would be taken for those of another exchange or market, where names mean other
/// things.
bool takes_books_elsewhere(const pool_offer& before, const pool_offer& after, const pool::pool_state& state) {
  const auto has_any = [](const orders::ledger& book) {
    return !book.live().empty() ||
           std::ranges::any_of(book.sums().all(), [](const auto& each) { return !each.second.is_zero(); });
  };
  return market_of(before) != market_of(after) &&
         std::ranges::any_of(state.tables().connections, [&](const auto& each) {
           return each.second.pool == before.spec.name && state.ledger(each.first)->read(has_any);
         });
}

/// A pool of another name takes over the positions of its account.
std::string why_not_moved(const pool_offer& before, const pool_offer* after, const pool_comparison& offers,
                          const pool::pool_state& state) {
  const auto inherits = [&](const pool_offer& successor) {
    return (after != nullptr ? &successor == after : successor.spec.exchange == before.spec.exchange) &&
           takes_books_elsewhere(before, successor, state);
  };
  if (std::ranges::none_of(offers.after, inherits))
    return {};
  return fmt::format("the pool {} would take its orders and positions to another venue or category, or to another "
                     "margin mode: add an exchange entry and a pool of other names for that",
                     before.spec.name);
}

/// The log keeps the positions of a removed pool, and a pool of its name or exchange entry inherits them.
std::string why_not_inherited(const pool_offer& wanted, const pool_comparison& offers, const pool::pool_state& state) {
  for (const auto& [name, row] : state.tables().pools) {
    if (row.spec.count != 0 || // other nodes run it, so its positions are of their market
        (name != wanted.spec.name && row.spec.exchange != wanted.spec.exchange))
      continue;
    const auto market = offers.last_market ? offers.last_market(name) : std::string{};
    if (!market.empty() && market != market_of(wanted) && state.records()->positions().has_position(name))
      return fmt::format("the removed pool {} has a position in {}, which would be taken for one in {}: add an "
                         "exchange entry and a pool of other names, or set that position to 0 if it is closed",
                         name, market, market_of(wanted));
  }
  return {};
}

std::string why_markets_mix(const pool_offer* before, const pool_offer* after, const pool_comparison& offers,
                            const pool::pool_state& state) {
  if (before == nullptr)
    return why_not_inherited(*after, offers, state);
  if (auto why = why_not_moved(*before, after, offers, state); !why.empty() || after == nullptr)
    return why;
  return market_of(*before) != market_of(*after) ? why_not_inherited(*after, offers, state) : std::string{};
}

planned_pool plan_pool(const pool_offer* before, const pool_offer* after, const pool::pool_state& state,
                       const std::string& node) {
  planned_pool planned{(before != nullptr ? before : after)->spec.name, effect_of(before, after)};
  const bool stays = before != nullptr && after != nullptr;
  planned.orders_live = state.live_orders(planned.name);
  planned.checks_login = after != nullptr && (before == nullptr || !pool::has_same_login(*before, *after));
  planned.needs_majority =
      stays && (before->spec.version != after->spec.version || before->spec.rules.hedges != after->spec.rules.hedges);
  std::size_t bound = 0;
  for (const auto& [name, row] : state.tables().connections) {
    if (row.pool != planned.name)
      continue;
    planned.connections_here += row.node == node ? 1 : 0;
    planned.orders_here += row.node == node ? state.ledger(name)->live_count() : 0;
    const bool leaves_region =
        stays && !after->spec.rules.regions.empty() && state.tables().nodes.contains(row.node) &&
        std::ranges::count(after->spec.rules.regions, state.tables().nodes.at(row.node).is.region) == 0;
    if (planned.effect == pool_effect::renew || leaves_region)
      bound += pool::orders_bound_to(state, name);
  }
  if (planned.effect == pool_effect::remove && planned.orders_live != 0)
    planned.obstacle = fmt::format(
        "the pool {} would be removed with {} live order{}, which no node would restore after a loss: cancel {} first",
        planned.name, planned.orders_live, planned.orders_live == 1 ? "" : "s",
        planned.orders_live == 1 ? "it" : "them");
  else if (bound != 0)
    planned.obstacle = fmt::format("connections of {} would log out, which cancels the orders that are to end with "
                                   "their session (after_loss: cancel), {} now",
                                   planned.name, bound);
  return planned;
}

} // namespace

std::vector<planned_pool> plan_pools(const pool_comparison& offers, const pool::pool_state& state,
                                     const std::string& node) {
  std::vector<planned_pool> all;
  const auto add = [&](const pool_offer* before, const pool_offer* after) {
    auto planned = plan_pool(before, after, state, node);
    planned.why = reasons_for(offers.changes, before, after);
    if (planned.obstacle.empty()) {
      planned.obstacle = why_markets_mix(before, after, offers, state);
      planned.mixes_markets = !planned.obstacle.empty();
    }
    if (before != nullptr && after != nullptr && abandons_cancel_timer(*before->each.exchange, *after->each.exchange))
      planned.why.emplace_back("but the cancel timer fires once more: its orders are placed again, and lose their "
                               "queue positions");
    if (before != nullptr && after != nullptr && !pool::is_direct(before->spec) && pool::is_direct(after->spec))
      planned.why.emplace_back("from then on, the newest orders of a lost home are cancelled instead of restored");
    if (!planned.why.empty() || planned.effect != pool_effect::change)
      all.push_back(std::move(planned));
  };
  for (const auto& each : offers.before)
    add(&each, pool::find_offer(offers.after, each.spec.name));
  for (const auto& each : offers.after)
    if (pool::find_offer(offers.before, each.spec.name) == nullptr)
      add(nullptr, &each);
  return all;
}

std::string why_hedge_is_wrong(const pool_comparison& offers, const pool::pool_picture& picture,
                               const std::string& name) {
  const auto instruments_of = [&](const std::string& pool_name) {
    const auto* offer = pool::find_offer(offers.after, pool_name);
    const auto* book = offer != nullptr ? pool::row_of(picture.instruments, offer->spec.exchange) : nullptr;
    return book != nullptr ? (*book)->table() : nullptr;
  };
  const auto* before = pool::find_offer(offers.before, name);
  const auto* after = pool::find_offer(offers.after, name);
  if (after == nullptr)
    return {};
  for (const auto& rule : after->spec.rules.hedges) {
    if (before != nullptr && std::ranges::count(before->spec.rules.hedges, rule) != 0)
      continue;
    if (const auto why = pool::flaw_of(rule, {instruments_of(name).get(), instruments_of(rule.to_pool).get()});
        !why.empty())
      return fmt::format("the pool {} could not hedge its fills in {}: {}", name, rule.instrument, why);
  }
  return {};
}

} // namespace cafnode::control
