#include "actors/orders/instrument_book.hpp"
#include "actors/risk/account_board.hpp"
#include "actors/risk/contradictions.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/accounts/account_warnings.hpp"
#include "control/dashboard/dashboard_routes.hpp"
#include "control/generated/accounts.hpp"
#include "control/generated/strategies.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/request_reader.hpp"
#include "control/strategies/rule_effects.hpp"
#include "control/strategies/rule_requests.hpp"
#include "control/strategies/scope_checks.hpp"
#include "control/strategies/strategy_json.hpp"
#include "runtime/net/signing.hpp"
#include "trading/position_guard.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/ranges.h>

namespace cafnode::control {

namespace {

constexpr std::size_t secret_bytes = 24;

/// Empty: all.
std::vector<std::string> pools_in_scope(const node_views& views, const std::string& scope) {
  const auto name = scope.substr(scope.find(':') + 1);
  if (scope.starts_with(risk::pool_prefix))
    return {name};
  const auto rules = views.risk->rules();
  const auto key = scope == risk::all_scope ? rules->keys().end() : rules->keys().find(name);
  return key != rules->keys().end() ? key->second.pools : std::vector<std::string>{};
}

bool trades_at(const node_views& views, const std::vector<std::string>& pools, const std::string& exchange) {
  return pools.empty() || std::ranges::any_of(order_holders(views), [&](const order_holder& each) {
           return std::ranges::any_of(pools, [&each](const auto& name) { return each.is_called(name); }) &&
                  !each.is_gone() && each.record->view().exchange == exchange;
         });
}

/// No rate could lead to a currency that none of these exchanges has.
std::optional<api_fault> why_no_currency(const node_views& views, const std::string& currency,
                                         const std::vector<std::string>& pools) {
  if (currency.empty() || !views.instruments)
    return std::nullopt;
  const auto has_it = [&currency](const venues::instrument_rules& each) {
    return each.base_currency == currency || each.quote_currency == currency || each.settlement_currency == currency;
  };
  std::optional<api_fault> fault;
  for (const auto& [exchange, book] : views.instruments()) {
    const auto table = book->table();
    if (table ? !table->complete() || std::ranges::any_of(table->all(), has_it) : trades_at(views, pools, exchange))
      return std::nullopt;
    fault = {404, "not_found", "no exchange of this node lists an instrument in " + currency + ", so it has no rate",
             "name the currency in which your instruments settle"};
  }
  return fault;
}

/// A limit in a mistyped unit would refuse every order.
std::optional<api_fault> why_no_unit(const node_views& views, const risk::command::set_limits& wanted,
                                     const risk::measure& measure, const std::vector<std::string>& pools) {
  const auto& stated = wanted.limits.*measure.unit;
  if (!stated.is_stated() || !views.instruments)
    return std::nullopt;
  std::optional<api_fault> fault;
  for (const auto& [exchange, book] : views.instruments()) {
    const auto table = book->table();
    if (!trades_at(views, pools, exchange))
      continue;
    if (!table || !table->complete())
      return std::nullopt;
    for (const auto& listed : table->all()) {
      if (!wanted.instrument.empty() && listed.name != wanted.instrument)
        continue;
      const auto unit = risk::unit_of(listed, measure);
      if (risk::can_measure(stated, unit))
        return std::nullopt;
      if (!fault)
        fault = bad_request(fmt::format("{} is not the unit of the {} of {}", stated.currency, measure.name,
                                        wanted.instrument.empty() ? "any instrument" : listed.name),
                            fmt::format("write a number and the currency of the instrument's {}s, as in 100{} for {}",
                                        measure.is_value() ? "value" : "amount", unit.currency, listed.name));
    }
  }
  return fault;
}

/// A limit on a mistyped instrument, or on another exchange's name for it, would protect nothing.
std::optional<api_fault> why_not_listed(const node_views& views, const risk::command::set_limits& limits,
                                        const std::vector<std::string>& pools) {
  if (auto fault = limits.loss ? why_no_currency(views, limits.loss->currency, pools) : std::nullopt)
    return fault;
  for (const auto& measure : risk::measures)
    if (auto fault = why_no_unit(views, limits, measure, pools))
      return fault;
  if (limits.instrument.empty() || limits.clears || !views.instruments)
    return std::nullopt;
  std::optional<api_fault> fault;
  for (const auto& [exchange, book] : views.instruments()) {
    if (!trades_at(views, pools, exchange))
      continue;
    const auto table = book->table();
    if (!table || !table->complete() || table->find(limits.instrument) != nullptr)
      return std::nullopt;
    const auto near = table->near(limits.instrument);
    fault = {404, "not_found",
             fmt::format("no exchange lists {}{}{}", limits.instrument, pools.empty() ? "" : " for ",
                         fmt::join(pools, ", ")),
             near.empty() ? "`cafctl instrument ls` shows the names" : fmt::format("did you mean {}?", near.front())};
  }
  return fault;
}

/// `respond` adds a route's own fields to the response, once the change is made.
void change_rules(const api_call& call, risk::command::any what,
                  std::function<std::string(const api::rule_change&)> respond = api::to_json<api::rule_change>) {
  const auto deadline = read_deadline(call.request);
  if (!deadline)
    return call.fail(deadline.fault());
  const auto& views = call.views;
  node_views shown_views;
  shown_views.risk = views.risk;
  call.actions.strategies->change(
      std::move(what), deadline.value(),
      [reply = call.reply, respond = std::move(respond), shown_views](const session::order_outcome& outcome) {
        if (!outcome.is_done() && outcome.is_answered())
          return reply->send(to_response({409, "conflict", outcome.text, {}}));
        if (!outcome.is_done()) {
          auto fault = to_fault(action_failure_of(outcome));
          if (outcome.end == session::request_end::unavailable)
            fault.hint = "`cafctl node ls` shows the nodes and the master";
          return reply->send(to_response(fault));
        }
        const auto [halts, restrictions] = describe_halts(shown_views);
        reply->send(
            {200, "application/json", respond({.durable = true, .halts = halts, .restrictions = restrictions})});
      });
}

/// Gives the command unless the call has been answered with a fault.
template<class Command>
std::optional<Command> scoped(const api_call& call, reading<Command> read) {
  const auto fault = !call.actions.strategies ? no_rules_here()
                     : !read                  ? read.fault()
                                              : why_no_scope(call.views, read.value().scope);
  if (fault)
    call.fail(*fault);
  return fault ? std::nullopt : std::optional{std::move(read).value()};
}

/// A halt replaces the earlier halt of its scope, so a weaker halt can lift part of a stricter one, and needs the scope
/// `operate`. That holds even if no halt is known here, since this node may not have read the latest one.
std::optional<api_fault> why_no_partial_halt(const api_call& call, const risk::command::halt& wanted) {
  if ((wanted.rule.mode == risk::halt_mode::halted && !wanted.rule.keeps_orders) || call.dashboard == nullptr)
    return std::nullopt;
  auto fault = why_not_allowed(call.dashboard->rules, call.request, scope::operate);
  if (fault) {
    fault->message = "a halt with reduce_only or keep_orders could replace a stricter one, so it needs scope operate";
    fault->hint = "halt without these options, or give the operate token";
  }
  return fault;
}

base::numeric counted_position(const node_views& views, const risk::command::set_position& what) {
  const auto records = views.pools ? pool_records(views) : views.records;
  return orders::on_trading_thread([&] {
    return records ? records->positions().find(what.pool, risk::key_in(what.scope), what.instrument).size()
                   : base::numeric{};
  });
}

/// Why the scope's key cannot trade; empty: it can, or the scope is no key.
std::string why_idle(const node_views& views, const std::string& scope) {
  const auto rules = views.risk->rules();
  const auto key = rules->keys().find(risk::key_in(scope));
  if (key == rules->keys().end() || (key->second.may_trade && !key->second.is_revoked))
    return {};
  return fmt::format("the key {} is {}", key->first, key->second.is_revoked ? "revoked" : "read-only");
}

/// Names the pool if the key can have only one.
std::optional<api_fault> why_no_position(const node_views& views, risk::command::set_position& what) {
  if (auto fault = why_no_scope(views, what.scope))
    return fault;
  auto pools = pools_in_scope(views, what.scope);
  if (pools.empty())
    for (const auto& each : order_holders(views))
      if (const auto& name = views.pools ? each.pool : each.connection;
          !name.empty() && std::ranges::count(pools, name) == 0)
        pools.push_back(name);
  if (what.pool.empty() && pools.size() != 1)
    return bad_request("a key has a position in each of its pools: name the pool",
                       fmt::format("it has {}", fmt::join(pools, ", ")));
  if (what.pool.empty())
    what.pool = pools.front();
  if (auto fault = why_no_pool(views, what.pool, true))
    return fault;
  if (views.risk->rules()->positions().find(what.scope, what.pool, what.instrument) != nullptr)
    return std::nullopt; // also if it is not listed any more
  if (const auto why = why_idle(views, what.scope); !why.empty() && counted_position(views, what).is_zero())
    return bad_request(why + ", and has no position there", "`cafctl limit ls` shows the positions");
  if (std::ranges::count(pools, what.pool) == 0)
    return bad_request(fmt::format("the key {} does not trade in {}", risk::key_in(what.scope), what.pool));
  return why_not_listed(views, {what.scope, what.instrument}, {what.pool});
}

/// The caller reads only sizes and dates, so any currency will do, and naming one saves the search for it.
risk::account_view view_of_instrument(const node_views& views, const std::string& instrument) {
  return views.risk->accounts().view({.currency = "USD", .instrument = instrument});
}

/// A booking's date can turn the trading day. Without a confirmed time it stays within the day that the books have.
std::int64_t booking_ms(const node_views& views, const std::string& instrument) {
  const auto now = views.clock->now();
  if (const auto confirmed_ms = views.risk->accounts().confirmed_ms(now))
    return *confirmed_ms;
  const auto day_start_ms = view_of_instrument(views, instrument).day_start_ms;
  return std::clamp(base::to_unix_ms(now.wall), day_start_ms,
                    day_start_ms + std::chrono::milliseconds{std::chrono::days{1}}.count() - 1);
}

/// Sizes that look like a slip of the unit or the sign. Only the operator knows, so none is refused.
std::vector<std::string> position_warnings(const node_views& views, const risk::command::set_position& what) {
  auto all = risk::contradictions(view_of_instrument(views, what.instrument), what);
  const auto size = what.size.to_string();
  if (const auto most = position_limit_of(views, *views.risk->rules(), what.scope, what.instrument);
      most && what.size.magnitude() > *most)
    all.push_back(fmt::format("{} is beyond the position limit of {}", size, most->to_string()));
  if (!views.instruments)
    return all;
  for (const auto& [exchange, book] : views.instruments()) {
    const auto table = book->table();
    const auto* listed = table && trades_at(views, {what.pool}, exchange) ? table->find(what.instrument) : nullptr;
    if (listed == nullptr)
      continue;
    const bool is_spot = listed->kind == "spot"; // a fee in the base coin leaves any remainder
    if (is_spot && what.size < base::numeric{})
      all.push_back(fmt::format("{} is short, and {} is a spot pair here", size, what.instrument));
    if (!is_spot && !listed->amount_step.is_zero() && !what.size.is_multiple_of(listed->amount_step))
      all.push_back(fmt::format("{} is no multiple of {}, the step of {}: is it in the unit of orders?", size,
                                listed->amount_step.to_string(), what.instrument));
    if (!listed->amount_max.is_zero() && what.size.magnitude() > listed->amount_max)
      all.push_back(fmt::format("{} is more than {}, the largest order of {}: is it in the unit of orders?", size,
                                listed->amount_max.to_string(), what.instrument));
  }
  return all;
}

/// Limits that do not hold as they were written.
std::vector<std::string> limit_warnings(const risk::command::set_limits& wanted, const std::string& why_idle_key) {
  std::vector<std::string> all;
  if (wanted.rate && !wanted.instrument.empty())
    all.push_back(fmt::format("the rate limit is {} for all instruments together, not only for {}",
                              wanted.rate == 0U ? "lifted" : "set", wanted.instrument));
  if (wanted.loss && !wanted.instrument.empty())
    all.push_back("the loss limit is for all instruments together, not only for " + wanted.instrument);
  for (const auto& measure : risk::measures)
    if (const auto& number = wanted.limits.*measure.number;
        number && !number->is_zero() && wanted.instrument.empty() && !(wanted.limits.*measure.unit).is_stated())
      all.push_back(fmt::format("the {0} limit has no unit: it counts in that of the first order that it limits, which "
                                "may be a coin. Write `--max-{0} {1}USD` if dollars are meant",
                                measure.name, number->to_string()));
  if (!why_idle_key.empty() && !wanted.clears)
    all.push_back(why_idle_key + ": it places no order that a limit could refuse");
  return all;
}

/// The scope with its loss and its limit; none: it has no loss limit.
std::optional<risk::scope_view> limited_scope(const node_views& views, const std::string& scope) {
  const auto rules = views.risk->rules();
  if (const auto limits = rules->limits().find(scope); limits == rules->limits().end() || !limits->second.loss)
    return std::nullopt;
  const std::string key{risk::key_in(scope)};
  auto view = views.risk->accounts().view(key.empty() ? risk::account_query{.pools = pools_in_scope(views, scope)}
                                                      : risk::account_query{key});
  auto& found = key.empty() ? view.pools : view.keys;
  return found.empty() || !found.front().limit ? std::nullopt : std::optional{std::move(found.front())};
}

std::string flatten_json(const risk::command::flatten& wanted, const trading::flatten_report& report) {
  const auto position = [](const auto& each) {
    return api::position_left{.pool = each.pool, .instrument = each.instrument, .size = each.size, .why = each.why};
  };
  return api::to_json(
      api::flatten_result{.scope = wanted.scope,
                          .flat = report.is_flat(),
                          .running = report.is_running,
                          .slippage_percent = wanted.slippage,
                          .left = api::list_of(report.left, position),
                          .warnings = report.warnings,
                          .standing = report.stands,
                          .text = flattened_text(wanted.scope, report.is_flat(), report.is_running || report.stands)});
}

} // namespace

void post_key(api_call& call) {
  auto read = read_new_key(call.request.body);
  if (!read || !call.actions.strategies)
    return call.fail(read ? no_rules_here() : read.fault());
  auto& key = read.value().key;
  for (const auto& each : key.pools)
    if (const auto fault = why_no_pool(call.views, each, true))
      return call.fail(*fault);
  key.has_implied_pools = risk::lacks_pools(key);
  if (key.has_implied_pools && call.views.strategy_pools)
    key.pools = call.views.strategy_pools();
  if (const auto fault = why_not_listed(call.views, read.value().limits, key.pools))
    return call.fail(*fault);
  key.secret = base::secret{net::random_hex(secret_bytes)};
  key.created_ms = base::to_unix_ms(call.views.clock->now().wall);
  const auto warnings = limit_warnings(read.value().limits, {});
  const auto respond = [key, url = call.views.gateway_url, warnings](const api::rule_change& change) {
    return api::to_json(api::new_key{.base = change,
                                     .key = key.name,
                                     .secret = key.secret.reveal(),
                                     .url = api::unless_empty(url),
                                     .warnings = warnings});
  };
  change_rules(call, std::move(read).value(), respond);
}

void delete_key(api_call& call) {
  if (const auto fault =
          call.actions.strategies ? why_no_scope(call.views, risk::key_scope(shown(call.name))) : no_rules_here())
    return call.fail(*fault);
  const auto stays = [&call](const waiting_stop& stop) { return stop.is_protective && stop.key == call.name; };
  const auto stops = static_cast<std::size_t>(std::ranges::count_if(waiting_stops(call.views), stays));
  const auto respond = [text = revoked_text(call.name, stops)](const api::rule_change& change) {
    return api::to_json(api::revoke_result{.base = change, .text = text});
  };
  change_rules(call, risk::command::revoke_key{call.name}, respond);
}

void post_clear_saved(api_call& call) {
  if (const auto fault =
          call.actions.strategies ? why_no_scope(call.views, risk::key_scope(shown(call.name))) : no_rules_here())
    return call.fail(*fault);
  change_rules(call, risk::command::clear_value{call.name});
}

void post_limits(api_call& call) {
  auto wanted = scoped(call, read_limits(call.request.body));
  if (const auto fault =
          wanted ? why_not_listed(call.views, *wanted, pools_in_scope(call.views, wanted->scope)) : std::nullopt)
    return call.fail(*fault);
  if (!wanted)
    return;
  if (wanted->loss && wanted->scope.starts_with(risk::pool_prefix)) // a cluster counts profit only in pools
    if (const auto fault = why_no_pool(call.views, wanted->scope.substr(risk::pool_prefix.size()), true))
      return call.fail(*fault);
  const auto warnings = limit_warnings(*wanted, why_idle(call.views, wanted->scope));
  const auto respond = [warnings](const api::rule_change& change) {
    return api::to_json(api::limit_change{.base = change, .warnings = warnings});
  };
  change_rules(call, std::move(*wanted), respond);
}

void post_halt(api_call& call) {
  auto wanted = scoped(call, read_halt(call.request.body));
  if (!wanted)
    return;
  if (const auto fault = why_no_partial_halt(call, *wanted))
    return call.fail(*fault);
  wanted->rule.at_ms = base::to_unix_ms(call.views.clock->now().wall);
  const auto nodes = wanted->scope == risk::all_scope ? call.views.cluster : nullptr;
  const auto respond = [nodes, board = call.views.risk, asked = *wanted](const api::rule_change& change) {
    // During a flatten the halt in force is stricter than the one that was asked for.
    const auto rules = board->rules();
    const auto* in_force = risk::entry_of(rules->halts(), asked.scope);
    return api::to_json(
        api::halt_result{.base = change,
                         .warnings = unreached_nodes(nodes.get()),
                         .text = halted_text(asked.scope, in_force != nullptr ? *in_force : asked.rule)});
  };
  change_rules(call, std::move(*wanted), respond);
}

void post_resume(api_call& call) {
  auto wanted = scoped(call, read_resume(call.request.body));
  if (!wanted)
    return;
  const auto limited = limited_scope(call.views, wanted->scope);
  if (limited && limited->limit && limited->loss && *limited->loss > limited->limit->amount)
    return call.fail(
        {409, "conflict",
         fmt::format(
             "{} has lost {} {} today, and its limit is {}: it is not resumed, since the halt would return at once",
             limited->name, limited->loss->to_string(), limited->limit->currency, limited->limit->amount.to_string()),
         "raise the limit with `cafctl limit set --max-loss`, or let exits pass with `cafctl halt --reduce-only`"});
  const auto rules = call.views.risk->rules();
  auto warnings = ended_by_resume(*rules, wanted->scope);
  if (limited && !limited->loss)
    warnings.emplace_back("its loss is not known now: the halt returns if that is beyond its limit");
  const bool was_halted = rules->halts().contains(wanted->scope);
  const auto respond = [was_halted, warnings,
                        text = resumed_text(wanted->scope, was_halted)](const api::rule_change& change) {
    return api::to_json(
        api::resume_result{.base = change, .was_halted = was_halted, .warnings = warnings, .text = text});
  };
  change_rules(call, std::move(*wanted), respond);
}

void post_position(api_call& call) {
  auto read = read_position(call.request.body);
  if (!read || !call.actions.strategies)
    return call.fail(read ? no_rules_here() : read.fault());
  auto& what = read.value().what;
  if (const auto fault = why_no_position(call.views, what))
    return call.fail(*fault);
  if (!read.value().has_was)
    what.was = counted_position(call.views, what);
  what.by += call.request.origin == net::http_origin::tcp ? " (with a token)" : " (at the node's socket)";
  what.at_ms = booking_ms(call.views, what.instrument);
  const auto warnings = position_warnings(call.views, what);
  const auto respond = [what, warnings](const api::rule_change& change) {
    return api::to_json(api::position_change{.base = change,
                                             .scope = what.scope,
                                             .pool = what.pool,
                                             .instrument = what.instrument,
                                             .was = what.was,
                                             .size = what.size,
                                             .warnings = warnings});
  };
  change_rules(call, std::move(what), respond);
}

void post_flatten(api_call& call) {
  auto wanted = scoped(call, read_flatten(call.request.body));
  if (!wanted)
    return;
  const auto deadline = read_deadline(call.request);
  if (!deadline || !call.actions.guard)
    return call.fail(deadline ? no_rules_here() : deadline.fault());
  wanted->at_ms = base::to_unix_ms(call.views.clock->now().wall);
  call.actions.guard->flatten(
      *wanted, deadline.value(), [reply = call.reply, asked = *wanted](const trading::flatten_result& result) {
        if (result)
          return reply->send({200, "application/json", flatten_json(asked, result.value())});
        const auto& failed = result.fault();
        reply->send(to_response(failed.is_answered() ? api_fault{409, "conflict", failed.text, {}}
                                                     : to_fault(action_failure_of(failed))));
      });
}

void get_from_gateway(api_call& call) {
  if (!call.actions.ask_gateway)
    return call.fail({501, "not_implemented", "this node's gateway is turned off", "see gateway.enabled"});
  call.actions.ask_gateway(std::move(call.request), std::move(call.reply));
}

} // namespace cafnode::control
