#pragma once

#include "conf/schema.hpp"

#include <span>
#include <string_view>
#include <vector>

namespace cafnode::conf {

inline constexpr std::string_view proxies_path = "egress.proxies";
inline constexpr std::string_view proxy_groups_path = "egress.groups";
inline constexpr std::size_t proxy_groups_max = 64;

/// `others` and the keys for proxies, ordered by scope, with the keys of each section together.
[[nodiscard]] std::vector<key> with_egress_keys(std::span<const key> others);

/// Whether this key of a group is a proxy's key, and gives the default for the group's list.
[[nodiscard]] bool is_proxy_default(const key& of) noexcept;

[[nodiscard]] inline scopes scopes_of(proxy_config& proxy) noexcept {
  return {.proxy = &proxy};
}

[[nodiscard]] inline scopes scopes_of(proxy_group_config& group) noexcept {
  return {.proxy = &group.defaults, .proxy_group = &group};
}

/// Behind the last key of its section, or else of its scope.
void insert_key(std::vector<key>& all, const key& added);

} // namespace cafnode::conf
