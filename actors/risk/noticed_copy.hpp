#pragma once

#include "actors/orders/rollback_mark.hpp"
#include "actors/risk/rule_book.hpp"

namespace cafnode::risk {

/// The halt that the rules still lack for a copy of this journal; none: they lack none.
[[nodiscard]] inline std::optional<command::halt> halt_for_copy(const orders::order_records& records,
                                                                std::int64_t now_ms) {
  if (records.note(orders::noticed_copy_note).empty())
    return std::nullopt;
  return halt_for_past("the state was put back from a copy",
                       static_cast<std::uint64_t>(orders::rolled_back_ms(records)), now_ms);
}

} // namespace cafnode::risk
