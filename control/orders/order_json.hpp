#pragma once

#include "actors/orders/edit_history.hpp"
#include "actors/session/order_messages.hpp"
#include "control/json_writer.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace cafnode::control {

/// What the exchange last said of an order, in a word; that it is in doubt stands apart.
[[nodiscard]] std::string_view word_of(venues::order_state state) noexcept;

/// What became of an order as a whole: that its remainder was refused after a loss does not undo what was there before.
[[nodiscard]] venues::order_state state_of(const orders::intent& one) noexcept;

/// What has to come before nothing is open about an order any more, in a word; none: nothing, or it just rests.
[[nodiscard]] std::optional<std::string_view> waits_for(const orders::intent& one) noexcept;

/// The answer to a request for an order of this connection: `outcome` is "done", "refused" or "in_doubt".
[[nodiscard]] std::string order_outcome_json(std::string_view connection, const session::order_outcome& outcome,
                                             std::string_view warning = {});

/// The members of an order as its user sees it, however often it had to be placed; `whole`: with each order at the
/// exchange and each fill, too. Within an open object.
void write_intent(json_writer& out, std::string_view connection, const orders::intent& one, bool whole);

/// The members of one order at the exchange.
void write_report(json_writer& out, const venues::order_report& order);

/// The members `edit_count` and `edits`.
void write_edits(json_writer& out, const orders::recent_edits& edits);

/// The members that a fill has wherever it is told.
void write_fill(json_writer& out, const orders::fill& one);

} // namespace cafnode::control
