#pragma once

#include "control/api_fault.hpp"

/// Errors of order requests, with `details` that a program can act on: `reason`, `sent` and `exchange_code`.
namespace cafnode::control {

/// "no", "maybe" or "yes".
[[nodiscard]] std::string_view word_of(session::was_sent sent) noexcept;

/// What was refused, or has had no answer. The details have the order, too, where one is known.
[[nodiscard]] api_fault order_refusal(const session::order_outcome& refused);
/// For a request that was turned away before it reached the order service.
[[nodiscard]] api_fault order_refusal(api_fault fault);

} // namespace cafnode::control
