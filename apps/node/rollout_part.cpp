#include "apps/node/rollout_part.hpp"

#include "actors/pool/pool_progress.hpp"
#include "apps/node/asker.hpp"
#include "apps/node/config_desk.hpp"
#include "apps/node/document_file.hpp"
#include "control/rollout/event_kinds.hpp"
#include "control/rollout/service.hpp"
#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/cluster/remote_name.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/observe/metric_names.hpp"

namespace cafnode::node {

namespace {

namespace rollout = control::rollout;

constexpr std::string_view rollout_name = "cluster/config";

rollout::inputs rollout_inputs(const cluster_inputs& inputs, cluster::cluster_log& log, std::uint64_t life_id) {
  static const observe::channel config_log{"config"};
  rollout::inputs given;
  given.node = inputs.config->name;
  given.region = inputs.config->region;
  given.life_id = life_id;
  given.nodes = inputs.board;
  given.master = inputs.master;
  given.status = inputs.cluster_config;
  given.ask_log = std::bind_front(&cluster::cluster_log::ask, &log);
  given.watch_log = std::bind_front(&cluster::cluster_log::watch, &log);
  given.local_config = [process = inputs.local_config] { return process; };
  given.read_file = [options = inputs.options] { return host_file(*options); };
  given.save = [folder = inputs.state_folder](const rollout::applied_document& document) {
    if (const auto why = save_document(folder, document); !why.empty())
      config_log.error("after a restart the node must read the cluster's configuration from the log",
                       {observe::kv("err", why)});
  };
  given.pool_trouble = [pools = inputs.sight->pools, clock = &inputs.host->clock()] {
    return pool::why_unsettled(*pools, clock->now().steady);
  };
  given.publish = [told = inputs.sight->told](observe::event happened) {
    if (happened.kind == rollout::undone_kind)
      config_log.error(happened.kind, {happened.fields.front(), observe::kv("cause", happened.cause)});
    else
      config_log.info(happened.kind, {happened.fields.front(), observe::kv("cause", happened.cause)});
    told->publish_beside_log(std::move(happened));
  };
  return given;
}

} // namespace

supervision::child_spec rollout_child(const cluster_inputs& inputs, cluster::cluster_log& log, std::uint64_t life_id) {
  auto& sight = *inputs.sight;
  const auto status = inputs.cluster_config;
  sight.metrics.add_reading(observe::metric::cluster_config_version, {},
                            [status] { return static_cast<double>(status->running); });
  sight.metrics.add_reading(observe::metric::cluster_config_in_sync, {},
                            [status] { return status->in_sync ? 1.0 : 0.0; });
  supervision::child_spec child;
  child.id = "config";
  child.start = [home = &inputs.host->aside(), given = rollout_inputs(inputs, log, life_id)](
                    process::process_base& parent) -> supervision::start_outcome {
    auto made = process::try_spawn_process<rollout::service>(parent.system(), home, given);
    if (!made)
      return supervision::start_failed{made.fault()};
    return supervision::started{made.value()};
  };
  return child;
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

} // namespace cafnode::node
