#pragma once

#include "actors/session/credit_pool.hpp"
#include "actors/session/demand_meter.hpp"
#include "actors/session/endpoint_budget.hpp"
#include "actors/session/exit_priority.hpp"
#include "actors/session/open_order_poll.hpp"
#include "actors/session/renewal_turn.hpp"
#include "actors/session/setup_queue.hpp"
#include "actors/session/spent_note.hpp"
#include "actors/venues/machine.hpp"
#include "runtime/base/time.hpp"
#include "runtime/base/token_bucket.hpp"

#include <cstdint>
#include <functional>
#include <optional>

namespace cafnode::session {

/// What an account may ask of its exchange, less what is left to others: rate_limits_of gives it.
struct rate_limits {
  base::token_bucket_config matching{};   // requests that change orders
  base::token_bucket_config other{};      // credits, for everything else
  std::int64_t reserve_percent = 20;      // of `matching`, kept for cancels
  base::token_bucket_config subscribe{};  // credits, for subscriptions
  std::vector<venues::rate_rule> rules{}; // beside `matching`; a node has them from its configuration, not from the log
};

/// What is left of a share of an account, in thousandths, when it has run out: enough to cancel with.
[[nodiscard]] constexpr std::uint32_t floor_of(std::uint32_t share) noexcept {
  return (share + 4) / 5;
}

/// The credits of `matching` that orders leave to cancels: one at least, unless it is the only one.
[[nodiscard]] std::int64_t reserve_of(const rate_limits& limits) noexcept;

/// What a node of a cluster may use for cancels, in thousandths of an account's limits.
struct cancel_share {
  std::uint32_t leased = 0; // of the limits that count only cancels, while its share lasts
  std::uint32_t alone = 0;  // of all that a cancel needs, after that
  bool rounds_up = false;   // see endpoint_budget::share

  friend bool operator==(const cancel_share&, const cancel_share&) = default;
};

/// What a node of a cluster may use for orders and edits while its share lasts, in thousandths of an account's limits.
/// Where cancels have no limit of their own, they spend from this too.
struct order_share {
  std::uint32_t leased = 0;
  bool rounds_up = false;    // see endpoint_budget::share
  bool sizes_bucket = false; // else it sets only the refill, and the node saves credits up to its usual share
};

/// The pools of a share of `whole`: none so small that a request does not fit. The refills are left as they are.
[[nodiscard]] rate_limits pools_of(rate_limits whole, std::uint32_t share) noexcept;

/// The rate budget of one account, shared by all connections of this node that use it, and outliving their restarts: an
/// exchange that finds it overdrawn ends the session, and cancels its orders. What is taken is unanswered until one of
/// answered, unsent and lost says otherwise; see credit_pool. Starts empty, or goes on from what an earlier process has
/// left. Of the trading thread.
class rate_budget {
public:
  rate_budget(rate_limits limits, base::time_point now);

  /// Before anything is taken: `left` is what an earlier process has left, none if nobody knows. From now on `keep`
  /// gets what this one leaves, rarely and ahead of it; it may not come back here.
  void go_on(const std::optional<refills>& left, std::function<void(const refills&)> keep, base::time_point now);

  /// Other limits from now on, as credit_pool::resize. Who waits for a turn that the pools cannot pay any more asks for
  /// one that they can: affordable().
  void use(rate_limits limits, base::time_point now);

  /// For an account that other nodes use too: so many thousandths of its limits until then, and `floor` after that,
  /// by the clock alone. A share that grows brings no credits along: who had it before may have spent them.
  /// Without `cancels` or `orders`, those have the same.
  void hold_share(std::uint32_t share, base::time_point until, std::uint32_t floor, base::time_point now,
                  std::optional<cancel_share> cancels = {}, std::optional<order_share> orders = {});

  /// The share for orders that this node could use: see demand_meter. While it saves credits, at least its usual share.
  [[nodiscard]] std::uint32_t demand(base::time_point now);

  /// One request that makes or changes an order: leaves the reserve alone.
  bool take_order(base::time_point now);

  /// One request that cancels: may use the reserve, and one credit that lost requests cannot hold. Where rules count
  /// cancels, only their slots hold one back.
  bool take_cancel(base::time_point now);

  struct slot_answer {
    bool is_taken = false;
    base::duration wait{};         // above zero: there is none now
    bool is_of_instrument = false; // requests for other instruments need not wait
  };

  /// Takes a slot of the rules that count this request, if there are any: see endpoint_budget.
  [[nodiscard]] slot_answer take_slot(const charge& what, base::time_point now);
  void free_slot(const charge& what, bool was_sent, base::time_point now);
  void free_lost_slot(const charge& what, base::time_point now, base::time_point arrives_by);
  void correct(const venues::rate_reported& told, base::time_point now);

  /// A connection has logged in, so the exchange answers.
  void end_stall(base::time_point now) { cancel_endpoints_.end_stall(latest(now)); }

  void use_rules(std::vector<venues::rate_rule> rules);

