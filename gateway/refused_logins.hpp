#pragma once

#include "gateway/rpc/credentials.hpp"
#include "runtime/base/time.hpp"
#include "runtime/observe/event.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace cafnode::gateway {

/// Turns refused logins into events, so few that a client that keeps trying pushes no other event out of the log.
/// Pure; bounded by the keys.
class refused_logins {
public:
  /// Between two events of one key. All unknown names count as one key.
  static constexpr std::chrono::seconds pause{60};

  /// None: the refusal is counted in that key's next event.
  [[nodiscard]] std::optional<observe::event> add(const risk::rule_book& rules, const login_fault& fault,
                                                  base::moment now);

private:
  struct tally {
    base::time_point quiet_until = base::time_point::min();
    std::uint64_t count = 0; // since the last event
  };

  std::map<std::string, tally, std::less<>> by_key_; // the empty name: unknown keys
};

} // namespace cafnode::gateway
