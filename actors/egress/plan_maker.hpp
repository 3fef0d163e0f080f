#pragma once

#include "actors/egress/egress_plan.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::egress {

/// Makes plans: resolves the references of proxies and keys. Reads files and variables.
class plan_maker {
public:
  /// `section` is the node's, joined with its file; `listed` are the proxies that lists have given.
  [[nodiscard]] egress_plan make(const conf::node_config& node, const conf::egress_config& section,
                                 const std::vector<conf::proxy_config>& listed);

  /// Whether credentials or keys are others by now than in that plan.
  [[nodiscard]] bool is_outdated(const egress_plan& plan);

private:
  [[nodiscard]] proxy resolve(const conf::proxy_config& config, bool is_listed);

  std::map<std::string, std::shared_ptr<net::tls_source>> trust_; // by CA file
};

/// Why a node cannot use this configuration's proxies: a file with errors, a group that is not there, a missing secret.
[[nodiscard]] std::optional<std::string> why_not(const conf::node_config& config);

} // namespace cafnode::egress
