#pragma once

#include "actors/orders/ledger.hpp"

#include <cstdint>
#include <string_view>

namespace cafnode::orders {

// A state is rolled back when it is restored from a backup, or put back from a copy: it lacks what happened since.

/// Order numbers that a rolled-back ledger leaves out, beyond the highest one that it knows of.
inline constexpr std::uint64_t numbers_after_rollback = 1'000'000;

/// Order numbers that a lost owner may have used for orders which it sent ahead of their records.
inline constexpr std::uint64_t numbers_of_lost_block = 10'000;

/// The note of a `command::unwanted` by which a connection tells its pool of a rollback. The command's number is no
/// order's: it is the highest one that may have been given since the copy.
inline constexpr std::string_view rollback_note = "rolled back";

/// The command after which the next order of `book` has a number above `number`.
[[nodiscard]] inline command::started skip_past(const ledger& book, std::uint64_t number) {
  constexpr std::uint64_t numbers_per_second = 16; // of command::started
  return {book.birth_ms() + static_cast<std::int64_t>(number / numbers_per_second + 1) * 1000};
}

} // namespace cafnode::orders
