#pragma once

#include "actors/venues/machine.hpp"
#include "apps/ctl/check/command.hpp"
#include "conf/node_config.hpp"
#include "runtime/net/dial_options.hpp"

namespace cafnode::exchange_check {

/// Where the check goes, and as whom.
struct target {
  conf::exchange_config exchange;
  venues::machine_config login;
  std::shared_ptr<const net::proxy_options> proxy{}; // null: the connection is configured to go directly
};

/// Reads the file, a node's or a cluster's, with the secrets and the proxies that it names. Dials no exchange.
[[nodiscard]] base::result<target, ctl::ctl_fault> find_target(const ctl::exchange_check_request& request,
                                                               std::chrono::milliseconds timeout);

} // namespace cafnode::exchange_check
