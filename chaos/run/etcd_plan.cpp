#include "chaos/run/etcd_plan.hpp"

#include "chaos/etcd/virtual_etcd.hpp"
#include "chaos/plan/chance.hpp"

#include <algorithm>

namespace cafnode::chaos {

using namespace std::chrono_literals;

void move_to_etcd(run_plan& plan) {
  auto chance = stream(plan.seed, "etcd");
  if (plan.world.cluster)
    plan.world.cluster->is_on_etcd = true;
  const auto nodes = node_names(plan.world);
  // Cuts between nodes leave them etcd. A run that cuts off every node is meant to leave them no log.
  const auto is_cut = [](const planned_fault& each) { return each.what.type == "net_cut"; };
  if (plan.faults.size() == nodes.size() && std::ranges::all_of(plan.faults, is_cut))
    plan.etcd_faults.push_back({plan.faults.front().at, {"etcd_no_leader", "", {}, plan.faults.front().what.lasts}});
  if (plan.mood != pool_mood::storm)
    return;
  const auto pick = [&chance](const auto& all) {
    return all[static_cast<std::size_t>(chance.between(0, std::ssize(all) - 1))];
  };
  for (auto left = chance.between(1, 5); left > 0; --left) {
    // Most begin just before another fault, so that masters change while etcd is unwell.
    const auto near = plan.faults.empty() || chance.chance(1, 4) ? 1ms * chance.between(0, plan.size.span / 1ms)
                                                                 : 1ms * (pick(plan.faults).at / 1ms);
    const planned_fault drawn{
        std::max(0ms, near - 1ms * chance.between(0, 300)),
        {std::string{pick(etcd_fault_names)},
         pick(std::array<std::string, 4>{"", "", "master", pick(nodes)}),
         {},
         1ms * (chance.chance(1, 4) ? chance.between(3'000, 7'000) : chance.between(100, 1'500))}};
    plan.etcd_faults.push_back(drawn);
    if (chance.chance(1, 3))
      plan.etcd_faults.push_back({drawn.at + drawn.what.lasts, {"etcd_compaction", {}}});
  }
}

} // namespace cafnode::chaos
