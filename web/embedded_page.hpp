#pragma once

#include "control/dashboard/dashboard_inputs.hpp"

#include <span>

namespace cafnode::web {

/// The files that build.mjs has made; none if the program was built without the page.
[[nodiscard]] std::span<const control::page_file> embedded_page();

} // namespace cafnode::web
