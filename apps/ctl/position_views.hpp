#pragma once

#include "apps/ctl/views.hpp"

#include <string>

namespace cafnode::ctl {

[[nodiscard]] std::string positions_text(received<api::position_list> positions, const look& how);

} // namespace cafnode::ctl
