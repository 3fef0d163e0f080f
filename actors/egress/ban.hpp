#pragma once

#include "runtime/base/time.hpp"

#include <cstdint>
#include <set>
#include <string>

namespace cafnode::egress {

/// An exchange has told an address to stay away.
struct ban {
  std::int64_t since_ms = 0; // Unix time; of two versions the later one counts
  base::time_point until{};
  std::uint32_t count = 0;                      // in a row
  std::uint16_t status = 0;                     // of HTTP
  std::set<std::string, std::less<>> waiting{}; // connections that were there, and take no other address meanwhile
  bool is_by_rule = false;                      // the status is one of the venue's address rules
  std::int64_t until_ms = 0;                    // of such a ban: its end in Unix time, for people
  base::time_point held_until{};                // the latest end that another node may have meant; never written

  [[nodiscard]] bool holds_at(base::time_point now) const noexcept { return until > now || held_until > now; }

  /// The exchange does not serve the address at all, rather than for a while.
  [[nodiscard]] bool is_refusal() const noexcept { return !is_by_rule && (status == 403 || status == 451); }
};

} // namespace cafnode::egress
