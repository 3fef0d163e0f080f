#pragma once

#include "actors/pool/keeper_context.hpp"
#include "runtime/process/messages.hpp"

namespace cafnode::pool {

class offer_follower;
class tenancy;

/// What a keeper lends to the controller of its node. Both run on one thread, so the controller reads without a lock.
/// It changes nothing but through these functions.
struct keeper_view {
  /// How many connections are being renewed. None: the pool's login has been configured otherwise meanwhile.
  using on_key_used = std::function<void(std::optional<std::uint32_t>)>;

  const keeper_context& at;
  const tenancy& sessions;
  const offer_follower& offers;
  /// Puts a command into the node's outbox, and gives its place there.
  std::function<std::uint64_t(command::any)> write;
  /// The pool logs in with this offer's client ID from now on. With `done`, its connections here log in again.
  std::function<void(pool_offer, on_key_used done)> use_key;
  /// The log has refused a write. A copy can be called from any thread.
  std::function<void()> note_full_queue;
};

/// What the parts of a controller share, for as long as one run of the keeper lasts.
struct controller_context {
  const keeper_view& keeper;
  /// Has the controller do this; nothing once it or the keeper has ended. A copy can be called from any thread.
  std::function<void(std::function<void()>)> post;
};

/// From the keeper to the controller, after more than orders has changed, and at each tick.
struct pools_changed {
  std::weak_ptr<const keeper_view> keeper;
  std::vector<batch> entries{}; // the master's, and those about key rotations
  bool may_decide = false;      // a tick has passed, or the log has the master's last decisions
  bool is_second = false;       // as lookout::look says
};

} // namespace cafnode::pool

CAFNODE_LOCAL_MESSAGE(cafnode::pool::pools_changed)
