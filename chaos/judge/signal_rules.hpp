#pragma once

#include "chaos/judge/rules.hpp"

#include <span>

namespace cafnode::chaos {

/// The rules for what wakes a person or reassures one: `order_alarm`, and a pool's `healthy`.
[[nodiscard]] std::span<const rule> signal_rules() noexcept;

} // namespace cafnode::chaos
