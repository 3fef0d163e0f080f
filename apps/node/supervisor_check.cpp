#include "apps/node/supervisor_check.hpp"

#include "actors/session/restart_scope.hpp"
#include "control/push/tuning_plan.hpp"
#include "control/tree/services_root.hpp"

#include <utility>

namespace cafnode::node {

namespace {

/// The real plans need a running node. The test `config_set` compares this list with a live tree.
control::supervisor_profiles expected_supervisors(const conf::node_config& config) {
  using supervision::strategy;
  const std::string services{control::services_root(config.region)};
  const std::string restart_alone{session::connections_restart_alone};
  const std::string sessions = "cluster/pools/sessions";
  control::supervisor_profiles all{{config.region, "root", strategy::one_for_one, restart_alone},
                                   {"cluster", "", strategy::one_for_one,
                                    "one actor's failure would also end the node's pool connections or its log"},
                                   {"cluster/pools", "", strategy::one_for_all},
                                   {"cluster/pools/placement"},
                                   {sessions, "", strategy::one_for_one, restart_alone},
                                   {"egress"},
                                   {services},
                                   {services + "/trading"},
                                   {services + "/gateway"},
                                   {services + "/gateway/connections", "", strategy::simple_one_for_one},
                                   {services + "/programs", "", strategy::simple_one_for_one}};
  for (const auto& rule : config.supervisors) // only a running node knows its programs
    if (const auto at = rule.name.find("programs/"); at != std::string::npos)
      all.push_back({services + "/" + rule.name.substr(at), "program"});
  for (const auto& exchange : config.exchanges)
    for (const auto& entry : exchange.connections)
      if (entry.is_pool)
        for (const auto* suffix : {"-probe", "-spare-1"})
          all.push_back({sessions + "/" + entry.name + suffix, "connection", strategy::rest_for_one});
  return control::with_configured(std::move(all), config, config.region);
}

} // namespace

void check_supervisors(conf::loaded& loaded, const std::string& file) {
  const auto supervisors = expected_supervisors(loaded.config);
  const auto add_fault = [&](const std::string& path, std::string message) -> conf::fault& {
    auto& fault = loaded.faults.emplace_back();
    fault.file = file;
    fault.path = "supervisors." + path;
    fault.message = std::move(message);
    return fault;
  };
  for (const auto& rule : loaded.config.supervisors) {
    conf::node_config single;
    single.supervisors.push_back(rule);
    if (auto why = control::why_strategy_is_unsafe({}, single, supervisors); !why.empty())
      add_fault(rule.name + ".strategy", std::move(why));
  }
  for (const auto& rule : control::plan_tunings(loaded.config, supervisors)) {
    if (rule.supervisors != 0)
      continue;
    auto& fault = add_fault(rule.name, "supervisors." + rule.name + " matches no supervisor of this file");
    fault.severity = conf::severity::warning;
    fault.hint = rule.nearest.empty() || rule.nearest == rule.name ? "`cafctl sup tree` shows them"
                                                                   : "did you mean '" + rule.nearest + "'?";
  }
}

} // namespace cafnode::node
