#include "apps/node/master_part.hpp"

#include "apps/node/etcd_part.hpp"
#include "control/cluster/log_settings.hpp"
#include "control/cluster/role_event.hpp"
#include "runtime/cluster/master/log_desk.hpp"
#include "runtime/cluster/master/log_folder.hpp"
#include "runtime/cluster/members/life_id.hpp"
#include "runtime/observe/log.hpp"

namespace cafnode::node {

namespace {

const observe::channel master_log{"master"};

void tell_role(control::telemetry& told, observe::event happened, const consensus::log_status& now) {
  if (now.master.empty())
    master_log.warn("no master is known: " + happened.cause, {observe::kv("epoch", now.term)});
  else
    master_log.info("this node is " + std::string{word_of(now.role)} + ": " + happened.cause,
                    {observe::kv("epoch", now.term)});
  told.publish_beside_log(std::move(happened));
}

std::unique_ptr<cluster::cluster_log> embedded_log(cluster::log_inputs inputs) {
  return std::make_unique<cluster::log_desk>(std::move(inputs));
}

} // namespace

base::result<std::unique_ptr<cluster::cluster_log>, control_failure> open_log_desk(const cluster_inputs& inputs,
                                                                                   alert_sink& alerts) {
  const auto& config = *inputs.config;
  cluster::log_inputs wanted;
  wanted.who = control::participant_of(config, cluster_name_of(config.cluster), cluster::draw_life_id());
  wanted.is_preferred = config.cluster.preferred;
  wanted.nodes = inputs.board;
  wanted.board = inputs.master;
  wanted.on_change = [told = inputs.sight->told, clock = &inputs.host->clock()](const auto& now, auto before,
                                                                                bool is_takeover) {
    tell_role(*told, control::to_event(now, before, is_takeover, clock->now()), now);
  };
  wanted.on_alarm = [told = inputs.sight->told, clock = &inputs.host->clock(), &alerts](const auto& alarm) {
    auto happened = control::to_event(alarm, clock->now());
    if (alarm.what == consensus::log_alarm::kind::split)
      alerts.raise(happened);
    told->publish_beside_log(std::move(happened));
  };
  wanted.on_failure = [end = inputs.end_node](const std::string& why) {
    master_log.error("the cluster's log cannot be kept, so the node ends: " + why);
    end();
  };
  if (config.cluster.log == conf::log_backend::etcd) {
    auto log = open_etcd_log(std::move(wanted), config.cluster, inputs.state_folder);
    if (!log)
      return base::failure{control_failure{exit_code::bad_config, log.fault()}};
    return std::move(log).value();
  }
  if (auto why = why_not_embedded(inputs.state_folder))
    return base::failure{control_failure{exit_code::bad_config, std::move(*why)}};
  if (inputs.state_folder.empty()) {
    master_log.warn("the cluster's log is kept in memory only: each start is one with a lost disk; start the node with "
                    "--state FOLDER");
    return embedded_log(std::move(wanted));
  }
  inputs.master->folder = inputs.state_folder + "/log";
  auto opened = cluster::open_log_folder(inputs.master->folder, wanted.who.cluster, config.name,
                                         [](std::string_view text) { master_log.warn(std::string{text}); });
  if (!opened) {
    const auto& why = opened.fault();
    return base::failure{control_failure{why.lasts ? exit_code::bad_config : exit_code::temporary,
                                         why.message + (why.hint.empty() ? "" : ": " + why.hint)}};
  }
  auto found = std::move(opened).value();
  wanted.journal = std::move(found.journal);
  wanted.kept = std::move(found.kept);
  wanted.who.has_past = found.has_past;
  return embedded_log(std::move(wanted));
}

} // namespace cafnode::node
