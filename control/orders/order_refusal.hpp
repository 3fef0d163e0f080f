#pragma once

#include "control/api_fault.hpp"

/// Errors of order requests, with `details` that a program can act on: `reason`, `sent` and `exchange_code`.
namespace cafnode::control {

/// "no", "maybe" or "yes".
[[nodiscard]] std::string_view word_of(session::was_sent sent) noexcept;

/// What the gate or the exchange has refused. The details have the order, too, where one is known.
[[nodiscard]] api_fault order_refusal(const session::order_outcome& refused);
[[nodiscard]] api_fault order_refusal(const action_failure& failed);
/// For a request that was turned away before it reached the order service.
[[nodiscard]] api_fault order_refusal(api_fault fault);

} // namespace cafnode::control
