#include "trading/pools/hedge_announcer.hpp"

namespace cafnode::pool {

void hedge_announcer::settle() {
  if (!at_.picture.has_caught_up || command_ > at_.out.committed())
    return;
  std::vector<offered_hedges> own;
  for (const auto& each : at_.offers)
    if (const auto& rules = each.each.entry->pool.hedges; !rules.empty())
      own.push_back({at_.inputs.node, each.spec.name, rules});
  std::vector<offered_hedges> logged;
  std::ranges::copy_if(at_.tables().hedges.offers, std::back_inserter(logged),
                       [this](const offered_hedges& each) { return each.node == at_.inputs.node; });
  if (own != logged)
    command_ = at_.out.push(command::hedge{hedge_command::offer{std::move(own)}});
}

} // namespace cafnode::pool
