#pragma once

#include "conf/document.hpp"

#include <string_view>

namespace cafnode::conf {

/// Null: `map` has no such key.
[[nodiscard]] const document_node* member_of(const document_node& map, std::string_view key) noexcept;

/// Lays `section` over `base`. Maps merge by key, exchanges, connections, proxies and groups by name or id; every
/// other value is replaced whole. Values keep their positions, so a fault points to where it was written.
void merge_section(document_node& base, const document_node& section);

} // namespace cafnode::conf
