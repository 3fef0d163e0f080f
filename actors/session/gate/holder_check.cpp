#include "actors/session/gate/holder_check.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::session::gate {

std::optional<orders::exit_room> room_for(const gate_core& core, const risk::rule_book& rules,
                                          const risk::checked_request& request) {
  const auto& context = core.context;
  if (context.positions == nullptr || !risk::is_held_to_holder(request) || is_beside_pools(context))
    return std::nullopt;
  const auto& records = context.positions->records();
  std::vector<std::string> pools;
  for (const auto& connection : context.positions->connections())
    if (const auto pool = records.positions().pool_of(connection); !std::ranges::contains(pools, pool))
      pools.emplace_back(pool);
  return risk::room_for(rules, request, context.config.account, {records, pools, {}, context.orders.get()});
}

bool is_beside_pools(const session_context& context) {
  return !context.outside.tenure && context.outside.risk && context.outside.risk->is_clustered() &&
         !CAFNODE_MUTANT(own_connection_opens);
}

risk::verdict check_beside_pools(const gate_core& core, const risk::checked_request& request) {
  const auto& terms = request.terms;
  const auto held = core.book().exposure_of({}, terms.instrument);
  const auto stops = terms.side == venues::side::buy ? held.stops_buying : held.stops_selling;
  const auto others = held.at_worst(terms.side) - stops;
  const auto position = terms.side == venues::side::buy ? held.position : -held.position;
  if ((terms.is_protective ? position : others) + request.growth <= base::numeric{} ||
      (terms.reduce_only && request.growth.is_zero()))
    return std::nullopt;
  return risk::risk_refusal{refusal_reason::not_permitted,
                            "in a cluster a node's own connection only closes what it holds, since loss limits and "
                            "flattens do not cover it: give it `pool: {}` in the configuration"};
}

} // namespace cafnode::session::gate
