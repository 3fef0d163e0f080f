#include "actors/orders/account_positions.hpp"
#include "actors/orders/order_records.hpp"
#include "control/api_call.hpp"
#include "control/json_writer.hpp"
#include "control/pools/pool_orders.hpp"

#include <optional>
#include <string>

namespace cafnode::control {

namespace {

std::optional<std::int64_t> time_if_known(std::int64_t ms) noexcept {
  return ms == 0 ? std::nullopt : std::optional{ms};
}

void write_row(json_writer& out, const std::string& account, const orders::position_row& one) {
  out.open_object().field("account", account).field("instrument", one.instrument);
  out.field("ours", one.ours.to_string());
  const bool is_known = one.compared_ms != 0;
  out.field("beside", is_known ? std::optional{one.beside.to_string()} : std::nullopt);
  out.field("exchange", one.exchange ? std::optional{one.exchange->to_string()} : std::nullopt);
  out.field("agree", is_known ? std::optional{one.agree_since_ms != 0} : std::nullopt);
  out.field("agree_since_ms", time_if_known(one.agree_since_ms));
  out.field("compared_ms", time_if_known(one.compared_ms)).close_object();
}

} // namespace

/// As the node has them; nobody is asked.
void get_positions(api_call& call) {
  json_writer out;
  out.open_object().key("positions").open_array();
  const auto write = [&out](const orders::account_positions& account) {
    for (const auto& each : account.rows())
      write_row(out, account.name(), each);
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
