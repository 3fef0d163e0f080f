#pragma once

#include "actors/egress/views.hpp"
#include "control/json_writer.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::control {

/// How many proxies a line of the map names.
inline constexpr std::size_t proxies_on_map_max = 8;

/// The body of /api/v1/egress, with at most `limit` proxies.
[[nodiscard]] std::string egress_json(const egress::egress_view& view, std::size_t limit);

/// The member `egress` with the counts of the proxies in use; with `exchange`, of its proxies, and the most notable of
/// them. Writes nothing where there is no such group.
void write_egress_counts(json_writer& out, const egress::egress_view& view,
                         std::optional<std::string_view> exchange = std::nullopt);

} // namespace cafnode::control
