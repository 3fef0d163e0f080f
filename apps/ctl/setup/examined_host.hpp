#pragma once

#include "apps/ctl/setup/findings.hpp"
#include "conf/node_config.hpp"

#include <optional>
#include <string>
#include <sys/types.h>
#include <vector>

namespace cafnode::setup {

/// The node of the configuration, where it runs.
struct running_node {
  pid_t process = 0; // 0: in another PID namespace
  uid_t user = 0;
  std::string socket;
  std::vector<link_facts> links{};
  std::vector<proxy_facts> proxies{};
  std::vector<std::string> troubles{};    // why its status is not ok
  std::vector<std::string> order_waits{}; // a sentence for each pool
  std::vector<std::string> takeover_warnings{};
};

/// What the checks of `cafctl doctor` look at.
struct examined_host {
  conf::node_config config; // the host's file, with the exchanges and proxies of the running node
  std::string state_folder;
  std::optional<running_node> node;
  std::chrono::milliseconds timeout{}; // of each step that waits
};

/// The folder that is `named`; else the service's, the one that an `init` proposes, or the node's default. Empty:
/// the user has no home folder.
[[nodiscard]] std::string state_folder_of(const std::string& named, const std::string& config_file,
                                          const conf::node_config& config);

[[nodiscard]] base::wall_time wall_clock_now();

// Each measures, and may block. None changes anything, logs in at an exchange or sends it a secret.

[[nodiscard]] findings check_clock();
[[nodiscard]] findings check_limits(const examined_host& host);
[[nodiscard]] findings check_priority(const examined_host& host);
[[nodiscard]] findings check_disk(const examined_host& host);

[[nodiscard]] findings check_ports(const examined_host& host);
/// Dials a seed, which is HOST:PORT.
[[nodiscard]] findings check_peer(const examined_host& host, const std::string& seed);
[[nodiscard]] findings check_exchange(const examined_host& host, const conf::exchange_config& exchange);
[[nodiscard]] findings check_exchange(const examined_host& host, const conf::exchange_config& exchange,
                                      const conf::proxy_config& through);

[[nodiscard]] findings check_certificates(const examined_host& host);
[[nodiscard]] findings check_secrets(const examined_host& host);
/// Logs in at each member of etcd, where the log is there.
[[nodiscard]] findings check_log(const examined_host& host);

} // namespace cafnode::setup
