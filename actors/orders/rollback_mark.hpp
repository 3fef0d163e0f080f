#pragma once

#include "actors/orders/order_records.hpp"

#include <cstdint>

namespace cafnode::orders {

// A node's own journal remembers its last rollback (rollback.hpp) in a note; a pool does in its log.

/// Orders that were placed until this time, by the node's clock, are from before a rollback; 0: there was none.
[[nodiscard]] std::int64_t rolled_back_ms(const order_records& records);

/// Notes that all orders which are not settled are from before a rollback.
void mark_rollback(order_records& records);

/// Likewise for the journal of a backup of that time, which also leaves out the numbers that may have been used since.
void mark_restored(ledger_archive& archive, std::int64_t taken_ms);

} // namespace cafnode::orders
