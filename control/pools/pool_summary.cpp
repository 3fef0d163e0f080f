#include "control/pools/pool_summary.hpp"

#include "actors/pool/plan/node_selector.hpp"
#include "actors/pool/state/pool_causes.hpp"
#include "control/pools/forecast_summary.hpp"
#include "control/pools/hedge_summary.hpp"
#include "runtime/observe/timestamp.hpp"

#include <fmt/format.h>

namespace cafnode::control {

namespace {

std::string version_trouble(const pool::pool_tables& tables, const pool::node_row& node, const pool::pool_spec& pool) {
  const auto& offer = *node.offer(pool.name);
  if (tables.can_serve(offer, pool))
    return "has another version of this pool: the version that most nodes have is in force";
  return fmt::format("{}, and gets none of its connections: the majority's version is in force{}",
                     pool::why_unwelcome(tables, node, pool),
                     tables.is_one_account(offer.identity, pool.identity)
                         ? ""
                         : ", once no order is live; `cafctl pool rotate` accepts a key of the same account");
}

/// Of the keys with open orders in the pool, the one that allows the least time to place them again. Null: none does.
const risk::strategy_key* most_hurried_key(const pool::pool_picture& picture, const pool::pool_spec& pool) {
  const auto is_open = [](const auto& row) { return !row.second.is_empty(); };
  const risk::strategy_key* hurried = nullptr;
  for (const auto& [connection, row] : picture.tables().connections_like(pool.name))
    for (const auto& [name, instruments] : picture.state.ledger(connection)->book().exposures().by_key())
      if (const auto* key = row.pool == pool.name ? picture.tables().rules.find_key(name) : nullptr;
          key != nullptr && key->restore_within_ms != 0 && std::ranges::any_of(instruments, is_open) &&
          (hurried == nullptr || key->restore_within_ms < hurried->restore_within_ms))
        hurried = key;
  return hurried;
}

} // namespace

pool_health health_of(const pool::pool_picture& picture, const pool::pool_row& pool, base::time_point now) {
  pool_health sum{{}, pool.spec.count};
  std::uint64_t all_us = 0, measured = 0, live = 0;
  for (const auto& [name, row] : picture.tables().connections) {
    if (row.pool != pool.spec.name)
      continue;
    picture.state.ledger(name)->read([&sum](const orders::ledger& book) {
      sum.open += book.open_count();
      sum.in_doubt += book.doubt_count();
    });
    live += row.said.is_live && row.number <= sum.total ? 1 : 0;
    sum.healthy += row.is_healthy() && row.number <= sum.total ? 1 : 0;
    all_us += row.said.mean_us;
    measured += row.said.mean_us != 0 ? 1 : 0;
    sum.p99_us = std::max(sum.p99_us, row.said.p99_us);
  }
  sum.mean_us = static_cast<std::uint32_t>(all_us / std::max<std::uint64_t>(measured, 1));
  const bool is_stalled = !picture.seen.silent_master.empty() || picture.tables().lacks_second_region(pool.spec);
  sum.state = now >= picture.lease_until                 ? "unknown"
              : sum.total == 0                           ? "removed"
              : sum.healthy == sum.total && !is_stalled  ? "healthy"
              : pool.grade == pool::pool_grade::starting ? "starting"
              : live == 0                                ? "down"
                                                         : "degraded";
  // During a planned move the master's grade stays, and orders wait for the new owner.
  sum.can_trade = now < picture.lease_until && sum.total != 0 && !is_stalled &&
                  (sum.healthy != 0 || (live == 0 && pool.grade == pool::pool_grade::healthy));
  return sum;
}

std::vector<foreseen_loss> losses_of(const pool::pool_picture& picture, const pool::pool_spec& pool,
                                     const consensus::log_status& log) {
  const auto& tables = picture.tables();
  std::map<std::pair<std::string_view, std::string>, std::vector<std::string>> cases;
  for (const auto& [name, row] : tables.connections)
    if (const auto* node = pool::row_of(tables.nodes, row.node); node != nullptr && row.pool == pool.name) {
      cases[{"node", row.node}] = {row.node};
      cases.try_emplace({"region", node->is.region});
    }
  for (const auto& [name, node] : tables.nodes)
    if (const auto found = cases.find({"region", node.is.region}); found != cases.end())
      found->second.push_back(name);
  std::vector<foreseen_loss> all;
  for (const auto& [what, lost] : cases) {
    int majority = 0;
    for (const auto& each : log.seats)
      majority += !each.sits.votes() ? 0 : each.is_heard && std::ranges::count(lost, each.sits.node) == 0 ? 1 : -1;
    auto& one = all.emplace_back(foreseen_loss{what.first, what.second});
    one.bounds = majority > 0 ? pool::bounds_of(picture.state, picture.seen, pool, lost, picture.terms_of(pool.name))
                              : std::nullopt;
    one.why_not = one.bounds     ? ""
                  : majority > 0 ? "no other node could take its connections"
                  : log.etcd     ? "most nodes would be lost: a takeover may wait 3 s longer"
                                 : "there would be no master";
  }
  return all;
}

std::vector<std::string> troubles_of(const pool::pool_picture& picture, const pool::pool_spec& pool) {
  auto all = hedge_troubles(picture, pool);
  const auto refusal = pool::why_refused(picture.tables(), pool.name);
  if (!refusal.empty())
    all.push_back(refusal);
  std::map<std::string, bool> has_node;
  for (const auto& [name, node] : picture.tables().nodes) {
    if (!node.has_lapsed)
      has_node[node.is.region] = true;
    const auto* offer = node.offer(pool.name);
    if (offer != nullptr && offer->version != pool.version && pool.count != 0)
      all.push_back(name + " " + version_trouble(picture.tables(), node, pool));
  }
  if (const auto left = picture.state.live_orders(pool.name); pool.count == 0 && left != 0)
    all.push_back(
        fmt::format("it was removed with live orders, {} now, which no node restores after a loss: cancel them", left));
  const pool::node_selector nodes{picture.tables(), picture.seen, pool};
  for (const auto& each : nodes.all())
    if (each.connections != 0 && each.row.said.is_draining && nodes.best() == nullptr)
      all.push_back(fmt::format("what {} has stays there, as {}", each.node, nodes.why_nobody()));
  for (const auto& each : nodes.all())
    if (each.setback != nullptr && refusal.empty()) // a refused key fails at every node
      all.push_back(fmt::format("{} is the last resort for now: {}", each.node, each.setback->why));
  for (const auto& [name, sight] : picture.seen.nodes)
    if (const auto* said = pool::row_of(sight.proxies, pool.name); said != nullptr && said->is_banned)
      all.push_back(fmt::format("the exchange has banned an address of {0}: see `cafctl --node {0} egress ls`", name));
  for (const auto& [name, row] : picture.tables().connections)
    if (row.pool == pool.name && row.said.is_live && !row.is_healthy())
      all.push_back(fmt::format("{} on {} can send no order: {}", name, row.node, row.said.trouble));
  if (const auto& master = picture.seen.silent_master; !master.empty())
    all.push_back(fmt::format(
        "the master {} does not run the pools, so no connection fails over: `cafctl master transfer`", master));
  if (picture.tables().lacks_second_region(pool))
    all.emplace_back("its durability is global, and one region is left: no order is sent");
  if (const auto* failed = pool::row_of(picture.calls_for_help, pool.name))
    all.push_back(fmt::format("{} at {}, look at `cafctl position ls`, then `cafctl alarm ack`: {}", failed->kind,
                              observe::to_rfc3339(failed->at.wall), failed->cause));
  if (const auto* times = pool::row_of(picture.cancels_timed, pool.name); times != nullptr && times->overdue() != 0)
    all.push_back(fmt::format("cancels are overdue, {} now: these orders may still trade; cancel them at the exchange",
                              times->overdue()));
  for (const auto& region : pool.rules.regions)
    if (!has_node[region])
      all.push_back("no node runs in its region " + region);
  return all;
}

std::vector<std::string> warnings_of(const pool::pool_picture& picture, const pool::pool_spec& pool,
                                     const std::vector<foreseen_loss>& losses) {
  const auto seconds = [](base::duration span) { return std::chrono::ceil<std::chrono::seconds>(span).count(); };
  std::vector<std::string> all;
  const auto* limit = pool::row_of(picture.restore_within, pool.name);
  const auto slowest = std::ranges::max_element(losses, {}, [](const foreseen_loss& each) {
    return each.bounds.value_or(pool::loss_bounds{}).at_worst.live_again;
  });
  if (limit != nullptr && limit->count() != 0 && !picture.terms_of(pool.name).adopts && slowest != losses.end() &&
      slowest->bounds && slowest->bounds->at_worst.live_again > *limit)
    all.push_back(fmt::format("if {} {} is lost, placing its orders again takes {} s, at worst {} s, but "
                              "orders.restore_within gives them up after {} s: raise it, or keep fewer orders there",
                              slowest->of, slowest->name, seconds(slowest->bounds->at_rest.live_again),
                              seconds(slowest->bounds->at_worst.live_again), seconds(*limit)));
  const auto terms = picture.terms_of(pool.name);
  if (const auto* key = most_hurried_key(picture, pool);
      key != nullptr && !terms.adopts && slowest != losses.end() && slowest->bounds) {
    const std::chrono::milliseconds allowed{key->restore_within_ms};
    if (const auto& bound = slowest->bounds->at_rest; bound.live_again > allowed)
      all.push_back(fmt::format("if {} {} is lost, placing its orders again takes {} s, but the key {} gives them up "
                                "after {} s: raise the account's rate, keep fewer orders there, or use a key with a "
                                "longer --restore-within",
                                slowest->of, slowest->name, seconds(bound.live_again), key->name, seconds(allowed)));
  }
  if (terms.cancel_after.count() != 0 && slowest != losses.end() && slowest->bounds &&
      slowest->bounds->at_rest.proven >= pool::timer_left_min(terms))
    all.push_back(fmt::format("if {} {} is lost, its cancel timer may fire before the new owner renews it, and its "
                              "orders lose their places: raise cancel_after",
                              slowest->of, slowest->name));
  for (const auto& [name, node] : picture.seen.nodes)
    if (pool.rules.rebalance && node.returns.losses() > 1 && picture.seen.now < node.calm_from)
      all.push_back(fmt::format("{} has lost its connections {} times in a row, and gets none back for {} s", name,
                                node.returns.losses(), seconds(node.calm_from - picture.seen.now)));
  return all;
}

std::vector<std::string> pool_troubles(const pool::pool_board& board, base::time_point now) {
  return board.read([now](const pool::pool_picture& picture) {
    std::vector<std::string> all;
    for (const auto& name : picture.offered)
      if (!picture.tables().pools.contains(name))
        all.push_back(fmt::format(
            "the pool {} is not taken up: there is no master yet, or another pool has its key under another account",
            name));
    for (const auto& [name, pool] : picture.tables().pools) {
      if (const auto how = health_of(picture, pool, now); how.total != 0 && how.state != "healthy")
        all.push_back(fmt::format("the pool {0} is {1}: see `cafctl pool show {0}`", name, how.state));
      for (const auto& each : troubles_of(picture, pool.spec))
        all.push_back(fmt::format("the pool {}: {}", name, each));
      for (const auto& each : due_forecasts(picture.tables(), picture.seen, pool.spec))
        all.push_back(fmt::format("the pool {}: {}", name, each));
    }
    return all;
  });
}

std::uint64_t taken_from(const pool::pool_board& board, std::string_view node) {
  return board.read([node](const pool::pool_picture& picture) {
    return static_cast<std::uint64_t>(std::ranges::count_if(picture.tables().connections, [node](const auto& each) {
      return each.second.before == node && each.second.cause == pool::move_cause::lost && !each.second.node.empty() &&
             each.second.node != node;
    }));
  });
}

std::string why_behind(const pool::pool_board& board) {
  return board.read([](const pool::pool_picture& picture) {
    return picture.offered.empty() || picture.has_caught_up ? ""
                                                            : "the node has not caught up with the orders of its pools";
  });
}

} // namespace cafnode::control
