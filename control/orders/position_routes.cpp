#include "actors/orders/account_positions.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/api_call.hpp"
#include "control/generated/orders.hpp"
#include "control/orders/order_holders.hpp"
#include "control/pools/pool_orders.hpp"

#include <algorithm>
#include <optional>
#include <string>

namespace cafnode::control {

namespace {

/// What the exchange is known to have done to the position since its last comparison; none: nothing.
std::optional<std::string_view> outdated_by(const node_views& views, const orders::account_positions& account,
                                            const orders::position_row& one) {
  if (!views.risk || one.compared_ms == 0)
    return std::nullopt;
  const auto is_of_account = [&](const std::string& pool) {
    const auto ledgers = account.ledgers();
    return std::ranges::any_of(order_holders(views), [&](const order_holder& each) {
      return each.is_called(pool) && std::ranges::count(ledgers, each.orders.get()) != 0;
    });
  };
  const auto rules = views.risk->rules();
  for (const auto& [name, row] : rules->positions().rows())
    if (row.restricts() && row.cause != risk::position_cause::difference && row.instrument == one.instrument &&
        row.at_ms > one.compared_ms && is_of_account(row.pool))
      return to_string(row.cause);
  return std::nullopt;
}

api::position describe_position(const node_views& views, const orders::account_positions& account,
                                const orders::position_row& one) {
  const bool is_known = one.compared_ms != 0;
  const auto age_ms = std::max<std::int64_t>(0, base::to_unix_ms(views.clock->now().wall) - one.compared_ms);
  return {.account = account.name(),
          .instrument = one.instrument,
          .ours = one.ours,
          .beside = api::only_if(is_known, one.beside),
          .exchange = one.exchange,
          .agree = api::only_if(is_known, one.agree_since_ms != 0),
          .agree_since_ms = api::unless_zero(one.agree_since_ms),
          .compared_ms = api::unless_zero(one.compared_ms),
          .compared_ago_ms = api::only_if(is_known, age_ms),
          .outdated_by = outdated_by(views, account, one)};
}

} // namespace

/// As the node has them; nobody is asked.
void get_positions(api_call& call) {
  api::list<api::position> rows;
  const auto write = [&rows, &call](const orders::account_positions& account) {
    for (const auto& each : account.rows())
      rows.add(describe_position(call.views, account, each));
  };
  if (call.views.records)
    for (const auto* each : call.views.records->accounts())
      write(*each);
  for (const auto& each : pool_accounts(call.views))
    write(*each);
  call.answer(api::to_json(api::position_list{.positions = std::move(rows)}));
}

} // namespace cafnode::control
