#include "actors/pool/pool_board.hpp"
#include "actors/pool/state/verify_pools.hpp"
#include "chaos/run/observer.hpp"
#include "trading/state_audit.hpp"

namespace cafnode::chaos {

std::optional<violation> verify_nodes(world& where) {
  for (const auto& each : where.computers()) {
    if (each->node() == nullptr)
      continue;
    auto findings = trading::verify_connections(each->node()->board());
    if (findings.empty() && where.plan().pool)
      findings = pool::verify(each->node()->member()->pools().state);
    if (!findings.empty())
      return violation{
          "state_inconsistent", {}, where.age_us(), each->name() + " has miscounted " + findings.front(), {}};
  }
  return std::nullopt;
}

} // namespace cafnode::chaos
