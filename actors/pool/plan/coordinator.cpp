#include "actors/pool/plan/coordinator.hpp"

#include "actors/pool/plan/shares.hpp"
#include "actors/pool/state/verdicts.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

using namespace std::chrono_literals;

namespace {

constexpr auto gathering = 2s;  // for the other nodes, before the first one gets all connections
constexpr auto start_max = 10s; // then a connection is tried elsewhere, or taken from a node that does not release it
constexpr auto dark_max = 2s;   // likewise, where its node's probe fails too
constexpr auto paced_for = 3s;
constexpr auto home_rests_for = 10s; // between two moves
constexpr auto query_lag_max = 30s;  // the highest `orders.query_lag`: the log does not have the owner's setting

/// Whether a node that is heard does not offer the pool or reach its exchange: a push may be on its way there.
bool is_spreading(const pool_tables& tables, const lookout& seen, const pool_spec& pool) {
  return std::ranges::any_of(tables.nodes, [&](const auto& each) {
    return seen.nodes.at(each.first).link.is_heard &&
           (each.second.offer(pool.name) == nullptr || each.second.reach_of(pool.exchange) == nullptr);
  });
}

/// A pool that no node has takes no new orders. Its connections stay until their orders are over.
bool is_removed(const pool_state& state, const pool_spec& pool) {
  const auto& tables = state.tables();
  const auto has_it = [&pool](const auto& each) { return each.second.offer(pool.name) != nullptr; };
  return (tables.votes_for(pool) == 0 && state.live_orders(pool.name) == 0) ||
         std::ranges::none_of(tables.nodes, has_it);
}

/// A ban is waited out where it is: a move would take the connection to another address.
bool waits_for_ban(const lookout& seen, const connection_row& row) {
  const auto* last = row_of(seen.nodes.at(row.node).banned_at, row.pool);
  return last != nullptr && seen.now - *last < start_max;
}

/// After a rollback, a connection that starts waits `orders.query_lag` and reads the fills again. A move would begin
/// that wait anew.
bool may_wait_for_fills(const connection_row& row) {
  return row.is_starting && row.given_up != 0 && row.given_up >= row.planned;
}

/// Closed links mean an ended process. Whoever has raised `lost_after` wants that patience then, too.
bool is_lost(const lookout& seen, const lookout::node_sight& node, const pool_spec& pool) {
  const auto patience = pool.rules.lost_after;
  return !node.link.is_heard && (seen.now - node.link_since >= patience ||
                                 (node.link.is_closed && patience <= conf::pool_config{}.lost_after));
}

/// Why a connection has to change hands; none: it has not.
std::optional<command::assign> need_of(const pool_state& state, const lookout& seen, const std::string& name,
                                       const connection_row& row) {
  const auto& pool = state.tables().spec_of(row);
  const auto& sight = seen.connections.at(name);
  const auto need = [&](move_cause cause, std::string why, bool is_planned = false) {
    return std::optional{command::assign{name, row.epoch, {}, cause, std::move(why), is_planned}};
  };
  if (row.number > pool.count && state.ledger(name)->live_count() == 0 &&
      (pool.count == 0 || row.unswept.instruments.empty()) &&
      std::ranges::none_of(state.tables().covers, [&name](const auto& each) {
        return each.second.is_wanted && each.second.until_proven == name;
      }))
    return row.node.empty() ? std::nullopt : need(move_cause::retired, "the pool has become smaller");
  if (row.node.empty() && seen.now - sight.known_since < gathering &&
      (seen.strangers != 0 || (row.before.empty() && is_spreading(state.tables(), seen, pool))))
    return std::nullopt;
  if (row.node.empty())
    return row.before.empty() || row.cause == move_cause::retired ? need(move_cause::first, "it is new")
                                                                  : need(row.cause, row.why);
  const auto* node = row_of(state.tables().nodes, row.node);
  const auto* link = row_of(seen.nodes, row.node);
  if (node == nullptr || node->has_lapsed || is_lost(seen, *link, pool))
    return CAFNODE_MUTANT(loss_unnoticed) ? std::nullopt : need(move_cause::lost, row.node + " was lost");
  const auto age = seen.now - sight.since;
  if (!row.heir.empty())
    return age < start_max ? std::nullopt : need(move_cause::failed, row.node + " does not hand it over");
  if (const auto why = why_unwelcome(state.tables(), *node, pool); !why.empty())
    return need(move_cause::drained, fmt::format("{} {}", row.node, why), true);
  const bool reaches = node->reach_of(pool.exchange) != nullptr;
  const auto patience = (reaches ? start_max : dark_max) * (1U << std::min(sight.vain_moves, 5U)) +
                        (reaches && may_wait_for_fills(row) ? query_lag_max : 0s);
  if (row.said.is_live || seen.now - sight.active_at() < patience || waits_for_ban(seen, row))
    return std::nullopt;
  const std::string_view guess = reaches ? "it is still connecting" : "its node does not reach the exchange";
  const auto trouble = row.said.trouble.empty() ? guess : std::string_view{row.said.trouble};
  return need(move_cause::failed, fmt::format("it does not become live on {}: {}", row.node, trouble), true);
}

/// By so much that the noise of the probes does not move a home to and fro.
bool is_clearly_nearer(const reach& one, const reach& than) {
  constexpr std::uint64_t gain_min_us = 1'000;
  return (std::uint64_t{one.round_trip_us} + 2 * std::uint64_t{one.jitter_us}) * 3 / 2 + gain_min_us +
             2 * std::uint64_t{than.jitter_us} <
         than.round_trip_us;
}

/// Whether it still has orders to prove or to place again.
bool is_restoring(const pool_state& state, const std::string& connection) {
  const auto& book = state.ledger(connection)->book();
  return book.doubt_count() != 0 ||
         std::ranges::any_of(book.live(), [](const auto& each) { return orders::wants_again(each.second); });
}

/// Whether a planned move would cost it no order and walk round no ban.
bool is_free_to_move(const pool_state& state, const lookout& seen, const std::string& name, const connection_row& row) {
  return row.takes_orders() && seen.nodes.contains(row.node) && !waits_for_ban(seen, row) &&
         orders_bound_to(state, name) == 0 && !is_restoring(state, name);
}

} // namespace

