#include "apps/node/master_part.hpp"

#include "apps/node/etcd_part.hpp"
#include "runtime/cluster/master/log_desk.hpp"
#include "runtime/cluster/master/log_folder.hpp"
#include "runtime/observe/log.hpp"

namespace cafnode::node {

namespace {

const observe::channel master_log{"master"};

} // namespace

base::result<std::unique_ptr<cluster::cluster_log>, join_fault> open_log_desk(const cluster_inputs& inputs,
                                                                              cluster::log_inputs wanted) {
  const auto& config = *inputs.config;
  if (config.cluster.log == conf::log_backend::etcd) {
    auto log = open_etcd_log(std::move(wanted), config.cluster, inputs.state_folder);
    if (!log)
      return base::failure{join_fault{true, log.fault()}};
    return std::move(log).value();
  }
  if (auto why = why_not_embedded(inputs.state_folder))
    return base::failure{join_fault{true, std::move(*why)}};
  inputs.master->folder = inputs.state_folder + "/log";
  auto opened = cluster::open_log_folder(inputs.master->folder, wanted.who.cluster, config.name,
                                         [](std::string_view text) { master_log.warn(std::string{text}); });
  if (!opened) {
    const auto& why = opened.fault();
    return base::failure{join_fault{why.lasts, why.message + (why.hint.empty() ? "" : ": " + why.hint)}};
  }
  auto found = std::move(opened).value();
  wanted.journal = std::move(found.journal);
  wanted.kept = std::move(found.kept);
  wanted.who.has_past = found.has_past;
  return std::unique_ptr<cluster::cluster_log>{std::make_unique<cluster::log_desk>(std::move(wanted))};
}

} // namespace cafnode::node
