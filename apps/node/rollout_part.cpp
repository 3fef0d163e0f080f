#include "apps/node/rollout_part.hpp"

#include "apps/node/asker.hpp"
#include "apps/node/config_desk.hpp"
#include "control/rollout/document_file.hpp"
#include "control/rollout/service.hpp"
#include "runtime/cluster/remote_name.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/observe/metric_names.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::node {

namespace {

namespace rollout = control::rollout;

constexpr std::string_view rollout_name = "cluster/config";

} // namespace

rollout_parts rollout_parts_of(const cluster_inputs& inputs) {
  static const observe::channel config_log{"config"};
  auto& sight = *inputs.sight;
  const auto status = inputs.cluster_config;
  sight.metrics.add_reading(observe::metric::cluster_config_version, {},
                            [status] { return static_cast<double>(status->running); });
  sight.metrics.add_reading(observe::metric::cluster_config_in_sync, {},
                            [status] { return status->in_sync ? 1.0 : 0.0; });
  const auto save = [folder = inputs.state_folder](const rollout::applied_document& document) {
    if (const auto why = rollout::save_document(folder, document); !why.empty())
      config_log.error("after a restart the node must read the cluster's configuration from the log",
                       {observe::kv("err", why)});
  };
  return {status, [options = inputs.options] { return host_file(*options); }, save};
}

void add_cluster_config(control::control_actions& actions, caf::actor_system& system) {
  actions.cluster_config = [&system](control::config_wish wanted, std::chrono::milliseconds wait,
                                     std::chrono::milliseconds deadline,
                                     const control::completion<control::config_answer>& finish) {
    ask_once<control::config_answer>(system, cluster::find_here(system, rollout_name),
                                     "the service for the cluster's configuration",
                                     rollout::config_request{std::move(wanted), wait}, deadline, finish);
  };
}

void report_drift(caf::actor_system& system) {
  if (const auto service = cluster::find_here(system, rollout_name))
    process::tell_anonymous(service, rollout::drift_changed{});
}

} // namespace cafnode::node
