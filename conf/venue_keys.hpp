#pragma once

#include "conf/schema.hpp"

#include <span>
#include <string_view>
#include <vector>

namespace cafnode::conf {

/// `others`, with the keys that came with venues beyond the first, each in its section.
[[nodiscard]] std::vector<key> with_venue_keys(std::span<const key> others);

/// The key with the range that it has at this venue.
[[nodiscard]] key key_at(venue which, key general) noexcept;

} // namespace cafnode::conf
