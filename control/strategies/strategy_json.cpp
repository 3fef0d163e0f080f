#include "control/strategies/strategy_json.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/orders/order_stream.hpp"
#include "actors/pool/pool_board.hpp"
#include "actors/risk/holder_fence.hpp"
#include "actors/risk/past_alerts.hpp"
#include "actors/risk/reserve_rules.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/accounts/account_json.hpp"
#include "control/generated/node.hpp"
#include "control/generated/strategies.hpp"
#include "control/orders/order_holders.hpp"
#include "control/strategies/rule_effects.hpp"
#include "runtime/cluster/cluster_board.hpp"

#include <fmt/format.h>

#include <map>

namespace cafnode::control {

namespace {

using pool_usage = std::map<std::pair<std::string, std::string>, orders::exposure>; // by instrument and pool
using usage_by_scope = std::map<std::string, pool_usage, std::less<>>;

/// Those of the cluster's pools and of this node's own connections. A row that was set to zero is among them.
std::vector<orders::key_position> all_positions(const node_views& views) {
  std::vector<orders::key_position> all;
  const auto add = [&all](const orders::position_table& table) {
    for (const auto& [pool, instruments] : table.by_pool())
      for (const auto& [instrument, rows] : instruments)
        for (const auto& [key, row] : rows)
          if (!row.size().is_zero() || !row.transferred.is_zero())
            all.push_back({key, instrument, row.size(), pool});
  };
  if (views.pools)
    views.pools->read([&add](const pool::pool_picture& picture) { add(picture.state.records()->positions()); });
  if (views.records)
    orders::on_trading_thread([&] { add(views.records->positions()); });
  return all;
}

usage_by_scope usage_of(const node_views& views, const risk::rule_book& rules, const scope_choice& is_chosen) {
  usage_by_scope usage;
  for (const auto& holder : order_holders(views)) {
    if (!holder.orders)
      continue;
    const auto& pool = holder.pool.empty() ? holder.connection : holder.pool;
    const auto scope = risk::pool_scope(pool);
    const bool is_listed = !holder.pool.empty() || rules.limits().contains(scope) || rules.halts().contains(scope);
    if (is_listed)
      usage[scope];
    const bool is_shown = is_listed || !views.pools; // on a single node, each connection stands for a pool
    holder.orders->read([&](const orders::ledger& book) {
      for (const auto& [key, rows] : book.exposures().by_key())
        if (const auto owner = key.empty() ? scope : risk::key_scope(key); is_chosen(owner))
          for (const auto& [instrument, row] : rows)
            if (!row.is_empty() && (is_shown || !key.empty()))
              usage[owner][{instrument, pool}] += row;
    });
  }
  for (const auto& [scope, limits] : rules.limits())
    usage[scope];
  const auto is_wanted = [&](const std::string& scope) {
    return is_chosen(scope) && (!views.pools || usage.contains(scope) || !risk::key_in(scope).empty());
  };
  for (const auto& [name, row] : rules.positions().rows())
    if (is_wanted(row.scope) && !row.is_certain)
      usage[row.scope][{row.instrument, row.pool}];
  for (const auto& row : all_positions(views))
    if (const auto scope = row.key.empty() ? risk::pool_scope(row.pool) : risk::key_scope(row.key); is_wanted(scope))
      usage[scope][{row.instrument, row.pool}].position += row.size;
  return usage;
}

api::halt describe_halt(const std::string& scope, const risk::halt_rule& halt, const risk::rule_book& rules) {
  const auto progress = [](const risk::flatten_rule& flatten) {
    return api::halt_flatten{.standing = !flatten.is_over, .text = flatten_progress_text(flatten)};
  };
  return {.scope = scope,
          .mode = halt.mode == risk::halt_mode::halted ? "halted" : "reduce_only",
          .keep_orders = halt.keeps_orders,
          .reason = halt.reason,
          .at_ms = halt.at_ms,
          .local = halt.is_local,
          .flatten = api::if_any(risk::entry_of(rules.flattens(), scope), progress)};
}

using pool_accounts = std::map<std::string, std::string>; // by pool

pool_accounts accounts_of_pools(const node_views& views) {
  pool_accounts accounts;
  if (views.pools)
    views.pools->read([&accounts](const pool::pool_picture& picture) {
      for (const auto& [name, row] : picture.tables().pools)
        accounts[name] = row.spec.account;
    });
  else if (views.records)
    orders::on_trading_thread([&] {
      for (const auto* account : views.records->accounts())
        for (const auto& connection : account->connections())
          accounts[connection] = account->name();
    });
  return accounts;
}

/// What the scope has of the instrument in the account of that pool.
orders::exposure in_account(const pool_usage& usage, const pool_accounts& accounts, const std::string& instrument,
                            const std::string& pool) {
  const auto* account = risk::entry_of(accounts, pool);
  orders::exposure sum;
  for (auto row = usage.lower_bound({instrument, {}}); row != usage.end() && row->first.first == instrument; ++row)
    if (const auto* other = risk::entry_of(accounts, row->first.second);
        row->first.second == pool || (account != nullptr && other != nullptr && *other == *account))
      sum += row->second;
  return sum;
}

using instrument_tables = std::vector<std::shared_ptr<const orders::instrument_table>>;

/// This walks through all connections, so a list calls it once for all its rows.
instrument_tables tables_of_exchanges(const node_views& views) {
  instrument_tables tables;
  if (views.instruments)
    for (const auto& [exchange, book] : views.instruments())
      if (auto table = book->table())
        tables.push_back(std::move(table));
  return tables;
}

std::optional<base::numeric> position_limit_in(const instrument_tables& tables, const risk::rule_book& rules,
                                               const std::string& scope, const std::string& instrument) {
  const auto* limits = risk::entry_of(rules.limits(), scope);
  const auto* unit = limits != nullptr ? limits->units_of(instrument)[risk::position_measure.place] : nullptr;
  risk::reserve limit{.scope = scope, .instrument = instrument};
  if (unit != nullptr && unit->is_stated())
    for (const auto& table : tables)
      if (const auto* listed = table->find(instrument))
        limit.unit_size = listed->unit_size;
  return risk::limit_of(rules, limit);
}

/// A bare number for one instrument counts in that instrument's own unit.
std::string unit_shown(const instrument_tables& tables, const std::string& instrument,
                       const risk::instrument_limits& limits, const risk::measure& measure) {
  const auto& unit = limits.*measure.unit;
  if (unit.currency.empty() && !instrument.empty() && limits.*measure.number)
    for (const auto& table : tables)
      if (const auto* listed = table->find(instrument))
        return risk::unit_text(risk::unit_of(*listed, measure));
  return risk::unit_text(unit);
}

api::limited describe_scope(const instrument_tables& tables, const std::string& scope, const risk::rule_book& rules,
                            const pool_usage& usage, const pool_accounts& accounts) {
  const auto found = rules.limits().find(scope);
  const auto limits = found == rules.limits().end() ? risk::scope_limits{} : found->second;
  api::list<api::limits> limit_rows;
  for (const auto& [instrument, row] : limits.instruments)
    limit_rows.add(
        api::limits{.instrument = api::unless_empty(instrument),
                    .max_amount = row.amount,
                    .max_value = row.value,
                    .collar_percent = row.collar,
                    .max_position = row.position,
                    .amount_unit = api::unless_empty(unit_shown(tables, instrument, row, risk::amount_measure)),
                    .value_unit = api::unless_empty(unit_shown(tables, instrument, row, risk::value_measure)),
                    .position_unit = api::unless_empty(unit_shown(tables, instrument, row, risk::position_measure))});
  api::list<api::usage> usage_rows;
  for (const auto& [where, row] : usage) {
    const auto& [instrument, pool] = where;
    const auto* entry = rules.positions().find(scope, pool, instrument);
    const auto held = in_account(usage, accounts, instrument, pool);
    const auto worst = std::max(held.at_worst(venues::side::buy), held.at_worst(venues::side::sell));
    const auto limit = position_limit_in(tables, rules, scope, instrument);
    const auto percent_of = [worst](base::numeric most) {
      return multiply_divide(worst, base::numeric::whole(100), most, base::rounding::toward_zero).whole_part();
    };
    usage_rows.add(api::usage{.instrument = instrument,
                              .pool = pool,
                              .position = row.position,
                              .buying = row.buying,
                              .selling = row.selling,
                              .at_worst = worst,
                              .max_position = limit,
                              .used_percent = api::if_any(limit, percent_of),
                              .certain = entry == nullptr || entry->is_certain});
  }
  const auto halt = rules.halts().find(scope);
  return {.name = scope.substr(scope.find(':') + 1),
          .max_rate = api::unless_zero(limits.rate),
          .limits = limit_rows,
          .loss_limit = api::if_any(limits.loss, describe_loss_limit, limits.is_loss_reached),
          .usage = usage_rows,
          .halt = halt != rules.halts().end() ? std::optional{describe_halt(scope, halt->second, rules)} : std::nullopt,
          .option_slippage_percent =
              limits.option_slippage.is_zero() ? std::nullopt : std::optional{limits.option_slippage}};
}

/// The halt of a pool stops a key only if the key has no other pool. Empty: none stops it.
std::string_view halt_state_of(const risk::strategy_key& key, const risk::rule_book& rules) {
  std::vector scopes{std::string{risk::all_scope}, risk::key_scope(key.name)};
  if (key.pools.size() == 1)
    scopes.push_back(risk::pool_scope(key.pools.front()));
  std::string_view state;
  for (const auto& scope : scopes)
    if (const auto* halt = risk::entry_of(rules.halts(), scope); halt != nullptr && state != "halted")
      state = halt->mode == risk::halt_mode::halted ? "halted" : "reduce-only";
  return state;
}

std::string_view key_state_of(const risk::strategy_key& key, const risk::rule_book& rules,
                              const std::vector<const risk::strategy_lease*>& leases, std::size_t open_orders) {
  if (key.is_revoked || !key.may_trade)
    return key.is_revoked ? "revoked" : "read-only";
  if (const auto halted = halt_state_of(key, rules); !halted.empty())
    return halted;
  const auto waits = [&rules](const auto* lease) { return risk::is_waiting(rules, *lease); };
  if (key.is_exclusive)
    return std::ranges::all_of(leases, waits) ? "not held" : "held";
  if (!leases.empty())
    return std::ranges::all_of(leases, &risk::strategy_lease::is_orphan) ? "node lost" : "active";
  if (open_orders == 0)
    return "idle";
  return key.lease_ms == 0 ? "active" : "cancelling";
}

api::strategy_key describe_key(const risk::strategy_key& key, const risk::rule_book& rules, const api::limited& limited,
                               std::size_t open_orders) {
  const auto if_exclusive = [&key](auto value) { return key.is_exclusive ? std::optional{value} : std::nullopt; };
  std::vector<const risk::strategy_lease*> leases;
  std::int64_t longest_ms = 0;
  for (const auto& [number, lease] : rules.leases())
    if (lease.key == key.name) {
      leases.push_back(&lease);
      longest_ms = std::max(longest_ms, lease.timeout_ms);
    }
  const auto session = [&](const risk::strategy_lease* lease) {
    return api::strategy_session{.name = lease->session,
                                 .lease = lease->number,
                                 .timeout_ms = lease->timeout_ms,
                                 .node_lost = lease->is_orphan,
                                 .nodes = lease->holders,
                                 .waiting = if_exclusive(risk::is_waiting(rules, *lease))};
  };
  const auto* saved = risk::entry_of(rules.saved(), key.name);
  return {.base = limited,
          .may_trade = key.may_trade,
          .revoked = key.is_revoked,
          .pools = key.pools,
          .lease_ms = key.lease_ms,
          .restore_within_ms = key.restore_within_ms,
          .label_is_id = key.label_is_id,
          .may_set_leverage = key.may_set_leverage,
          .max_leverage = key.leverage_max,
          .flatten_on_lease_end_percent = key.flatten_slippage,
          .created_ms = key.created_ms,
          .exclusive = if_exclusive(true),
          .successor_within_ms = key.flatten_slippage ? if_exclusive(key.successor_within_ms) : std::nullopt,
          .saved_ms = saved != nullptr ? std::optional{saved->at_ms} : std::nullopt,
          .sessions = api::list_of(leases, session),
          .open_orders = open_orders,
          .state = key_state_of(key, rules, leases, open_orders),
          .lease_in_use_ms = api::unless_zero(longest_ms)};
}

/// A copy goes on while its runner is away, as when its node restarts.
std::string_view state_of(const risk::rule_book& rules, const std::string& key, const risk::program_host& host) {
  if (const auto* lease = risk::lease_of_copy(rules, key, host.copy);
      lease != nullptr && !risk::is_passing(rules, *lease))
    return risk::is_waiting(rules, *lease) ? "waiting" : "holding";
  if (!host.is_offered)
    return "gone";
  return host.copy.empty() ? "restarting" : "starting";
}

} // namespace

std::optional<base::numeric> position_limit_of(const node_views& views, const risk::rule_book& rules,
                                               const std::string& scope, const std::string& instrument) {
  return position_limit_in(tables_of_exchanges(views), rules, scope, instrument);
}

halt_lists describe_halts(const node_views& views) {
  const auto rules = views.risk ? views.risk->rules() : std::make_shared<const risk::rule_book>();
  halt_lists lists;
  for (const auto& [scope, halt] : rules->halts())
    lists.halts.add(describe_halt(scope, halt, *rules));
  for (const auto* row : risk::restrictions(*rules))
    lists.restrictions.add(api::restriction{.scope = row->scope,
                                            .pool = row->pool,
                                            .instrument = row->instrument,
                                            .cause = to_string(row->cause),
                                            .change = row->change,
                                            .at_ms = row->at_ms,
                                            .word = api::unless_empty(row->unknown_word)});
  return lists;
}

std::string strategies_json(const node_views& views, const scope_choice& is_chosen) {
  const scope_choice is_listed = is_chosen ? is_chosen : [](const std::string&) { return true; };
  const auto rules = views.risk->rules();
  auto usage = usage_of(views, *rules, is_listed);
  const auto tables = tables_of_exchanges(views);
  const auto accounts = accounts_of_pools(views);
  std::vector<const risk::strategy_key*> listed;
  for (const auto& [name, key] : rules->keys())
    if (is_listed(risk::key_scope(name)))
      listed.push_back(&key);
  std::map<std::string, std::size_t> open_orders;
  if (const auto stream = views.risk->stream(); stream && !listed.empty())
    for (const auto& each : stream->snapshot(listed.size() == 1 ? listed.front()->name : "").orders)
      ++open_orders[each.key];

  api::list<api::strategy_key> keys;
  for (const auto* key : listed) {
    const auto scope = risk::key_scope(key->name);
    keys.add(describe_key(*key, *rules, describe_scope(tables, scope, *rules, usage[scope], accounts),
                          open_orders[key->name]));
  }
  api::list<api::limited> pools;
  for (const auto& [scope, rows] : usage)
    if (scope.starts_with(risk::pool_prefix) && is_listed(scope))
      pools.add(describe_scope(tables, scope, *rules, rows, accounts));
  const auto [halts, restrictions] = describe_halts(views);
  return api::to_json(api::strategies{.keys = keys, .pools = pools, .halts = halts, .restrictions = restrictions});
}

std::string programs_json(const risk::rule_book& rules) {
  api::list<api::program> programs;
  for (const auto& [key, line] : rules.lines()) {
    api::list<api::program_host> hosts;
    for (const auto& [node, host] : line.hosts) {
      const auto& exit = host.last_exit;
      hosts.add(api::program_host{
          .node = node,
          .state = state_of(rules, key, host),
          .version = host.version,
          .last_exit = exit.how.empty() ? std::nullopt
                                        : std::optional{api::program_exit{
                                              .how = exit.how, .at_ms = exit.at_ms, .output = *exit.output}}});
    }
    if (!line.hosts.empty())
      programs.add(api::program{.name = key, .hosts = hosts, .failure = api::unless_empty(line.why_given_up)});
  }
  return api::to_json(api::programs{.programs = programs});
}

std::vector<std::string> risk_troubles(const node_views& views) {
  std::vector<std::string> all;
  if (!views.risk)
    return all;
  const auto rules = views.risk->rules();
  const auto in_words = [](std::string scope) {
    std::ranges::replace(scope, ':', ' ');
    return scope;
  };
  for (const auto& [scope, flatten] : rules->flattens())
    if (!flatten.is_over && flatten.left.empty())
      all.push_back(
          fmt::format("the flatten of {} is running: `cafctl account show` shows what is left", in_words(scope)));
    else if (!flatten.left.empty() && !flatten.is_suspended)
      all.push_back(fmt::format("the flatten of {} has failed: {}{}", in_words(scope), risk::left_text(flatten.left),
                                flatten.is_over ? "" : ". It goes on until a resume"));
  for (const auto& [name, target] : rules->stop_targets())
    if (!target.is_over)
      all.push_back(fmt::format("the stop {} has not closed its position, and the nodes try until a resume{}", name,
                                target.left.empty() ? "" : ": " + risk::left_text(target.left)));
  for (auto& alert : risk::suspended_targets(*rules))
    all.push_back(std::move(alert.text));
  for (auto& alert : risk::unheld_keys(*rules))
    all.push_back(std::move(alert.text));
  for (const auto& [key, line] : rules->lines())
    if (!line.why_given_up.empty())
      all.push_back(fmt::format("{0}: see `cafctl program logs {1}`, then run `cafctl resume --key {1}`",
                                line.why_given_up, key));
  std::ranges::move(views.risk->alerts(), std::back_inserter(all));
  if (has_loss_limit(*rules) && views.risk->has_loss_check_expired(views.clock->now().steady))
    all.emplace_back("the position guard does not check the loss limits: their keys and pools are reduce-only");
  if (const auto gaps = views.risk->gaps())
    for (const auto& [scope, gap] : *gaps)
      all.push_back(fmt::format("the loss limit of {} lacks {}: only reduce-only orders pass{}", in_words(scope),
                                gap.lacks, gap.is_whole_scope ? " in any instrument" : " where a value is old"));
  if (const auto count = risk::restrictions(*rules).size(); count != 0)
    all.push_back(fmt::format("{} uncertain: only reduce-only orders pass there until `cafctl position set`",
                              count == 1 ? "a position is" : fmt::format("{} positions are", count)));
  return all;
}

std::vector<std::string> unreached_nodes(const cluster::cluster_board* nodes) {
  std::vector<std::string> warnings;
  if (const auto view = nodes != nullptr ? nodes->latest() : nullptr)
    for (const auto& row : view->rows)
      if (!row.is_self && !cluster::is_heard(row.state) && row.state != cluster::member_state::left)
        warnings.push_back(row.about.node + " is not reached. It sends no order to a pool, but if it runs and has "
                                            "connections of its own, give the halt there too");
  return warnings;
}

} // namespace cafnode::control
