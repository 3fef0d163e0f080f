#pragma once

#include "actors/session/gate/edit_table.hpp"
#include "actors/session/instrument_check.hpp"

namespace cafnode::session::gate {

/// The refusal of a request that its instrument cannot take, with the reason; none: it may.
[[nodiscard]] std::optional<order_outcome> check_request(const session_context& context, const place_order& wanted,
                                                         base::moment now);
/// Of an order that is not settled.
[[nodiscard]] std::optional<order_outcome> check_request(const session_context& context, const edit_order& wanted,
                                                         base::moment now);

/// The refusal of a stop, or of one of a pair, whose terms cannot be right; none: they may.
[[nodiscard]] std::optional<order_outcome> check_conditions(const session_context& context, const place_order& wanted);

/// The refusal of an edit that fills or a firing have overtaken; none: something is left to change.
[[nodiscard]] std::optional<order_outcome> why_outdated(const orders::intent& one, const waiting_edit& edit);

} // namespace cafnode::session::gate
