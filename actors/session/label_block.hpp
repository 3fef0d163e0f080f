#pragma once

#include "actors/risk/reserve.hpp"
#include "runtime/base/unknown_fields.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::session {

/// Committed ahead of requests that do not wait for their own records, so that a successor knows where to look for
/// them.
struct label_block {
  std::int64_t from_ms = 0;             // by the exchange's clock: all that left before has its record
  std::int64_t until_ms = 0;            // none of them is valid for longer
  std::vector<std::string> instruments; // empty: there is no block
  base::unknown_fields unknown{};

  // These need features::direct_pools.
  std::vector<std::string> keys{}; // whose orders and edits it is for; empty: it is for orders without a key
  risk::reserves asked{};          // the most that its home wants reserved, and will use
  std::int64_t at_ms = 0;          // when it was made, by the exchange's clock
  std::uint64_t last_logged = 0;   // of a lost home's: the orders that the log lacks have higher numbers

  [[nodiscard]] bool names(std::string_view key) const noexcept { return std::ranges::count(keys, key) != 0; }

  [[nodiscard]] bool covers(std::string_view key, std::string_view instrument) const noexcept {
    return (key.empty() ? keys.empty() : names(key)) && std::ranges::count(instruments, instrument) != 0;
  }
};

} // namespace cafnode::session
