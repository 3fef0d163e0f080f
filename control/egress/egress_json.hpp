#pragma once

#include "actors/egress/views.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::control {

namespace api {
struct link_proxies;
struct proxy_counts;
} // namespace api

/// How many proxies a line of the map names.
inline constexpr std::size_t proxies_on_map_max = 8;

/// The body of /api/v1/egress, with at most `limit` proxies.
[[nodiscard]] std::string egress_json(const egress::egress_view& view, std::size_t limit);

/// The counts of the proxies in use; with `exchange`, of its proxies. None: there is no such group.
[[nodiscard]] std::optional<api::proxy_counts>
describe_proxy_counts(const egress::egress_view& view, std::optional<std::string_view> exchange = std::nullopt);

/// The counts for one exchange, with the most notable of its proxies.
[[nodiscard]] std::optional<api::link_proxies> describe_link_proxies(const egress::egress_view& view,
                                                                     std::string_view exchange);

} // namespace cafnode::control
