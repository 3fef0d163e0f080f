#pragma once

#include "runtime/base/time.hpp"

#include <chrono>
#include <cstdint>

namespace cafnode::session {

/// Keeps a key that the exchange refuses from being tried too often: some exchanges lock a key, for everybody, after a
/// few wrong logins. Shared by all connections of this node that log in with one key. After a refusal nobody tries for
/// 30 s, then one alone; a login that is accepted ends the wait. It never grows, so a mended key is back within it.
class login_hold {
public:
  static constexpr std::chrono::milliseconds rest{30'000};

  /// Names one that tries: a connection. Never 0.
  using who = std::uint64_t;

  /// How long `one` has to wait before it may try; zero: it may now. After a refusal the one that may is alone until it
  /// says what came of it. `insists`: a person wants it tried at once.
  base::duration ask(who one, base::time_point now, bool insists = false);

  /// The exchange refused `one`. How long to wait before the next try. Each refusal begins the wait anew, also that
  /// of a login which was under way.
  std::chrono::milliseconds refused(who one, base::time_point now);

  /// The exchange accepted the key.
  void accepted();

  /// `one` ended without a word of the exchange on its key.
  void left(who one);

  /// Whether the wait after a refusal still lasts.
  [[nodiscard]] bool is_holding(base::time_point now);

private:
  bool is_refused_ = false; // since the last login that was accepted
  base::time_point until_{};
  who trying_ = 0;
};

} // namespace cafnode::session