std::size_t orders_bound_to(const pool_state& state, const std::string& connection) {
  return static_cast<std::size_t>(state.ledger(connection)->read([](const orders::ledger& book) {
    return std::ranges::count_if(
        book.live(), [](const auto& each) { return each.second.asked.after_loss == orders::after_loss::cancel; });
  }));
}

struct coordinator::round {
  const pool_state& state;
  const pool_tables& tables;
  const lookout& seen;
  std::vector<command::any> decided{};
  by_name<std::size_t> starts{}; // by account, and by exchange

  [[nodiscard]] bool may_start(const pool_spec& pool) {
    return starts[pool.account] < starts_max && starts[pool.exchange] < exchange_starts_max;
  }

  void count_start(const pool_spec& pool) {
    ++starts[pool.account];
    ++starts[pool.exchange];
  }
};

std::vector<command::any> coordinator::decide(const pool_state& state, const lookout& seen, bool is_second,
                                              std::int64_t unix_ms) {
  round now{state, state.tables(), seen};
  define_pools(now, unix_ms);
  end_leases(now);
  if (!now.decided.empty()) // all else depends on these
    return std::move(now.decided);
  for (const auto& [name, row] : now.tables.connections)
    if ((row.is_starting || !row.heir.empty()) && seen.now - seen.connections.at(name).since < paced_for)
      now.count_start(now.tables.spec_of(row));
  for (const auto& [name, pool] : now.tables.pools) {
    const auto decided_before = now.decided.size();
    replace(now, pool.spec);
    if (now.decided.size() == decided_before)
      evacuate(now, pool.spec);
    if (now.decided.size() == decided_before && is_direct(pool.spec))
      move_home(now, pool.spec);
    if (is_second && pool.spec.rules.rebalance && pool.grade == pool_grade::healthy &&
        now.starts[pool.spec.account] == 0)
      rebalance(now, pool.spec);
    grade(now, pool);
  }
  end_quotas(now);
  if (now.decided.empty())
    for (auto& each : next_grants(now.tables, seen))
      now.decided.emplace_back(std::move(each));
  return std::move(now.decided);
}

/// The version that most nodes have counts, absent ones included: a loss changes no pool. Ties stay.
void coordinator::define_pools(round& now, std::int64_t unix_ms) {
  // Two pools of one account under other limits would have two budgets.
  const auto fits = [&now](const pool_spec& pool, const node_row& node) {
    return std::ranges::none_of(now.tables.pools, [&](const auto& each) {
      const auto& other = each.second.spec;
      const auto* next = node.offer(other.name); // as it will be, if this node's word counts
      return other.count != 0 && other.identity == pool.identity && other.account != pool.account &&
             (next == nullptr || (next->identity == pool.identity && next->account != pool.account));
    });
  };
  for (const auto& [name, node] : now.tables.nodes)
    for (const auto& offer : node.is.offers) {
      const auto* known = row_of(now.tables.pools, offer.name);
      const bool wins = known == nullptr || (known->spec.version != offer.version &&
                                             now.tables.votes_for(offer) > now.tables.votes_for(known->spec) &&
                                             may_take_key(now.state, known->spec, offer.identity));
      if (wins && fits(offer, node))
        return now.decided.push_back(command::define{offer, unix_ms});
    }
  for (const auto& [name, pool] : now.tables.pools)
    if (pool.spec.count != 0 && is_removed(now.state, pool.spec)) {
      auto gone = pool.spec;
      gone.version = gone.count = 0;
      now.decided.emplace_back(command::define{std::move(gone), unix_ms});
    }
}

