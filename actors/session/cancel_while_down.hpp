#pragma once

#include "actors/session/board.hpp"
#include "actors/session/order_messages.hpp"

#include <functional>

namespace cafnode::session {

/// Under this name a connection_record shows a mass cancel that the exchange has not answered. No id has a space.
inline constexpr std::string_view mass_cancel_name = "the exchange's mass cancel";

/// The answer to a cancel that was taken and cannot be sent now. `why` begins the sentence: "alpha is down".
[[nodiscard]] order_outcome cancel_taken(const orders::intent& one, const std::string& why);

/// Cancels an order of a connection whose gate does not run: the cancel is written into the ledger, and the next gate
/// sends it before anything else. Gives the answer, and calls `durable`, from any thread and perhaps at once, when the
/// answer may be passed on. Any thread.
order_outcome cancel_while_down(const connection_record& connection, const std::string& name,
                                std::function<void()> durable, const std::string& note = {});

} // namespace cafnode::session
