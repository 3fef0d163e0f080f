#include "runtime/cluster/remote_name.hpp"

#include "runtime/process/ask.hpp"
#include "runtime/process/system_config.hpp"

namespace cafnode::cluster {

void find_process(process::process_base& self, remote_name wanted, std::function<void(const remote_process&)> found,
                  process::process_base::failure_function missed) {
  using process::reason_code;
  constexpr std::chrono::seconds longer_than_agents{4};
  process::ask(
      self, find_agent(self.system()), longer_than_agents, std::move(wanted),
      [found = std::move(found)](const remote_process& it) { found(it); },
      [missed = std::move(missed)](const caf::error& why) {
        const auto code = process::code_of(why);
        const bool is_answer = code == reason_code::refused || code == reason_code::peer_unavailable;
        missed(is_answer ? why : process::make_reason(reason_code::peer_unavailable, "this node's agent is away"));
      });
}

caf::actor find_here(const caf::actor_system& system, std::string_view name) {
  auto& services = process::services_of(system);
  if (const auto claim = services.names().whereis(name))
    return claim->holder;
  for (const auto& each : services.live())
    if (each.label == name && !caf::actor_cast<process::process_base*>(each.handle)->is_fenced())
      return each.handle;
  return nullptr;
}

caf::actor find_agent(const caf::actor_system& system) {
  return process::services_of(system).names().whereis(agent_name).value_or(process::name_claim{}).holder;
}

} // namespace cafnode::cluster