  [[nodiscard]] open_order_poll& polls() noexcept { return polls_; }

  [[nodiscard]] renewal_turn& renewals() noexcept { return renewals_; }

  [[nodiscard]] exit_priority& exits() noexcept { return exits_; }

  /// A query that costs `credits`.
  bool take_query(std::int64_t credits, base::time_point now);

  /// Whether what may as well be left out can be asked for: half of the pool is there beyond its `credits`.
  [[nodiscard]] bool can_spare(std::int64_t credits, base::time_point now) const;

  /// What must not wait, whatever is there: heartbeats, the renewal of a login.
  void force(const venues::credits& cost, base::time_point now);

  void answered(const venues::credits& cost, base::time_point now);
  void unsent(const venues::credits& cost, base::time_point now);
  void lost(const venues::credits& cost, base::time_point now);

  /// How long until an order would pass if nobody else asked.
  [[nodiscard]] base::duration order_wait(base::time_point now) const;
  [[nodiscard]] base::duration cancel_wait(base::time_point now) const;

  /// Whether lost requests hold so many credits that no order passes, however long the pool refills.
  [[nodiscard]] bool is_held(base::time_point now) const;

  /// How long until a query of that cost would pass if nobody else asked.
  [[nodiscard]] base::duration query_wait(std::int64_t credits, base::time_point now) const;

  // -- turns: for whatever is asked for as a whole, such as the set-up of a connection ------------------------------

  using ticket = setup_queue::ticket;

  struct turn {
    bool granted = false;  // the credits are taken, the ticket is spent
    base::duration wait{}; // if not: ask again after this
  };

  /// As much of `cost` as the pools can ever hold: who asks for more waits for all there is; the rest is forced when it
  /// is sent.
  [[nodiscard]] venues::credits affordable(const venues::credits& cost) const;

  /// A place in the queue for `cost`, which is affordable and holds no matching request.
  ticket enter(standing as, const venues::credits& cost, base::time_point now);

  /// Gives turns to all whose turn it is, and tells whether this ticket had one.
  turn poll(ticket which, base::time_point now);

  /// The ticket is given back; so are the credits of one that has had its turn.
  void leave(ticket which, const venues::credits& cost, base::time_point now);

  [[nodiscard]] std::size_t waiting() const;

  /// So many more orders rest on the account's connections than before.
  void carries(std::int64_t more);

  /// Once the exchange lets connections in again: how long it takes at most to ask about each order that rests on the
  /// account, at `query_credits` each, and to place it again. For pools that are empty then, as after a crash.
  [[nodiscard]] base::duration restore_time(std::int64_t query_credits) const;

  /// The exchange says that the budget is gone.
  void drain(base::time_point now);

  /// How many orders or edits would pass at once. Of limits per instrument, the one with the least room counts.
  [[nodiscard]] std::int64_t requests_left(venues::endpoint what, base::time_point now) const;

  /// The same, if this node had all of the account and had used as much of it.
  [[nodiscard]] std::int64_t requests_left_of_all(venues::endpoint what, base::time_point now) const;

  /// How much of this node's budget for orders and edits is spent, by the fullest limit. At 1,000 they wait.
  [[nodiscard]] std::int64_t used_permille(base::time_point now) const;

  [[nodiscard]] std::int64_t matching_left(base::time_point now) const;
  [[nodiscard]] std::int64_t credits_left(base::time_point now) const;

private:
  /// What orders leave to cancels.
  [[nodiscard]] std::int64_t reserve() const noexcept { return reserve_of(limits_); }

  [[nodiscard]] endpoint_budget& slots_of(std::uint8_t endpoint) const noexcept;

  /// The latest time that any caller has shown.
  [[nodiscard]] base::time_point latest(base::time_point now) const;
  void give_turns(base::time_point now);
  [[nodiscard]] base::duration turn_wait(ticket which, base::time_point now);
  void note_spent(base::time_point now);

  void resize(base::time_point now) const;

  rate_limits whole_;
  mutable rate_limits limits_; // of the share
  mutable std::uint32_t share_ = 1000;
  std::uint32_t leased_ = 1000;
  std::uint32_t floor_ = 1000;
  cancel_share cancels_{1000, 1000};
  order_share order_share_{1000};
  demand_meter demand_;
  mutable bool is_alone_ = false; // `shared_until_` is over
  base::time_point shared_until_ = base::time_point::max();
  mutable base::time_point latest_;
  mutable credit_pool matching_;
  mutable credit_pool other_;
  mutable credit_pool subscribe_;
  mutable endpoint_budget endpoints_;
  mutable endpoint_budget cancel_endpoints_; // the rules that count nothing but cancels of named orders
  open_order_poll polls_;
  renewal_turn renewals_;
  exit_priority exits_;
  setup_queue queue_;
  spent_note spent_;
  std::function<void(const refills&)> keep_; // empty: nobody wants to know
  std::int64_t orders_ = 0;
};

} // namespace cafnode::session
