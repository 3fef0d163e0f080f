#pragma once

#include "actors/orders/label.hpp"
#include "actors/risk/reserve.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::session {

/// Committed ahead of requests that do not wait for their own records, so that a successor knows where to look for
/// them.
struct label_block {
  std::int64_t from_ms = 0;             // by the exchange's clock: all that left before has its record
  std::int64_t until_ms = 0;            // none of them is valid for longer
  std::vector<std::string> instruments; // empty: there is no block

  std::vector<std::string> keys{}; // whose orders and edits it is for
  risk::reserves asked{};          // the most that its home wants reserved, and will use
  std::int64_t at_ms = 0;          // when it was made, by the exchange's clock
  std::uint64_t last_logged = 0;   // of a lost home's: the orders that the log lacks have higher numbers

  std::vector<std::string> families{}; // it covers all instruments whose names begin so; `instruments` has one of each
  std::map<std::string, std::uint32_t, std::less<>> spare_codes{}; // in the labels of keys whose usual one is another's
  /// Of a lost home's: the orders that a sweep without a marker has found. A later sweep must not count them again.
  std::vector<std::uint64_t> found{};

  [[nodiscard]] bool names(std::string_view key) const noexcept { return std::ranges::count(keys, key) != 0; }

  /// No node asks for such a block, but a stored one still has to be swept. It was for orders without a key.
  [[nodiscard]] bool lacks_keys() const noexcept { return keys.empty() && !instruments.empty(); }

  [[nodiscard]] bool covers(std::string_view key, std::string_view instrument) const noexcept {
    return names(key) && (is_in_family(instrument) || std::ranges::count(instruments, instrument) != 0);
  }

  [[nodiscard]] bool is_in_family(std::string_view instrument) const noexcept {
    return std::ranges::any_of(families, [instrument](const auto& family) { return instrument.starts_with(family); });
  }

  [[nodiscard]] std::optional<std::uint32_t> spare_code_of(std::string_view key) const {
    const auto found = spare_codes.find(key);
    return found != spare_codes.end() ? std::optional{found->second} : std::nullopt;
  }

  /// In the labels of that key's orders.
  [[nodiscard]] std::uint32_t code_of(std::string_view key) const {
    return spare_code_of(key).value_or(orders::usual_code_of(key));
  }
};

} // namespace cafnode::session
