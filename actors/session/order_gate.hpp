#pragma once

#include "actors/session/messages.hpp"
#include "actors/session/order_messages.hpp"
#include "actors/session/session_context.hpp"
#include "runtime/process/process_base.hpp"

#include <memory>
#include <optional>

namespace cafnode::session {

struct witnessed;

/// The one way in for orders of a connection: nothing reaches the exchange past it. It hands each message to the part
/// that owns the state for it; the parts are in actors/session/gate.
///
/// Accepts: place_order, edit_order, cancel_order, cancel_orders (requests, from anybody); begin_reconcile,
///          orders_allowed, order_news, news_ended, limits_changed (from the client); orders_kept (from the journal);
///          orders_held, look_now, cancels_written, cancels_committed, relay_cancel (from operators and pools),
///          close_unlogged, look_up_stop (from the position guard).
/// Sends:   gate_up, order_command, reconcile_waits, reconciled, private_stream_muted, orders_drained (to the client);
///          order_outcome, orders_marked (answers).
/// Stops:   when asked, after the answers that are still awaited; safe to kill: the next one finds everything out anew.
class order_gate final : public process::process_base {
public:
  order_gate(caf::actor_config& config, std::shared_ptr<session_context> context);
  ~order_gate() override;

protected:
  caf::behavior behave() override;
  void on_stop(const caf::error& reason) override;
  void on_end(const caf::error& reason) override;

private:
  struct parts;

  void on_news(const order_news& news);
  void on_allowed(orders_allowed now);
  void on_witnessed(const witnessed& heard);
  void on_begin_reconcile(begin_reconcile begun);
  void on_exits_allowed();
  void on_look_now();
  void on_held(orders_held asked);
  void allow(bool allowed);
  /// Acts on whatever has changed in the ledger, and sends what is due: cancels, then lost orders, then new requests.
  void attend();
  void look();
  void end_if_idle();
  void tell_if_drained();
  /// Behind the writes of this cycle, and once for all its messages.
  void refresh_counters_later();
  void refresh_counters();

  std::shared_ptr<session_context> context_;
  std::unique_ptr<parts> parts_;
  caf::strong_actor_ptr deferring_self_; // until that has run
  bool attends_ = false;
  bool drains_ = false; // the client waits for orders_drained
  process::timer look_timer_;
  std::optional<caf::error> stopping_;
  process::timer drain_timer_;
};

} // namespace cafnode::session
