#pragma once

#include "apps/ctl/views.hpp"

#include <string>

namespace cafnode::ctl {

// Pure.

/// A row for each proxy and exchange, then the groups and what is wrong.
[[nodiscard]] std::string egress_text(received<api::egress_status> egress, const look& how);

/// Each proxy in full.
[[nodiscard]] std::string proxy_text(received<api::egress_status> egress, const look& how);

} // namespace cafnode::ctl
