#pragma once

#include <cstdint>

namespace cafnode::base {

/// Names what this build stores, and the rules by which it applies the cluster's log. Nodes link only with nodes of
/// their own level, and migrate/ converts the data of lower levels. The design notes say when to raise it.
inline constexpr std::uint32_t level = 11;

} // namespace cafnode::base
