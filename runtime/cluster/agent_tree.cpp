#include "runtime/cluster/agent_tree.hpp"

#include "runtime/cluster/master/log_keeper.hpp"
#include "runtime/cluster/node_agent.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"
#include "supervisors/supervisor.hpp"

namespace cafnode::cluster {

caf::actor start_agent(caf::actor_system& system, process::home& where, process::home& streams, agent_inputs inputs,
                       std::shared_ptr<supervision::event_sink> events) {
  supervision::supervisor_plan plan;
  plan.path = agent_root;
  plan.strategy_fixed_because = "one actor's failure would also end the node's pool connections or its log";
  plan.flags.intensity = 10;
  plan.flags.period = std::chrono::minutes{1};
  plan.flags.on_exhausted = supervision::exhausted::open_circuit;
  plan.events = std::move(events);
  auto& agent = plan.children.emplace_back();
  agent.id = "agent";
  agent.start = [&where, inputs](process::process_base& parent) -> supervision::start_outcome {
    if (find_agent(parent.system()))
      return supervision::start_failed{
          process::make_reason(process::reason_code::start_failed, "a node has one agent at a time")};
    auto made = process::try_spawn_process<node_agent>(parent.system(), &where, inputs);
    if (!made)
      return supervision::start_failed{made.fault()};
    return supervision::started{made.value()};
  };
  if (inputs.log != nullptr) {
    auto& keeper = plan.children.emplace_back();
    keeper.id = "log";
    keeper.start = [&streams, inputs](process::process_base& parent) -> supervision::start_outcome {
      auto made = process::try_spawn_process<log_keeper>(parent.system(), &streams, std::ref(*inputs.log),
                                                         std::ref(*inputs.beats));
      if (!made)
        return supervision::start_failed{made.fault()};
      return supervision::started{made.value()};
    };
  }
  plan.children.insert(plan.children.end(), inputs.tenants.begin(), inputs.tenants.end());
  const auto outcome = supervision::start_supervisor(system, nullptr, std::move(plan));
  CAFNODE_INVARIANT(std::holds_alternative<supervision::started>(outcome), "the plan of the agent's tree is wrong");
  return std::get<supervision::started>(outcome).child;
}

link_desk::calls calls_to_agent(const caf::actor_system& system) {
  const auto tell = [&system](auto what) { process::tell_anonymous(find_agent(system), std::move(what)); };
  return {[tell](dial_outcome how) { tell(dial_ended{std::make_shared<dial_outcome>(std::move(how))}); },
          [tell](std::uint64_t visit, const greeting& hello) {
            tell(visitor_came{visit, hello});
          },
          [tell](std::shared_ptr<new_line> made) { tell(visitor_welcomed{std::move(made)}); },
          [tell](lookup_outcome how) { tell(seed_looked_up{std::move(how)}); }};
}

detector::on_news news_to_agent(const caf::actor_system& system, cluster_log* log) {
  return [&system, log](const beat_news& news) {
    if (log != nullptr)
      log->heard(news);
    process::tell_anonymous(find_agent(system), beats_heard{news});
  };
}

} // namespace cafnode::cluster
