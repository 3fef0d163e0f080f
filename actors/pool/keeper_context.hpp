#pragma once

#include "actors/pool/pool_board.hpp"
#include "actors/pool/pool_inputs.hpp"
#include "actors/pool/state/outbox.hpp"
#include "actors/pool/state/queue_gauge.hpp"
#include "runtime/process/process_base.hpp"

namespace cafnode::pool {

/// What the parts of one run of a keeper share. Of its thread, but for `post`.
struct keeper_context {
  process::process_base& self;
  const pool_inputs& inputs;
  std::uint64_t run;
  pool_picture& picture; // changed under the board's lock
  /// Has the keeper do this, which may be empty, and then all that follows from it; nothing once it has ended. A copy
  /// can be called from any thread.
  std::function<void(std::function<void()>)> post;
  outbox out{inputs.node, run};
  queue_gauge queue{};

  [[nodiscard]] const pool_tables& tables() const noexcept { return picture.tables(); }

  [[nodiscard]] base::time_point now() const { return self.now().steady; }

  [[nodiscard]] std::int64_t stamp_ms() const { return now().time_since_epoch() / std::chrono::milliseconds{1}; }

  [[nodiscard]] bool has_lease() const { return now() < picture.lease_until; }
};

} // namespace cafnode::pool
