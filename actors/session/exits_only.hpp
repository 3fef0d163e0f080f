#pragma once

#include "actors/orders/rollback_check.hpp"
#include "runtime/process/messages.hpp"

#include <chrono>
#include <string_view>

/// A connection that is logged in sends what lowers risk, however far its set-up and its reconciliation have come: its
/// cancels, and its reduce-only orders with their edits. All other orders wait until it is live.
namespace cafnode::session {

/// A sound connection is live sooner, and its exits then rest on all that it has found out.
inline constexpr std::chrono::seconds exits_wait_max{1};

/// The cause of such a connection's phase begins so, and goes on with what is missing.
inline constexpr std::string_view exits_only_cause = "it sends only cancels and exits: ";

/// `cause` is that of a connection's phase, or the trouble that its pool reports for it.
[[nodiscard]] inline bool sends_only_exits(std::string_view cause) noexcept {
  return cause.starts_with(exits_only_cause) || cause == orders::marker_wait_cause;
}

/// Client to gate, after `begin_reconcile`.
struct exits_allowed {};

/// Client to gate, and back. A `reconciled` that comes before it is of a round that began without the stream.
struct stream_began {};

} // namespace cafnode::session

CAFNODE_LOCAL_MESSAGE(cafnode::session::exits_allowed)
CAFNODE_LOCAL_MESSAGE(cafnode::session::stream_began)
