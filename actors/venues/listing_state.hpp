#pragma once

#include "actors/venues/shared_settings.hpp"
#include "actors/venues/shared_timers.hpp"
#include "actors/venues/shared_trades.hpp"
#include "runtime/base/time.hpp"

#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace cafnode::venues {

/// Where an account's open orders are, for an exchange whose list of the whole account is costly. The connections of a
/// node that log in with one key share it, so that one of them pays for that list.
class listing_state {
public:
  static constexpr std::size_t instruments_max = 8; // that are listed one by one
  /// Others wait so long at most for a list of the whole account that is under way.
  static constexpr std::chrono::seconds whole_awaited{2};

  /// A connection begins. What is known of another key, or of too many instruments, is forgotten.
  void begin(std::string_view client_id);

  /// An order of this instrument was placed, heard of or looked for.
  void use(std::string_view instrument);

  /// The instruments in use. None: only a list of the whole account will do.
  [[nodiscard]] std::optional<std::set<std::string>> instruments() const;

  /// When the last list of the whole account that succeeded was asked for.
  [[nodiscard]] std::optional<base::time_point> full_listing_asked() const;

  /// False: another list of the whole account is under way. After true, `end_full_listing` follows.
  [[nodiscard]] bool begin_full_listing(base::time_point now);

  /// After `use` for each of its orders.
  void end_full_listing(base::time_point asked, bool has_succeeded);

  /// Of the instruments' cancel timers, which are as costly and shared alike.
  [[nodiscard]] shared_timers& timers() noexcept { return timers_; }

  [[nodiscard]] shared_settings& settings() noexcept { return settings_; }

  [[nodiscard]] shared_trades& trades() noexcept { return trades_; }

private:
  shared_timers timers_;
  shared_settings settings_;
  shared_trades trades_;
  std::string client_id_;
  std::optional<base::time_point> full_listing_asked_;
  std::optional<base::time_point> whole_begun_;
  std::set<std::string, std::less<>> instruments_; // one more than `instruments_max` at most
};

} // namespace cafnode::venues
