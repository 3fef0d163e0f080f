#pragma once

#include "control/api_fault.hpp"
#include "history/batch.hpp"
#include "runtime/net/http_server.hpp"

namespace cafnode::control {

/// Asks another node for those rows.
[[nodiscard]] net::http_request history_copy_request(const history::query& wanted);

[[nodiscard]] api_fault history_busy();

} // namespace cafnode::control
