#pragma once

#include "apps/ctl/commands.hpp"
#include "conf/node_config.hpp"
#include "runtime/identity/fault.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::ctl {

/// What `cluster init` and `cluster add` are told.
struct cluster_request {
  std::string name;   // of a new cluster; empty for `add`
  std::string folder; // empty: the name
  std::vector<std::string> hosts;
  std::string hosts_file;
  std::string install_folder; // empty: the package's, or that of the cluster's other hosts
  bool listen_all = false;
  std::uint32_t voters = 0; // 0: three if there are as many hosts, else one
  std::uint32_t days = 365;
  std::string package_file; // for the archives to install; empty: the hosts have the programs
  // The rest is for the first configuration.
  std::vector<std::string> venues; // empty: the trial's, or else Deribit
  std::string url;                 // empty: the venue's testnet
  std::string key_folder;
  bool asks_for_key = false;
  bool is_from_trial = false;
};

/// The venue that a value of `--venue` names.
[[nodiscard]] base::result<conf::venue, ctl_fault> find_venue(const std::string& word);

/// Why a folder was not made or read, as cafctl reports it.
[[nodiscard]] ctl_fault folder_fault(const identity::fault& why);

[[nodiscard]] exit_code init_cluster(const options& chosen, const cluster_request& request);
[[nodiscard]] exit_code extend_cluster(const options& chosen, const cluster_request& request);

/// Ends with `failed` if a check fails; warnings do not count.
[[nodiscard]] exit_code run_doctor(const options& chosen, const std::string& config_file,
                                   const std::string& state_folder);

} // namespace cafnode::ctl
