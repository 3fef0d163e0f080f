#pragma once

#include "runtime/identity/trust.hpp"

#include <string>
#include <vector>

namespace cafnode::identity {

/// Whether it is for a control API or a gateway: it names hosts and no node, and no link between nodes accepts it.
[[nodiscard]] bool is_server(const certificate& shown);

/// The DNS names and IP addresses among its alternative names.
[[nodiscard]] std::vector<std::string> hosts_of(const certificate& shown);

/// Whether a client that dials `host`, a name or an address, finds it in the certificate.
[[nodiscard]] bool names_host(const certificate& shown, const std::string& host);

/// Whether one of the authorities signed it, whatever the time.
[[nodiscard]] bool is_signed_by(const certificate& shown, const trust& trusted);

} // namespace cafnode::identity
