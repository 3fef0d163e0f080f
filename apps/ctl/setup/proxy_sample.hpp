#pragma once

#include "apps/ctl/setup/findings.hpp"
#include "conf/node_config.hpp"

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::setup {

inline constexpr std::size_t sampled_proxies_max = 4; // of a group; each costs its address one request

/// How the doctor reaches one exchange: as the node's connections do, and in no other way.
struct exchange_routes {
  bool is_direct = false; // a connection uses no proxy
  std::vector<conf::proxy_config> proxies;
  findings notes; // on what is not tried
};

/// The proxies that a node may use, from its configuration, `egress.file` and the files of its groups.
class proxy_sample {
public:
  /// Reads the files. Runs no command. `seen` is what the running node says of its proxies.
  proxy_sample(const conf::node_config& config, const std::vector<proxy_facts>& seen);

  /// What is wrong with the environment and the files, and with the proxies of the running node.
  [[nodiscard]] const findings& faults() const noexcept { return faults_; }

  [[nodiscard]] exchange_routes routes_to(const conf::exchange_config& exchange) const;

private:
  /// Whether the exchange's host has banned or refused the proxy's address.
  [[nodiscard]] bool is_barred(const conf::proxy_config& proxy, const conf::exchange_config& exchange) const;
  void add_group(const conf::exchange_config& exchange, const std::string& group, exchange_routes& routes) const;

  conf::egress_config section_; // as configured
  conf::egress_config whole_;   // with the files; only the proxies of the node's region
  findings faults_;
  std::set<std::pair<std::string, std::string>> barred_; // exchange host, outgoing address
};

} // namespace cafnode::setup
