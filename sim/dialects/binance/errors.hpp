#pragma once

#include "sim/dialects/common/api_status.hpp"
#include "sim/engine/refusal.hpp"

#include <string_view>

namespace cafnode::sim::binance {

/// One of Binance's codes with its usual message.
[[nodiscard]] api_status error_of(int code);
[[nodiscard]] api_status error_of(const refusal& why);

/// -1102, as the `request_params::wording` of this venue.
[[nodiscard]] api_status bad_parameter(std::string_view name, std::string_view why = {});

/// The HTTP status, and the `status` of the order socket, that goes with a code.
[[nodiscard]] int http_status_of(int code);

} // namespace cafnode::sim::binance
