#pragma once

#include "actors/orders/errand.hpp"
#include "actors/session/order_messages.hpp"
#include "actors/session/reconcile_summary.hpp"
#include "actors/venues/event.hpp"
#include "actors/venues/http.hpp"
#include "actors/venues/lane.hpp"
#include "actors/venues/market_price.hpp"
#include "runtime/base/time.hpp"
#include "runtime/net/ws_link.hpp"
#include "runtime/process/messages.hpp"

#include <caf/actor.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <variant>

/// What the processes of one connection say to each other. All of it stays on one thread.
namespace cafnode::session {

/// A socket or an HTTP request has news for a machine_runner of the client. The client to itself.
struct runner_woken {};

// -- heartbeats
// --------------------------------------------------------------------------------------------------------

/// The heartbeat manager is up. To the client that is there when it begins; a client that begins later looks for it.
struct manager_up {
  caf::actor manager;
};

/// The exchange asked for a sign of life. Client to manager.
struct test_request_seen {};

/// Answer it. Manager to client.
struct answer_heartbeat {};

/// Nothing came for an unusual while: ask for a sign of life. Manager or pool to client.
struct send_probe {
  bool is_for_request = false; // one has no answer, so the connection ends if the probe gets none either
};

/// The probe was not answered: the connection is dead. Manager or pool to client.
struct connection_silent {
  base::duration quiet{};
};

// -- orders
// ------------------------------------------------------------------------------------------------------------

/// The order gate is up. To the client that is there when it begins; a client that begins later looks for it.
struct gate_up {
  caf::actor gate;
};

/// Find out what became of the orders. Client to gate, at each connect and for each new gate.
struct begin_reconcile {
  bool lacks_setup = false; // the client goes on without it, and asks again when it is done
};

/// A question waits for the account's budget: the reconciliation gets on, if slowly. Gate to client.
struct reconcile_waits {};

/// Everything that can be known is. Gate to client.
struct reconciled {
  reconcile_summary summary;
};

/// The private stream does not tell what happens to orders; `again`: nor has it spoken since that was said last. Gate
/// to client.
struct private_stream_muted {
  std::string text;
  bool again = false;
};

/// Orders may flow, or may not. Client to gate.
struct orders_allowed {
  bool allowed = false;
  bool drains = false; // the client waits for `orders_drained`
};

/// No request waits for an answer or a report any more. Gate to client.
struct orders_drained {};

struct cancel_by_id {
  std::string order_id;
  std::string instrument{};
  std::string label{};
  bool in_batch = false; // see venues::order_ref
  bool is_stop = false;  // likewise
};

/// The exchange's mass cancel: every order of the account, also those of others.
struct cancel_everything {
  std::string instrument; // empty: all
};

/// The client did not send a command: nothing reached the exchange.
struct not_sent {
  std::string why;
  bool is_expired = false;
  std::optional<refusal_reason> rule{}; // of the risk rule that has stopped it
};

/// Asked right before an order or an edit is written: a halt may have come while it waited. None: it may be sent.
using permission_check = std::function<std::optional<not_sent>()>;

/// One request for the exchange. Gate to client; answered by order_news with the same token.
struct order_command {
  std::uint64_t token = 0;
  std::variant<venues::order_request, venues::edit_request, cancel_by_id, orders::question, cancel_everything> what;
  std::uint64_t epoch = 0;    // of the master that has decided it; 0: it needs none
  permission_check stopped{}; // empty: nothing stops it
};

/// What the exchange says of orders. Client to gate; token 0: news that nobody asked for.
struct order_news {
  std::uint64_t token = 0;
  std::variant<not_sent, venues::order_accepted, venues::order_acknowledged, venues::request_failed,
               venues::orders_listed, venues::fills_listed, venues::positions_listed, venues::order_updated,
               venues::filled, venues::all_cancelled, venues::edit_failed, venues::market_price>
      what;
};

/// The connection is over: what the exchange has not told by now it will not tell on it. Client to gate, as the last.
struct news_ended {};

/// The context has new settings. Client to manager and gate.
struct limits_changed {};

/// What was written down of orders survives a loss of power, up to what the gate last waited for. The journal to the
/// gate.
struct orders_kept {};

// -- from outside
// ------------------------------------------------------------------------------------------------------

/// Closes the connection once; its supervisor opens it again. Operator to client.
struct close_connection {
  std::string why;
};

/// Compare what is known of the open orders with what the exchange says of them, at once. Operator to gate.
struct look_now {};

/// A reduce-only, immediate-or-cancel order of a node without a master. Its closing label brings it into the log later.
/// Position guard to gate.
struct close_unlogged {
  venues::order_request order;
  on_outcome finish; // it is dropped without a call if no answer comes
};

/// The market has passed this stop's trigger, and nothing was heard of it. Position guard to gate.
struct look_up_stop {
  std::string name;            // its ID, or its label
  bool is_after_close = false; // instead, its position was closed, for which the exchange may have cancelled it
};

/// Cancels were written into the ledger by kept_ledger::cancel. To the gate, which sends them.
struct cancels_written {};

/// The configuration says something new of this connection: it takes it over. To the client; one that is not there yet
/// finds it when it begins.
struct settings_changed {};

/// An answer on some connection has shown that the exchange's clock was set back: see orders::clock_reading. To each
/// client of that exchange, from any thread.
struct clock_set_back {
  std::int64_t exchange_ms = 0;
  base::time_point asked{};
  base::time_point read{};
};

/// No order begins any more, see connection_record::hold_orders: the gate shows `number` on the board, and with it the
/// orders that it has. To the gate, from who changes the configuration.
struct orders_held {
  std::uint64_t number = 0;
};

} // namespace cafnode::session

