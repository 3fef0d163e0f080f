#pragma once

#include "actors/orders/rollback_check.hpp"
#include "actors/session/messages.hpp"
#include "actors/session/session_context.hpp"
#include "runtime/process/process_base.hpp"

#include <functional>
#include <set>

/// The parts of the order gate. All run on the thread of its connection.
namespace cafnode::session::gate {

/// What all parts of one gate share.
class gate_core {
public:
  gate_core(process::process_base& process, session_context& of, std::function<void()> on_change);

  [[nodiscard]] base::moment now() const { return self.now(); }

  [[nodiscard]] const orders::ledger& book() const noexcept { return context.orders->book(); }

  /// The order with this number, unless it is settled; else null. Valid until the ledger changes.
  [[nodiscard]] const orders::intent* find_live(std::uint64_t intent) const;

  orders::applied apply(const orders::command::any& what) const;

  [[nodiscard]] std::uint64_t next_token() const { return ++context.last_token; }

  /// What a request for this order is counted as. Valid until the ledger changes.
  [[nodiscard]] charge charge_of(venues::endpoint what, std::uint64_t intent) const;

  /// Hands a request to the client.
  void send(order_command&& command) const;

  /// Sends a question whose credits are paid, and gives its token.
  std::uint64_t ask(orders::question question) const;

  /// Whether this node holds the lease that an order or an edit needs; checked before each. A cancel needs none.
  [[nodiscard]] bool may_decide();

  /// Of the lease at the last `may_decide`; 0: none is needed.
  [[nodiscard]] std::uint64_t epoch() const noexcept { return lease_.epoch; }

  /// When the exchange has to refuse a request made at `asked`, by the exchange's clock.
  [[nodiscard]] std::int64_t valid_until_ms(const base::moment& asked) const;

  /// How long after its deadline a request can still take effect: an exchange may take no deadline for stops.
  [[nodiscard]] std::int64_t overdue_ms(bool is_stop) const noexcept {
    return is_stop && !context.config.traits.fences_stops ? context.config.care.proof.unfenced_ms : 0;
  }

  /// Raises an alarm that holds only if no other node has taken the connection over. In a pool it waits until the log
  /// has taken the latest record under this epoch: an owner that was replaced sees its successor's doings, and is
  /// silent.
  void raise_as_owner(fact::order_alarm alarm, std::string cause) const;

  /// Whether the exchange may keep this order if the node crashes.
  [[nodiscard]] bool may_outlive_crash(const orders::attempt& order) const;

  /// Whether no counter has confirmed the state at this start, and the connection has not been live since.
  [[nodiscard]] bool is_state_unconfirmed() const;

  /// Whether the connection takes reduce-only orders: see exits_only.hpp.
  [[nodiscard]] bool takes_exits() const noexcept { return is_live || (can_cancel && are_exits_allowed); }

  /// Whether it also knows what became of its orders, so that it can look after them.
  [[nodiscard]] bool tends_exits() const noexcept { return is_live || (takes_exits() && is_reconciled); }

  /// A list that fails beside the set-up means an outage. Lists are dear, and the recovery needs the address's budget.
  void note_failed_query() {
    if (lacks_setup)
      queries_rest_until = now().steady + outage_rest;
  }

  static constexpr std::chrono::seconds outage_rest{10};

  process::process_base& self;
  session_context& context;
  gate_policy policy;
  orders::caretaker care;
  std::optional<orders::rollback_check> rollback; // none: no check runs
  std::set<std::string> being_replaced;           // the labels whose cancels by `cancel_queue::replace` are under way
  std::map<std::string, std::uint64_t> replaced;  // by label, the record of such a cancel; until it is placed again
  bool is_live = false;                           // the connection takes orders
  bool can_cancel = false;                        // it is logged in, reconciled or not
  bool are_exits_allowed = false;                 // before it is live
  bool is_reconciled = true;                      // the client knows that all was found out, or has not asked yet
  bool lacks_setup = false;                       // see begin_reconcile
  base::time_point queries_rest_until{};
  /// Has the gate act on all that has changed. For timers; a call from within such a round does nothing.
  const std::function<void()> attend;

private:
  base::lease lease_;               // by the steady clock
  std::set<std::string> inherited_; // the labels that were live when this gate started
};

} // namespace cafnode::session::gate
