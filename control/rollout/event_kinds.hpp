#pragma once

#include <array>
#include <string_view>

namespace cafnode::control::rollout {

inline constexpr std::string_view begun_kind = "cluster_config_begun";
inline constexpr std::string_view applied_kind = "cluster_config_applied";
inline constexpr std::string_view undone_kind = "cluster_config_undone";
inline constexpr std::array event_kinds{begun_kind, applied_kind, undone_kind};

} // namespace cafnode::control::rollout
