#pragma once

#include "actors/venues/instrument.hpp"
#include "actors/venues/order.hpp"
#include "runtime/base/time.hpp"

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::orders {

/// What the rules of an instrument speak of. A view: it stands as long as what it was made from.
struct checked_order {
  std::string_view instrument;
  base::numeric amount;
  std::optional<base::numeric> price = {}; // none: whatever the market gives
  bool stands = false;                     // it changes an order that is there, and so is its instrument
  bool reduces = false;                    // reduce-only: whether it may be worth very little, the exchange decides
  bool is_stop = false;
};

[[nodiscard]] checked_order checked(const venues::order_request& order);
[[nodiscard]] checked_order checked(const venues::edit_request& change, std::string_view instrument);

/// What is wrong with an order on whatever exchange. For when nothing is known of its instruments yet.
[[nodiscard]] std::optional<std::string> impossible(const checked_order& order);

/// The instruments of an exchange as it listed them at one time. Never changes; any thread.
///
/// Refuses only what cannot be right: a list grows old, and what it does not know may have been listed since, or taken
/// up its trading again. Its refusals are sentences for whoever ordered, with the nearest value that would be right.
class instrument_table {
public:
  /// An instrument whose name looks like those of a series (an expiry, a strike) may have been listed since the list
  /// was read; before that is older than this, it is taken at its word.
  static constexpr std::chrono::seconds trusted_for{60};

  /// A clock that is this much ahead of the exchange's ends no instrument before its time.
  static constexpr std::chrono::seconds clock_margin{60};

  static constexpr std::size_t name_bytes_max = 64;
  static constexpr std::size_t names_near_max = 3;

  /// `complete`: nothing that the exchange lists is missing in `all`; else no name is refused as unknown.
  instrument_table(std::vector<venues::instrument_rules> all, bool complete, base::time_point read_at);

  /// Nothing: it may be right.
  [[nodiscard]] std::optional<std::string> why_not(const checked_order& order, base::moment now) const;

  /// Null: not listed. Stands as long as the table.
  [[nodiscard]] const venues::instrument_rules* find(std::string_view instrument) const noexcept;

  /// Whether a name that is not listed may have been listed since, as one of a series.
  [[nodiscard]] bool may_be_new(std::string_view instrument, base::time_point now) const;

  /// Names that resemble this one, the nearest first, at most `names_near_max`.
  [[nodiscard]] std::vector<std::string_view> near(std::string_view instrument) const;

  /// All of them, by name.
  [[nodiscard]] const std::vector<venues::instrument_rules>& all() const noexcept { return all_; }

  [[nodiscard]] bool complete() const noexcept { return complete_; }

  [[nodiscard]] base::time_point read_at() const noexcept { return read_at_; }

private:
  [[nodiscard]] std::optional<std::string> unknown(std::string_view instrument, base::time_point now) const;
  [[nodiscard]] bool has_family_of(std::string_view instrument) const;

  std::vector<venues::instrument_rules> all_; // sorted by name, each once
  bool complete_;
  base::time_point read_at_;
};

} // namespace cafnode::orders
