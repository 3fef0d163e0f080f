#pragma once

#include "actors/egress/views.hpp"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::egress {
class board;
} // namespace cafnode::egress

namespace cafnode::control {

/// The board's view; an empty one without a board.
[[nodiscard]] egress::egress_view view_of(const egress::board* board);

/// Whether the node has any proxy, group or file of proxies.
[[nodiscard]] bool has_egress(const egress::egress_view& view);

/// At most `limit` routes, in their own order; with `exchange`, only its routes. Active ones are kept first, then those
/// in trouble. The pointers are into `view`.
[[nodiscard]] std::vector<const egress::route_view*>
notable_routes(const egress::egress_view& view, std::size_t limit,
               std::optional<std::string_view> exchange = std::nullopt);

/// What needs a person, in a bounded number of sentences: groups that cannot serve, bans, refusals and lists.
[[nodiscard]] std::vector<std::string> egress_troubles(const egress::egress_view& view);

/// The ids of proxies by the names of their connections.
[[nodiscard]] std::map<std::string, std::string> proxies_by_connection(const egress::egress_view& view);

} // namespace cafnode::control