CAFNODE_LOCAL_MESSAGE(cafnode::session::orders_held)
CAFNODE_LOCAL_MESSAGE(cafnode::session::limits_changed)
CAFNODE_LOCAL_MESSAGE(cafnode::session::orders_kept)
CAFNODE_LOCAL_MESSAGE(cafnode::session::settings_changed)
CAFNODE_LOCAL_MESSAGE(cafnode::session::clock_set_back)
CAFNODE_LOCAL_MESSAGE(cafnode::session::runner_woken)
CAFNODE_LOCAL_MESSAGE(cafnode::session::manager_up)
CAFNODE_LOCAL_MESSAGE(cafnode::session::test_request_seen)
CAFNODE_LOCAL_MESSAGE(cafnode::session::answer_heartbeat)
CAFNODE_LOCAL_MESSAGE(cafnode::session::send_probe)
CAFNODE_LOCAL_MESSAGE(cafnode::session::connection_silent)
CAFNODE_LOCAL_MESSAGE(cafnode::session::gate_up)
CAFNODE_LOCAL_MESSAGE(cafnode::session::begin_reconcile)
CAFNODE_LOCAL_MESSAGE(cafnode::session::reconcile_waits)
CAFNODE_LOCAL_MESSAGE(cafnode::session::reconciled)
CAFNODE_LOCAL_MESSAGE(cafnode::session::private_stream_muted)
CAFNODE_LOCAL_MESSAGE(cafnode::session::orders_allowed)
CAFNODE_LOCAL_MESSAGE(cafnode::session::orders_drained)
CAFNODE_LOCAL_MESSAGE(cafnode::session::order_command)
CAFNODE_LOCAL_MESSAGE(cafnode::session::order_news)
CAFNODE_LOCAL_MESSAGE(cafnode::session::news_ended)
CAFNODE_LOCAL_MESSAGE(cafnode::session::close_connection)
CAFNODE_LOCAL_MESSAGE(cafnode::session::look_now)
CAFNODE_LOCAL_MESSAGE(cafnode::session::close_unlogged)
CAFNODE_LOCAL_MESSAGE(cafnode::session::look_up_stop)
CAFNODE_LOCAL_MESSAGE(cafnode::session::cancels_written)
