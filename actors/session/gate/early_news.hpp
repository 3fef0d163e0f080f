#pragma once

#include "actors/session/gate/gate_core.hpp"
#include "actors/session/order_messages.hpp"

/// What a gate of a pool tells a strategy before the log has it: only what the exchange has said, and what a new owner
/// would read there again.
namespace cafnode::session::gate {

/// The ledger has just applied this command. Publishes an early event, if it makes one.
void tell_early(const gate_core& core, const orders::command::any& what, const orders::applied& done);

/// Whether the exchange has told of the order's end, and no new owner would place it again.
[[nodiscard]] bool has_ended_for_good(const gate_core& core, const orders::intent& one);

/// Completes the answer to an early order or edit, whose record is written.
void make_early(const gate_core& core, std::uint64_t intent, order_outcome& answer);

/// Completes the answer to an early cancel. `is_logged`: the log has the cancel.
void make_early_cancel(const gate_core& core, const orders::intent& one, bool is_logged, order_outcome& answer);

/// Whether a block lets this order's requests be answered before the log has them.
[[nodiscard]] bool is_covered(const gate_core& core, const orders::intent& one);

} // namespace cafnode::session::gate
