#include "actors/pool/state/verify_pools.hpp"

#include "actors/orders/order_stream.hpp"
#include "actors/pool/state/pool_state.hpp"
#include "actors/risk/verify_rules.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

void verify_ledgers(const pool_state& state, std::vector<std::string>& findings) {
  by_name<std::size_t> live_orders;
  for (const auto& [name, connection] : state.tables().connections) {
    const auto kept = state.ledger(name);
    live_orders[connection.pool] += kept->book().live().size();
    for (const auto& finding : kept->book().verify())
      findings.push_back(fmt::format("{} on {}", finding, name));
  }
  for (const auto& [pool, count] : live_orders)
    if (state.live_orders(pool) != count)
      findings.push_back("the count of live orders in " + pool);
}

void verify_quotas(const pool_tables& tables, std::vector<std::string>& findings) {
  constexpr std::uint32_t whole_account = 1000;
  by_name<std::uint32_t> held;
  for (const auto& [name, node] : tables.nodes)
    for (const auto& [account, share] : node.shares)
      held[account] += share.held;
  for (const auto& [account, thousandths] : held)
    if (thousandths > whole_account)
      findings.push_back("the rate quotas of " + account);
}

/// The stream counts for itself what it tells strategies.
void verify_streamed_positions(const pool_state& state, std::vector<std::string>& findings) {
  if (state.tables().agreed_level < orders::features::pool_positions.level)
    return;
  for (const auto& told : state.stream()->snapshot({}).positions)
    if (!told.key.empty() && told.size != state.exposure_of(told.pool, told.key, told.instrument).position +
                                              state.tables().rules.positions().correction(risk::key_scope(told.key),
                                                                                          told.pool, told.instrument))
      findings.push_back(fmt::format("the position of the key {} in the stream, for {}", told.key,
                                     risk::position_name(told.instrument, told.pool)));
}

} // namespace

std::vector<std::string> verify(const pool_state& state) {
  auto findings = risk::verify(state.tables().rules);
  verify_ledgers(state, findings);
  verify_quotas(state.tables(), findings);
  verify_streamed_positions(state, findings);
  return findings;
}

} // namespace cafnode::pool
