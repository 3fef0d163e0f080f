#pragma once

#include "runtime/base/time.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::sim {

/// How much an address may ask for in a fixed window.
struct address_limit {
  std::string_view name;       // each name has a count of its own
  std::int64_t weight_max = 0; // 0: no limit
  base::duration window{};
};

/// Weights used by each address, and the addresses that are banned. Pure: time is an argument.
class address_limits {
public:
  /// Beyond this many counts or bans, those that have run out are dropped, and then the one that runs out first.
  static constexpr std::size_t entries_max = 10'000;

  struct usage {
    std::int64_t weight = 0; // in this window, with this request
    base::time_point resets{};
    bool is_over = false;
  };

  usage count(std::string_view address, const address_limit& limit, std::int64_t weight, base::time_point now);

  /// Never shortens a ban.
  void ban(std::string_view address, base::time_point until, base::time_point now);
  [[nodiscard]] std::optional<base::time_point> banned_until(std::string_view address, base::time_point now) const;

private:
  std::map<std::string, usage, std::less<>> counts_; // by address and name
  std::map<std::string, usage, std::less<>> bans_;
};

} // namespace cafnode::sim
