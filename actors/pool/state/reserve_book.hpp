#pragma once

#include "actors/pool/state/pool_state.hpp"

namespace cafnode::pool {

/// The reserves of one home, as the log changes them. What holds:
///
/// - a reserve grows only into room that orders, fills and other reserves leave. A standing one is for many
///   instruments, so its home looks at their room itself;
/// - it shrinks only by the home's own records and reports, which follow all that the home has sent against it;
/// - after a loss it stays counted until the new owner knows all that the home may have sent.
class reserve_book {
public:
  reserve_book(const pool_state& state, connection_row& home) : state_{state}, home_{home} {}

  /// A record of the home takes so much. Before the log checks that request.
  void draw(const risk::reserves& draws);
  /// Makes the reserves of these limits half of their room, as far as the home has asked for them.
  void refill(const risk::reserves& limits, std::int64_t at_ms);
  /// The home has sent a report, whose block the row has now.
  void follow_report(const std::string& connection);
  /// That instrument has got a limit of its own. What may have been sent on a standing reserve stays counted there.
  void keep_standing_in(const std::string& scope, const std::string& instrument);
  /// Its epoch ends.
  void end(bool is_released);

private:
  const pool_state& state_;
  connection_row& home_;
};

/// What the log's orders, its fills and the reserves of other homes leave of that limit. None: there is no such limit.
[[nodiscard]] std::optional<base::numeric> free_room(const pool_state& state, const connection_row& home,
                                                     const risk::reserve& limit, std::int64_t at_ms);

/// What the home may have of that room.
[[nodiscard]] std::optional<base::numeric> reserve_due(const pool_state& state, const connection_row& home,
                                                       const risk::reserve& limit, std::int64_t at_ms);

} // namespace cafnode::pool
