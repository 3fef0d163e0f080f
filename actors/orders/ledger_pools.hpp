#pragma once

#include "actors/orders/order_records.hpp"

#include <set>

// A connection gets a new ledger when its login changes, and its positions are the sum of its ledgers. But those that
// it had on another account count under a name of their own.

namespace cafnode::orders {

/// The name under which the ledger's positions count: that of its connection, or like "alpha#1f".
[[nodiscard]] std::string pool_of_ledger(const order_records& records, std::string_view ledger);

/// `ledgers` are those of the account on which `connection` trades now.
void separate_other_accounts(order_records& records, std::string_view connection,
                             const std::set<std::string, std::less<>>& ledgers);

} // namespace cafnode::orders
