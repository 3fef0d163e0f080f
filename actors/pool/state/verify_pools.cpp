#include "actors/pool/state/verify_pools.hpp"

#include "actors/pool/state/pool_state.hpp"
#include "actors/risk/trading_state.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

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

} // namespace

std::vector<std::string> verify_ledgers(const pool_state& state) {
  std::vector<std::string> findings;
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
  return findings;
}

std::vector<std::string> verify_tables(const pool_state& state) {
  auto findings = risk::verify(state.tables().rules, *state.records());
  verify_quotas(state.tables(), findings);
  return findings;
}

std::vector<std::string> verify(const pool_state& state) {
  auto findings = verify_tables(state);
  std::ranges::move(verify_ledgers(state), std::back_inserter(findings));
  return findings;
}

} // namespace cafnode::pool
