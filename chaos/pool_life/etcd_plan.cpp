#include "chaos/pool_life/etcd_plan.hpp"

#include "chaos/plan/chance.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

using namespace std::chrono_literals;

void move_to_etcd(pool_life_plan& plan) {
  auto chance = stream(plan.seed, "etcd");
  if (plan.world.cluster)
    plan.world.cluster->is_on_etcd = true;
  if (plan.mood != pool_mood::storm)
    return;
  const auto nodes = node_names(plan.world);
  const auto pick = [&chance](const auto& all) {
    return all[static_cast<std::size_t>(chance.between(0, std::ssize(all) - 1))];
  };
  for (auto left = chance.between(1, 5); left > 0; --left) {
    // Most begin just before another fault, so that masters change while etcd is unwell.
    const auto near = plan.faults.empty() || chance.chance(1, 4) ? 1ms * chance.between(0, plan.span / 1ms)
                                                                 : 1ms * (pick(plan.faults).first / 1ms);
    const planned_etcd_fault drawn{
        std::max(0ms, near - 1ms * chance.between(0, 300)),
        static_cast<etcd_fault>(chance.between(0, std::ssize(etcd_fault_names) - 1)),
        pick(std::array<std::string, 4>{"", "", "master", pick(nodes)}),
        1ms * (chance.chance(1, 4) ? chance.between(3'000, 7'000) : chance.between(100, 1'500))};
    plan.etcd_faults.push_back(drawn);
    if (chance.chance(1, 3))
      plan.etcd_faults.push_back({drawn.at + drawn.lasts, etcd_fault::compaction});
  }
}

base::time_point schedule_etcd_faults(world& in, const std::vector<planned_etcd_fault>& faults, base::time_point begins,
                                      std::multimap<std::int64_t, std::string>& lines) {
  auto ends = begins;
  for (const auto& each : faults) {
    ends = std::max(ends, begins + each.at + each.lasts);
    in.time().agenda().at(begins + each.at, [&in, &each, &lines] {
      auto target = each.target;
      for (const auto& node : in.computers())
        if (target == "master" && node->node() != nullptr &&
            node->node()->member()->role() == consensus::node_role::master)
          target = node->name();
      in.etcd()->strike(each.what, target, each.lasts);
      lines.emplace(in.age_us(),
                    fmt::format("FAULT {} {} {} ms", etcd_fault_names.at(static_cast<std::size_t>(each.what)), target,
                                each.lasts.count()));
    });
  }
  return ends;
}

} // namespace cafnode::chaos
