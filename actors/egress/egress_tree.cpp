#include "actors/egress/egress_tree.hpp"

#include "actors/egress/proxy_checker.hpp"
#include "actors/egress/proxy_supplier.hpp"
#include "actors/egress/share_agent.hpp"
#include "runtime/base/rng.hpp"
#include "runtime/process/spawn.hpp"

namespace cafnode::egress {

namespace {

template<class Spawn>
supervision::child_spec child_of(std::string id, Spawn spawn) {
  supervision::child_spec spec;
  spec.id = std::move(id);
  spec.start = [spawn](process::process_base& parent) -> supervision::start_outcome {
    auto made = spawn(parent.system());
    if (!made)
      return supervision::start_failed{made.fault()};
    return supervision::started{std::move(made).value()};
  };
  return spec;
}

} // namespace

supervision::supervisor_plan egress_tree(egress_inputs inputs, std::shared_ptr<supervision::event_sink> events) {
  const auto shared = std::make_shared<const egress_inputs>(std::move(inputs));
  supervision::supervisor_plan plan;
  plan.path = root_name;
  plan.role = root_name;
  plan.flags.strategy = supervision::strategy::one_for_one;
  plan.flags.intensity = 20;
  plan.flags.period = std::chrono::minutes{1};
  plan.flags.pacing = supervision::restart_pacing{};
  plan.events = std::move(events);
  plan.seed = shared->seed;
  plan.children.push_back(child_of("supplier", [shared](caf::actor_system& system) {
    return process::try_spawn_process<proxy_supplier>(system, shared->aside, shared);
  }));
  plan.children.push_back(child_of("checker", [shared](caf::actor_system& system) {
    return process::try_spawn_process<proxy_checker>(system, shared->io, shared);
  }));
  if (shared->log)
    plan.children.push_back(
        child_of("shares", [shared, runs = std::make_shared<base::rng>(shared->seed)](caf::actor_system& system) {
          return process::try_spawn_process<share_agent>(system, shared->io, shared, runs->next());
        }));
  return plan;
}

} // namespace cafnode::egress
