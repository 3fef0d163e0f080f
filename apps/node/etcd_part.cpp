#include "apps/node/etcd_part.hpp"

#include "apps/etcd/etcd_access.hpp"
#include "runtime/cluster/master/etcd_log.hpp"
#include "runtime/cluster/master/log_folder.hpp"
#include "runtime/observe/log.hpp"

#include <filesystem>
#include <fstream>

namespace cafnode::node {

namespace {

const observe::channel etcd_channel{"master"};

/// None: the folder holds nothing.
base::result<std::optional<consensus::etcd::log_content>, std::string>
restored_in(const std::string& folder, const consensus::participant_options& who) {
  std::optional<consensus::etcd::log_content> content;
  if (std::error_code ignored; !std::filesystem::exists(folder, ignored))
    return content;
  const auto opened = cluster::open_log_folder(folder, who.cluster, who.node,
                                               [](std::string_view text) { etcd_channel.warn(std::string{text}); });
  if (!opened)
    return base::failure{opened.fault().message + ": " + opened.fault().hint};
  const auto& kept = opened.value().kept;
  if (opened.value().has_past)
    return base::failure{folder + " was damaged: restore the backup again, into an empty folder"};
  if (kept.owner.log.id == 0)
    return content;
  if (kept.log.last() != kept.log.base() || kept.owner.log.recovered_by != kept.owner.id)
    return base::failure{"cluster.log is etcd, but " + folder + " holds an embedded log. " +
                         std::string{backend_change_advice}};
  content = {{.name = kept.owner.log, .at = kept.log.last(), .sequence = 1}, kept.log.values().all()};
  return content;
}

void remove_restored(const std::string& folder) {
  std::error_code error;
  std::filesystem::rename(folder, folder + ".imported", error); // so that no part of it is ever read
  std::filesystem::remove_all(folder + ".imported", error);
  etcd_channel.info("etcd has the restored log, or a later one; the copy in the state folder is removed");
}

} // namespace

base::result<std::unique_ptr<cluster::cluster_log>, std::string>
open_etcd_log(cluster::log_inputs inputs, const conf::cluster_config& config, const std::string& state_folder) {
  auto access = etcd_access_of(config.etcd, config.identity.empty() ? "" : inputs.who.cluster);
  if (!access)
    return base::failure{access.fault()};
  cluster::etcd_inputs etcd{nullptr, access.value().prefix};
  const auto folder = state_folder + "/log";
  auto restored = restored_in(folder, inputs.who);
  if (!restored)
    return base::failure{restored.fault()};
  etcd.restored = std::move(restored).value();
  if (etcd.restored)
    etcd.on_restored = [folder] { remove_restored(folder); };
  const auto marker = etcd_marker_in(state_folder);
  if (auto why = why_bound_to_prefix(state_folder, etcd.prefix))
    return base::failure{std::move(*why)};
  const bool is_marked = std::ifstream{marker}.peek() != std::ifstream::traits_type::eof();
  // Never rewritten: a crash could leave it empty.
  if (!is_marked && !(std::ofstream{marker} << etcd.prefix << '\n' << std::flush))
    etcd_channel.warn(marker.string() +
                      " cannot be written, so a later change of cluster.log or of the prefix would not be noticed");
  etcd.client = cluster::etcd_gateway::make_client(std::move(access).value().client);
  return std::unique_ptr<cluster::cluster_log>{std::make_unique<cluster::etcd_log>(std::move(inputs), std::move(etcd))};
}

std::optional<std::string> why_not_embedded(const std::string& state_folder) {
  const auto why = why_bound_to_etcd(state_folder);
  return why ? std::optional{*why + ". " + std::string{backend_change_advice}} : std::nullopt;
}

} // namespace cafnode::node