void coordinator::end_leases(round& now) const {
  const auto lease = CAFNODE_MUTANT(share_taken_early) ? node_lease / 3 : node_lease * 103 / 100; // clocks drift
  for (const auto& [name, node] : now.tables.nodes)
    if (const auto& sight = now.seen.nodes.at(name);
        (!node.has_lapsed || sight.link.is_forgotten) && now.seen.lease_now - std::max(sight.spoke, since_) > lease)
      now.decided.emplace_back(command::lapse{name, node.heard_at, sight.link.is_forgotten});
}

/// A partition can close links too, so the node's host must also say that nobody listens there. A firewall can fake
/// even that, and then the node gives its quotas up by itself: see `pool_keeper::watch_majority`.
void coordinator::end_quotas(round& now) {
  const auto is_above_floor = [](const auto& share) { return share.second.held > share.second.floor; };
  for (const auto& [name, node] : now.tables.nodes)
    if (const auto& link = now.seen.nodes.at(name).link; now.seen.has_voters && !link.is_heard && link.is_closed &&
                                                         (link.is_refused || CAFNODE_MUTANT(closed_is_dead)) &&
                                                         !node.has_lapsed &&
                                                         std::ranges::any_of(node.shares, is_above_floor))
      now.decided.emplace_back(command::lapse{.node = name, .heard_at = node.heard_at, .is_of_quotas = true});
}

/// What is lost comes before what is planned, and then who has the most orders.
void coordinator::replace(round& now, const pool_spec& pool) {
  std::vector<command::assign> needs;
  for (const auto& [name, row] : now.tables.connections)
    if (auto need = row.pool == pool.name ? need_of(now.state, now.seen, name, row) : std::nullopt)
      needs.push_back(std::move(*need));
  if (needs.empty())
    return;
  std::ranges::stable_sort(needs, std::greater{}, [&now](const command::assign& each) {
    return std::pair{!each.is_planned, now.state.ledger(each.connection)->live_count()};
  });
  node_selector nodes{now.tables, now.seen, pool};
  for (const auto& need : needs) {
    const auto& row = now.tables.connections.at(need.connection);
    nodes.add(row.heir.empty() ? row.node : row.heir, -1);
  }
  for (auto& need : needs) {
    const auto& row = now.tables.connections.at(need.connection);
    const bool is_wanted = need.cause != move_cause::retired;
    const auto* best = is_home(pool, row) ? nodes.nearest(row.node) : nodes.best(row.node);
    if (is_wanted && best != nullptr && now.may_start(pool)) {
      need.node = best->node;
      nodes.add(need.node, 1);
      now.count_start(pool);
    } else if (is_wanted && best == nullptr) {
      need.hindrance = nodes.why_nobody();
    }
    if (!need.node.empty() || (!need.is_planned && (!row.node.empty() || need.hindrance != row.hindrance)))
      now.decided.emplace_back(std::move(need));
  }
}

/// Only to nodes that are well, and never at the price of an order.
void coordinator::evacuate(round& now, const pool_spec& pool) {
  std::optional<node_selector> nodes;
  for (const auto& [name, row] : now.tables.connections) {
    const auto* cause =
        row.pool == pool.name ? now.seen.evacuations.cause_to_leave(row.node, pool.name, pool.exchange) : nullptr;
    if (cause == nullptr || !now.may_start(pool) || !is_free_to_move(now.state, now.seen, name, row))
      continue;
    if (!nodes) {
      nodes.emplace(now.tables, now.seen, pool);
      for (const auto& each : nodes->all())
        if (each.is_evacuated || each.is_unstable || each.setback != nullptr ||
            is_near_limit(each.row.said.outlook, pool.exchange))
          nodes->veto(each.node, "is not well");
    }
    nodes->add(row.node, -1);
    const auto* best = is_home(pool, row) ? nodes->nearest(row.node) : nodes->best(row.node);
    nodes->add(best != nullptr ? best->node : row.node, 1);
    if (best == nullptr)
      continue;
    now.count_start(pool);
    now.decided.emplace_back(command::assign{name, row.epoch, best->node, move_cause::fitness,
                                             fmt::format("on {}, {}", row.node, text_of(*cause)), true});
  }
}

