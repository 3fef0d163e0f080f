#pragma once

#include "runtime/base/time.hpp"

#include <chrono>
#include <string_view>

namespace cafnode::session {

/// Lets the connections of an account on one node renew their sockets one at a time.
class renewal_turn {
public:
  using key = const void*; // names a connection

  /// A connection that is not live again by then keeps no other waiting.
  static constexpr std::chrono::seconds held_max{5};

  /// True: it is this connection's turn, until it gives that back.
  [[nodiscard]] bool take(key who, base::time_point now);
  void give_back(key who);

private:
  key holder_ = nullptr;
  base::time_point until_{};
};

/// How long a connection of a pool waits before it asks for its turn, so that those on different nodes do not renew at
/// once: by the number at the end of its name, and less than `limit` unless that is zero.
[[nodiscard]] std::chrono::milliseconds renewal_delay(std::string_view connection, std::chrono::milliseconds limit);

} // namespace cafnode::session
