#pragma once

#include "supervisors/restart_counts.hpp"

namespace cafnode::supervision {

/// Another name for `restart_counts`, kept for programs that include this header.
using budget_book = restart_counts;

} // namespace cafnode::supervision
