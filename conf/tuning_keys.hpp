#pragma once

#include "conf/schema.hpp"

namespace cafnode::conf {

/// `others` with the keys for spinning I/O threads, forecasts and spares, each in its section.
[[nodiscard]] std::vector<key> with_tuning_keys(std::span<const key> others);

/// Whether it is one of those and has its default. It is then left out of printed files.
[[nodiscard]] bool is_unset_tuning_key(const key& which, const scopes& of);

} // namespace cafnode::conf