/// Whatever `pool.rebalance` says, but not from where a person has put it.
void coordinator::move_home(round& now, const pool_spec& pool) {
  const auto name = pool.connection(home_number);
  const auto* row = row_of(now.tables.connections, name);
  if (row == nullptr || row->cause == move_cause::asked || !now.may_start(pool) ||
      (row->cause != move_cause::first && now.seen.now - now.seen.connections.at(name).since < home_rests_for) ||
      !is_free_to_move(now.state, now.seen, name, *row))
    return;
  node_selector nodes{now.tables, now.seen, pool};
  for (const auto& each : nodes.all())
    if (now.seen.now < now.seen.nodes.at(each.node).calm_from || each.is_evacuated || each.setback != nullptr)
      nodes.veto(each.node, "has just had trouble");
  const auto* best = nodes.nearest(row->node);
  const auto* own = now.tables.nodes.at(row->node).reach_of(pool.exchange);
  if (best == nullptr || own == nullptr || !is_clearly_nearer(*best->row.reach_of(pool.exchange), *own))
    return;
  now.count_start(pool);
  now.decided.emplace_back(command::assign{name, row->epoch, best->node, move_cause::fitness,
                                           best->node + " is nearer to the exchange", true});
}

/// One connection at a time, of each node the one with the fewest orders, and none that a person has put there.
void coordinator::rebalance(round& now, const pool_spec& pool) {
  by_name<std::pair<std::size_t, std::string>> lightest;
  for (const auto& [name, row] : now.tables.connections)
    if (row.pool == pool.name && row.cause != move_cause::asked && !is_home(pool, row) &&
        is_free_to_move(now.state, now.seen, name, row)) {
      const std::pair load{now.state.ledger(name)->live_count(), name};
      auto& least = lightest.try_emplace(row.node, load).first->second;
      least = std::min(least, load);
    }
  node_selector nodes{now.tables, now.seen, pool};
  for (const auto& [name, sight] : now.seen.nodes)
    if (now.seen.now < sight.calm_from || !sight.noises.contains(pool.name))
      nodes.veto(name, "has just had trouble");
  for (const auto& each : nodes.all())
    if (each.is_evacuated || each.setback != nullptr)
      nodes.veto(each.node, "is not well");
  for (const auto& [node, load] : lightest) {
    nodes.add(node, -1);
    const auto *own = nodes.find(node), *best = nodes.best(node);
    const auto* wanders = row_of(now.seen.nodes.at(node).noises, pool.name);
    if (best != nullptr && wanders != nullptr) {
      const auto gain = nodes.crowding(*best) == nodes.crowding(*own) ? best->fit.log - own->fit.log : 0;
      const bool is_fitter = patience_[pool.name + "/" + node].look(
          gain, *wanders, now.seen.nodes.at(best->node).noises.at(pool.name), now.seen.now);
      if (is_fitter || nodes.crowding(*best) < nodes.crowding(*own))
        return now.decided.push_back(command::assign{
            load.second, now.tables.connections.at(load.second).epoch, best->node,
            is_fitter ? move_cause::fitness : move_cause::balance,
            is_fitter ? fmt::format("{} is fitter by {:.0f} %", best->node, 100 * std::expm1(gain)) : "for the balance",
            true});
    }
    nodes.add(node, 1);
  }
}

/// A first start and a planned move are no news unless they take long; a recovery has to last for a second. A live
/// connection that can send no order degrades its pool, and stays where it is: a move would not help.
void coordinator::grade(round& now, const pool_row& pool) const {
  std::uint32_t failed = 0, steady = 0;
  bool has_obstacle =
      pool.spec.count != 0 && pool.grade != pool_grade::starting && now.tables.lacks_second_region(pool.spec);
  for (const auto& [name, row] : now.tables.connections) {
    if (row.pool != pool.spec.name || row.number > pool.spec.count)
      continue;
    const auto age = now.seen.now - now.seen.connections.at(name).since;
    const bool is_expected =
        row.cause != move_cause::failed && (!row.heir.empty() || pool.grade == pool_grade::starting ||
                                            (row.is_starting && (row.was_released || row.cause == move_cause::first)));
    failed += !row.said.is_live && (!is_expected || age > start_max) ? 1 : 0;
    steady += row.said.is_live && (age >= 1s || pool.grade == pool_grade::starting) ? 1 : 0;
    has_obstacle = has_obstacle || (row.said.is_live && !row.is_healthy() && age >= 1s);
  }
  const auto next = steady == pool.spec.count && !has_obstacle ? pool_grade::healthy
                    : failed == pool.spec.count                ? pool_grade::down
                    : failed != 0 || has_obstacle              ? pool_grade::degraded
                                                               : pool.grade;
  if (next != pool.grade)
    now.decided.emplace_back(command::grade{pool.spec.name, next});
}

} // namespace cafnode::pool
