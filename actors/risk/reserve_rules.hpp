#pragma once

#include "actors/risk/order_check.hpp"

/// What requests take from the reserves of a direct pool's home, and how large those may be. Pure.
namespace cafnode::risk {

/// None: there is no such limit.
[[nodiscard]] std::optional<base::numeric> limit_of(const rule_book& rules, const reserve& limit);

/// Whether the scope's limits name that instrument's position, so that the limit for any instrument is not its.
[[nodiscard]] bool has_own_position_limit(const rule_book& rules, std::string_view scope, std::string_view instrument);

/// The standing reserve that counts for this limit too, without an amount. None: none does.
[[nodiscard]] std::optional<reserve> standing_for(const rule_book& rules, const reserve& limit);

/// What the request takes from each reserve that there may be for it. It does not depend on the limits, so a gate and
/// the log count alike while those change.
[[nodiscard]] reserves draws_of(const checked_request& request, base::numeric growth);

/// Those of its draws without which it would pass a limit unchecked.
[[nodiscard]] reserves needs_of(const rule_book& rules, const checked_request& request, reserves draws);

/// What the orders and fills in the log leave of that limit at this time of the exchange's clock, whatever is reserved.
/// None: there is no such limit.
[[nodiscard]] std::optional<base::numeric> room_in(const rule_book& rules, std::string_view pool, const reserve& limit,
                                                   const exposure_source& exposure, const rate_meters& rates,
                                                   std::int64_t at_ms);

/// What a home gets of that room: half. A standing reserve does not shrink with the room, so it is only a quarter. The
/// rest serves other connections, and the home's successor.
[[nodiscard]] base::numeric share_of(base::numeric room, reserve_kind kind);

} // namespace cafnode::risk
