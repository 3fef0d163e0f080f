#pragma once

#include "control/api_fault.hpp"
#include "runtime/faults/fault_desk.hpp"

#include <string>

/// Faults as the API writes them, and reads them.
namespace cafnode::control {

/// GET /api/v1/chaos.
[[nodiscard]] std::string chaos_json(const faults::desk_view& view, base::moment now);

/// The answer to a fault that was begun.
[[nodiscard]] std::string begun_json(const faults::fault_begun& begun);

/// The answer of a node that runs without --allow-chaos.
[[nodiscard]] api_fault chaos_not_allowed();

[[nodiscard]] api_fault to_fault(const faults::refusal& refused);

/// {run, type, target, params, for_ms, lease_ms}; the first two have to be there.
[[nodiscard]] base::result<faults::fault_wish, api_fault> read_fault(std::string_view body);

} // namespace cafnode::control
