#pragma once

#include <string>

namespace cafnode::ctl {

/// JSON Schema (draft-07) of a cluster's configuration: a node's without a host's own keys, and with sections.
[[nodiscard]] std::string cluster_schema();

} // namespace cafnode::ctl
