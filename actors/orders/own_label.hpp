#pragma once

#include "actors/orders/ledger.hpp"

#include <string_view>

namespace cafnode::orders {

/// Whether the label belongs to this ledger's connection. A legacy label does only once its order has been adopted.
[[nodiscard]] inline bool has_own_label(const ledger& book, std::string_view label) {
  return book.labels().read(label) || (book.labels().read_legacy(label) && book.number_of(label) != 0);
}

} // namespace cafnode::orders
