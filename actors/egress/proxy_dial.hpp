#pragma once

#include "conf/node_config.hpp"
#include "runtime/base/result.hpp"
#include "runtime/net/proxy_options.hpp"

#include <memory>
#include <string>

namespace cafnode::egress {

/// How to dial through a proxy, with its credentials as they are now. Reads them. The error names the proxy and what is
/// missing, never a secret.
[[nodiscard]] base::result<std::shared_ptr<const net::proxy_options>, std::string>
proxy_options_of(const conf::proxy_config& proxy);

/// The same with a trust store that is shared; it is used only for an https proxy.
[[nodiscard]] base::result<std::shared_ptr<const net::proxy_options>, std::string>
proxy_options_of(const conf::proxy_config& proxy, std::shared_ptr<net::tls_source> trust);

/// Whether a node of that region uses it.
[[nodiscard]] bool serves_region(const conf::proxy_config& proxy, std::string_view region);

} // namespace cafnode::egress
