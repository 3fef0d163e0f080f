#pragma once

#include "control/api_call.hpp"

namespace cafnode::control {

/// Answers `DELETE /orders?all=true`.
void delete_all_orders(api_call& call);

} // namespace cafnode::control
