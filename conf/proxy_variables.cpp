#include "conf/proxy_variables.hpp"

#include <cstdlib>

namespace cafnode::conf {

std::string unused_proxy_variables(const node_config& config) {
  if (!config.egress.proxies.empty() || !config.egress.file.empty() || !config.egress.groups.empty())
    return {};
  std::string names;
  for (const char* name : {"HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy", "ALL_PROXY", "all_proxy"})
    if (const char* value = std::getenv(name); value != nullptr && *value != '\0')
      names.append(names.empty() ? "" : ", ").append(name);
  return names.empty() ? names : "the node dials directly, and ignores the proxy in " + names;
}

} // namespace cafnode::conf
