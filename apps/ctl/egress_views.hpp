#pragma once

#include "apps/ctl/views.hpp"

#include <string>

namespace cafnode::ctl {

// Each takes the body of /api/v1/egress. Pure.

/// A row for each proxy and exchange, then the groups and what is wrong.
[[nodiscard]] std::string egress_text(const value& egress, const look& how);

/// Each proxy in full.
[[nodiscard]] std::string proxy_text(const value& egress, const look& how);

} // namespace cafnode::ctl
