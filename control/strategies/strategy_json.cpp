#include "control/strategies/strategy_json.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/orders/order_stream.hpp"
#include "actors/risk/account_board.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/accounts/account_json.hpp"
#include "control/orders/order_holders.hpp"

#include <fmt/format.h>

#include <map>

namespace cafnode::control {

namespace {

using pool_usage = std::map<std::pair<std::string, std::string>, orders::exposure>; // by instrument and pool
using usage_by_scope = std::map<std::string, pool_usage, std::less<>>;

usage_by_scope usage_of(const node_views& views, const risk::rule_book& rules) {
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
        for (const auto& [instrument, row] : rows)
          if (!row.is_empty() && (is_shown || !key.empty()))
            usage[key.empty() ? scope : risk::key_scope(key)][{instrument, pool}] += row;
      for (const auto& [instrument, size] : book.positions())
        if (is_shown && !size.is_zero())
          usage[scope][{instrument, pool}].position += size;
    });
  }
  for (const auto& [scope, limits] : rules.limits())
    usage[scope];
  for (const auto& [name, row] : rules.positions().rows())
    if (!views.pools || usage.contains(row.scope) || !risk::key_in(row.scope).empty())
      if (!row.is_certain || !row.correction.is_zero())
        usage[row.scope][{row.instrument, row.pool}].position += row.correction;
  return usage;
}

std::optional<std::string> limit_text(const std::optional<base::numeric>& limit) {
  return limit ? std::optional{limit->to_string()} : std::nullopt;
}

void write_halt(json_writer& out, const std::string& scope, const risk::halt_rule& halt) {
  out.open_object()
      .field("scope", scope)
      .field("mode", halt.mode == risk::halt_mode::halted ? "halted" : "reduce_only");
  out.field("keep_orders", halt.keeps_orders).field("reason", halt.reason).field("at_ms", halt.at_ms);
  out.field("local", halt.is_local).close_object();
}

void write_scope(json_writer& out, const std::string& scope, const risk::rule_book& rules, const pool_usage& usage) {
  const auto found = rules.limits().find(scope);
  const auto limits = found == rules.limits().end() ? risk::scope_limits{} : found->second;
  write_loss_limit(out, limits.loss, limits.is_loss_reached);
  out.field("max_rate", limits.rate == 0 ? std::nullopt : std::optional{limits.rate}).key("limits").open_array();
  for (const auto& [instrument, row] : limits.instruments) {
    out.open_object().field("instrument", instrument.empty() ? std::nullopt : std::optional{instrument});
    out.field("max_amount", limit_text(row.amount)).field("max_value", limit_text(row.value));
    out.field("collar_percent", limit_text(row.collar)).field("max_position", limit_text(row.position)).close_object();
  }
  out.close_array().key("usage").open_array();
  for (const auto& [where, row] : usage) {
    const auto& [instrument, pool] = where;
    const auto* entry = rules.positions().find(scope, pool, instrument);
    const auto text = [](base::numeric value) { return value.to_string(); };
    const auto worst = std::max(row.at_worst(venues::side::buy), row.at_worst(venues::side::sell));
    const auto limit = limits.of(instrument).position;
    out.open_object().field("instrument", instrument).field("position", text(row.position));
    out.field("buying", text(row.buying)).field("selling", text(row.selling)).field("at_worst", text(worst));
    out.field("max_position", limit_text(limit))
        .field("pool", pool)
        .field("certain", entry == nullptr || entry->is_certain);
    out.field("used_percent", limit ? std::optional{multiply_divide(worst, base::numeric::whole(100), *limit,
                                                                    base::rounding::toward_zero)
                                                        .whole_part()}
                                    : std::nullopt)
        .close_object();
  }
  out.close_array().key("halt");
  if (const auto halt = rules.halts().find(scope); halt != rules.halts().end())
    write_halt(out, scope, halt->second);
  else
    out.null();
}

void write_names(json_writer& out, std::string_view name, const std::vector<std::string>& names) {
  out.key(name).open_array();
  for (const auto& each : names)
    out.value(each);
  out.close_array();
}

void write_key(json_writer& out, const risk::strategy_key& key, const risk::rule_book& rules) {
  out.field("name", key.name).field("may_trade", key.may_trade).field("revoked", key.is_revoked);
  write_names(out, "pools", key.pools);
  out.field("lease_ms", key.lease_ms).field("restore_within_ms", key.restore_within_ms);
  out.field("may_set_leverage", key.may_set_leverage);
  out.field("flatten_on_lease_end_percent", limit_text(key.flatten_slippage));
  out.field("label_is_id", key.label_is_id).field("created_ms", key.created_ms).key("sessions").open_array();
  for (const auto& [number, lease] : rules.leases())
    if (lease.key == key.name) {
      out.open_object().field("name", lease.session).field("lease", number).field("timeout_ms", lease.timeout_ms);
      write_names(out.field("node_lost", lease.is_orphan), "nodes", lease.holders);
      out.close_object();
    }
  out.close_array();
}

} // namespace

void write_halts(json_writer& out, const node_views& views) {
  const auto rules = views.risk ? views.risk->rules() : std::make_shared<const risk::rule_book>();
  out.key("halts").open_array();
  for (const auto& [scope, halt] : rules->halts())
    write_halt(out, scope, halt);
  out.close_array().key("restrictions").open_array();
  for (const auto* row : risk::restrictions(*rules)) {
    out.open_object().field("scope", row->scope).field("pool", row->pool).field("instrument", row->instrument);
    out.field("cause", to_string(row->cause)).field("change", row->change.to_string());
    out.field("at_ms", row->at_ms).close_object();
  }
  out.close_array();
}

std::string strategies_json(const node_views& views) {
  const auto rules = views.risk->rules();
  auto usage = usage_of(views, *rules);
  std::map<std::string, std::size_t> open_orders;
  if (const auto stream = views.risk->stream())
    for (const auto& each : stream->snapshot({}).orders)
      ++open_orders[each.key];

  json_writer out;
  out.open_object().key("keys").open_array();
  for (const auto& [name, key] : rules->keys()) {
    write_key(out.open_object(), key, *rules);
    write_scope(out.field("open_orders", open_orders[name]), risk::key_scope(name), *rules,
                usage[risk::key_scope(name)]);
    out.close_object();
  }
  out.close_array().key("pools").open_array();
  for (const auto& [scope, rows] : usage)
    if (scope.starts_with(risk::pool_prefix)) {
      write_scope(out.open_object().field("name", scope.substr(risk::pool_prefix.size())), scope, *rules, rows);
      out.close_object();
    }
  write_halts(out.close_array(), views);
  return std::move(out.close_object()).take();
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
    if (!flatten.is_over)
      all.push_back(
          fmt::format("the flatten of {} is running: `cafctl account show` shows what is left", in_words(scope)));
    else if (!flatten.left.empty())
      all.push_back(fmt::format("the flatten of {} has failed: {}", in_words(scope), risk::left_text(flatten.left)));
  for (const auto& [scope, missing] : views.risk->accounts().unknown_losses())
    all.push_back(fmt::format("the loss limit of {} cannot be checked without {}", in_words(scope), missing));
  if (const auto count = risk::restrictions(*rules).size(); count != 0)
    all.push_back(fmt::format("{} uncertain: only reduce-only orders pass there until `cafctl position set`",
                              count == 1 ? "a limited position is" : fmt::format("{} limited positions are", count)));
  return all;
}

} // namespace cafnode::control
