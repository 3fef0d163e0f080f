#pragma once

#include "actors/pool/pool_board.hpp"
#include "actors/pool/pool_inputs.hpp"
#include "actors/pool/state/outbox.hpp"
#include "actors/pool/state/queue_copies.hpp"
#include "actors/pool/state/queue_gauge.hpp"
#include "actors/session/witness_book.hpp"
#include "runtime/process/process_base.hpp"

#include <set>

namespace cafnode::pool {

/// What the parts of one run of a keeper share. Of its thread, but for `post`.
struct keeper_context {
  process::process_base& self;
  const pool_inputs& inputs;
  std::uint64_t run;
  pool_picture& picture; // changed under the board's lock
  /// Has the keeper do this, which may be empty, and then get on with the requests that can; nothing once it has ended.
  /// A copy can be called from any thread.
  std::function<void(std::function<void()>)> post;
  outbox out{inputs.node, run}; // its times are of the lease clock
  queue_gauge queue{};
  queue_copies copies{};
  std::set<std::string> reported_live{};          // connections, since this run enrolled
  bool is_queue_full = false;                     // it has refused a write, and taken none since
  bool needs_review = false;                      // more than orders has changed: the keeper looks at all that it has
  bool knows_master = true;                       // as of the last tick
  base::time_point lease_end{};                   // by the lease clock
  std::vector<pool_offer> offers = inputs.offers; // as they are now
  std::uint64_t last_earlier_entry = 0;           // see level_filter
  std::uint64_t quotas_resume_at = 0; // a place in `out`; until the log has that, this node keeps only its floors
  /// Sends an early fill to the other nodes of its key. A copy can be called from any thread.
  std::function<void(const orders::order_event&)> forward_fill{};

  /// That of the pool's account. Null: this node has had no session of it.
  [[nodiscard]] const session::witness_book* witness_of(std::string_view pool) const {
    const auto* row = row_of(tables().pools, pool);
    const auto* found = row != nullptr ? row_of(picture.witnesses, row->spec.account) : nullptr;
    return found != nullptr ? found->get() : nullptr;
  }

  [[nodiscard]] std::shared_ptr<session::witness_book> open_witness(const std::string& account) {
    auto& witness = picture.witnesses[account];
    return witness = witness ? witness : std::make_shared<session::witness_book>();
  }

  [[nodiscard]] const pool_tables& tables() const noexcept { return picture.tables(); }

  [[nodiscard]] base::time_point now() const { return self.now().steady; }

  [[nodiscard]] std::int64_t stamp_ms() const { return now().time_since_epoch() / std::chrono::milliseconds{1}; }

  [[nodiscard]] base::time_point lease_now() const { return inputs.lease_clock->now().steady; }

  [[nodiscard]] bool has_lease() const { return lease_now() < lease_end; }

  /// Whether the log has entries of an earlier level that no checkpoint of this level covers yet.
  [[nodiscard]] bool awaits_conversion() const noexcept { return tables().applied < last_earlier_entry; }

  /// Shows the end of the lease by the steady clock, which may run at another pace. Under the board's lock.
  void show_lease() {
    if (picture.has_caught_up)
      picture.lease_until = now() + (lease_end - lease_now());
  }
};

} // namespace cafnode::pool
