// The routes that list keys, programs and accounts, and change nothing.
#include "actors/risk/account_board.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/accounts/account_json.hpp"
#include "control/accounts/account_warnings.hpp"
#include "control/generated/queries.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/request_reader.hpp"
#include "control/strategies/scope_checks.hpp"
#include "control/strategies/strategy_json.hpp"

#include <set>

namespace cafnode::control {

void get_strategies(api_call& call) {
  if (const auto fault = call.views.risk ? not_read_yet(call.views, {}) : no_rules_here())
    return call.fail(*fault);
  const auto key = read_text(call.request, api::get_strategies::key, text_kind::connection);
  const auto pool = read_text(call.request, api::get_strategies::pool, text_kind::connection);
  if (!key || !pool)
    return call.fail(key ? pool.fault() : key.fault());
  const bool names_any = !key.value().empty() || !pool.value().empty();
  const std::set named{risk::key_scope(key.value()), risk::pool_scope(pool.value())};
  const bool wants_uncertain = has_flag(call.request, api::get_strategies::uncertain);
  const auto rules = call.views.risk->rules();
  std::set<std::string> uncertain;
  for (const auto& [name, row] : rules->positions().rows())
    if (!row.is_certain)
      uncertain.insert(row.scope);
  call.answer(strategies_json(call.views, [&](const std::string& scope) {
    return (!names_any || named.contains(scope)) && (!wants_uncertain || uncertain.contains(scope));
  }));
}

void get_programs(api_call& call) {
  if (const auto fault = call.views.risk ? not_read_yet(call.views, {}) : no_rules_here())
    return call.fail(*fault);
  call.answer(programs_json(*call.views.risk->rules()));
}

void get_accounts(api_call& call) {
  const auto key = read_text(call.request, api::get_accounts::key, text_kind::connection);
  const auto pool = read_text(call.request, api::get_accounts::pool, text_kind::connection);
  const auto currency = read_text(call.request, api::get_accounts::currency, text_kind::instrument);
  for (const auto* each : {&key, &pool, &currency})
    if (!*each)
      return call.fail(each->fault());
  risk::account_query query{key.value(), {}, currency.value()};
  auto fault = call.views.risk ? not_read_yet(call.views, {}) : no_rules_here();
  if (!fault && !query.key.empty())
    fault = why_no_scope(call.views, risk::key_scope(query.key));
  if (!fault && !pool.value().empty())
    fault = why_no_pool(call.views, query.pools.emplace_back(pool.value()), true);
  if (fault)
    return call.fail(*fault);
  const auto view = call.views.risk->accounts().view(query);
  call.answer(account_overview_json(view, account_warnings(view, query, waiting_stops(call.views))));
}

} // namespace cafnode::control
