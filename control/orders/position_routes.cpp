#include "actors/orders/account_positions.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/api_call.hpp"
#include "control/json_writer.hpp"
#include "control/orders/order_holders.hpp"
#include "control/pools/pool_orders.hpp"

#include <algorithm>
#include <optional>
#include <string>

namespace cafnode::control {

namespace {

std::optional<std::int64_t> time_if_known(std::int64_t ms) noexcept {
  return ms == 0 ? std::nullopt : std::optional{ms};
}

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
    if (!row.is_certain && row.cause != risk::position_cause::difference && row.instrument == one.instrument &&
        row.at_ms > one.compared_ms && is_of_account(row.pool))
      return to_string(row.cause);
  return std::nullopt;
}

void write_row(json_writer& out, const node_views& views, const orders::account_positions& account,
               const orders::position_row& one) {
  out.open_object().field("account", account.name()).field("instrument", one.instrument);
  out.field("ours", one.ours.to_string());
  const bool is_known = one.compared_ms != 0;
  out.field("beside", is_known ? std::optional{one.beside.to_string()} : std::nullopt);
  out.field("exchange", one.exchange ? std::optional{one.exchange->to_string()} : std::nullopt);
  out.field("agree", is_known ? std::optional{one.agree_since_ms != 0} : std::nullopt);
  out.field("agree_since_ms", time_if_known(one.agree_since_ms));
  out.field("compared_ms", time_if_known(one.compared_ms));
  const auto age_ms = std::max<std::int64_t>(0, base::to_unix_ms(views.clock->now().wall) - one.compared_ms);
  out.field("compared_ago_ms", is_known ? std::optional{age_ms} : std::nullopt);
  out.field("outdated_by", outdated_by(views, account, one)).close_object();
}

} // namespace

/// As the node has them; nobody is asked.
void get_positions(api_call& call) {
  json_writer out;
  out.open_object().key("positions").open_array();
  const auto write = [&out, &call](const orders::account_positions& account) {
    for (const auto& each : account.rows())
      write_row(out, call.views, account, each);
  };
  if (call.views.records)
    for (const auto* each : call.views.records->accounts())
      write(*each);
  for (const auto& each : pool_accounts(call.views))
    write(*each);
  out.close_array().close_object();
  call.answer(std::move(out).take());
}

} // namespace cafnode::control
