#pragma once

#include "actors/session/order_messages.hpp"
#include "actors/session/session_context.hpp"

#include <optional>
#include <string>

namespace cafnode::session {

/// Why the exchange of this connection cannot take what is wanted, by what is known of its instruments. A sentence for
/// whoever asked; nothing: it may take it.
[[nodiscard]] std::optional<std::string> why_not(const session_context& context, const place_order& wanted,
                                                 base::moment now);
[[nodiscard]] std::optional<std::string> why_not(const session_context& context, const edit_order& wanted,
                                                 base::moment now);

} // namespace cafnode::session
