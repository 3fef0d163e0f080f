#pragma once

#include "actors/venues/okx/decode_account.hpp"

#include <array>
#include <cstdint>
#include <vector>

namespace cafnode::okx {

/// Finds the updates of orders that OKX sends again, perhaps with a later time. By that time a repeat would pass for
/// news: it would take back an edit, or revive an order that is over. It remembers some 4,000 updates.
class repeat_finder {
public:
  /// True if the update has come before; it is given the time that it had then. None is later than its order's end.
  bool is_repeat(order_row& row);

private:
  struct seen {
    std::uint64_t print = 0;
    std::int64_t updated_ms = 0;
  };

  /// False: the print is not known.
  bool date_back(std::uint64_t print, std::int64_t& updated_ms) const noexcept;
  void remember(std::uint64_t print, std::int64_t updated_ms) noexcept;

  static constexpr unsigned bucket_bits = 10;

  std::vector<std::array<seen, 4>> buckets_; // the latest first; made with the first update
};

} // namespace cafnode::okx
