#pragma once

#include "conf/schema.hpp"

#include <span>
#include <string_view>
#include <vector>

namespace cafnode::conf {

/// `others`, with the keys that came with venues beyond the first, each in its section.
[[nodiscard]] std::vector<key> with_venue_keys(std::span<const key> others);

/// Whether the key of an exchange is one of those. They count in fingerprints only where they are set, so that a node
/// of a release that does not know them has the same numbers.
[[nodiscard]] bool is_venue_key(std::string_view path) noexcept;

/// The key with the range that it has at this venue.
[[nodiscard]] key key_at(venue which, key general) noexcept;

/// Whether this is a key that version 0.2.0 does not know, with its default.
[[nodiscard]] bool is_unset_new_key(const key& which, const scopes& of);

} // namespace cafnode::conf
