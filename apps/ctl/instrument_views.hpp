#pragma once

#include "apps/ctl/views.hpp"

#include <string>

namespace cafnode::ctl {

[[nodiscard]] std::string instruments_text(received<api::instrument_page> instruments, const look& how);

[[nodiscard]] std::string instrument_text(received<api::instrument_detail> instrument, const look& how);

} // namespace cafnode::ctl
