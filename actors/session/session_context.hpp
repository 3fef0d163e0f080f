#pragma once

#include "actors/orders/caretaker.hpp"
#include "actors/orders/kept_ledger.hpp"
#include "actors/session/board.hpp"
#include "actors/session/dial_pace.hpp"
#include "actors/session/gate_policy.hpp"
#include "actors/session/heartbeat_watch.hpp"
#include "actors/session/login_hold.hpp"
#include "actors/session/notice.hpp"
#include "actors/session/socket_makers.hpp"
#include "actors/session/tenure.hpp"
#include "actors/venues/registry.hpp"
#include "runtime/base/result.hpp"

#include <caf/actor.hpp>

#include <functional>
#include <memory>
#include <set>
#include <string>

namespace cafnode::orders {

class account_positions;
class instrument_book;

} // namespace cafnode::orders

namespace cafnode::egress {
class way;
} // namespace cafnode::egress

namespace cafnode::risk {
class risk_board;
} // namespace cafnode::risk

namespace cafnode::session {

class connection_sockets;
class lane_table;
class own_accounts;

namespace recording {
class recorder_source;
}

struct session_context;

/// What one connection is made from: values of its configuration.
struct session_config {
  std::string name;       // "alpha"
  std::string exchange;   // "deribit"
  std::string path;       // of its supervisor: "tokyo/deribit/alpha"
  bool has_orders = true; // false without credentials: market data only, nothing to reconcile
  bool is_spare = false;  // it has no orders, and a gate that cancels and closes for others
  bool cancel_on_disconnect = true;
  heartbeat_limits heartbeat;
  gate_limits gate;
  orders::care_limits care;
  std::string system = "caf-node";           // whose orders these are: others may have an "alpha" on the same account
  std::string ledger;                        // the name under which the orders are kept; empty: the path
  std::string account;                       // with its exchange: "deribit/main"; empty: positions are not compared
  std::chrono::milliseconds drain_max{2000}; // for answers that are still awaited when the connection is stopped
  phase_limits phases;
  std::int64_t query_credits = 500; // what the exchange charges for a query
  venues::label_rules labels;
  std::uint64_t instruments_bytes_max = conf::limits_config{}.instruments_bytes_max; // of one part of the list
  venues::order_traits traits{};
  venues::address_rules address{};
};

/// What the configuration says of a connection now.
struct session_settings {
  session_config config;
  venues::live_settings machine;
  std::uint64_t version = 0; // of the configuration
};

/// Hears market data, on the connection's own thread. Views in the event die with the call.
class market_sink {
public:
  virtual ~market_sink() = default;
  virtual void on_market(std::string_view connection, const venues::event& happened) = 0;
};

/// For a node's own connection, whose account is the one that its login reports.
struct own_account_inputs {
  std::shared_ptr<own_accounts> accounts{}; // null: the configuration alone names its account
  std::shared_ptr<const conf::exchange_config> exchange{};
  std::string written{}; // the account in the configuration
};

/// What a connection does not do itself. The functions are called on its own thread.
struct session_outside {
  link_maker make_link;
  /// A fresh one for each connection, with the credentials of now; the fault says, for a person, what it lacks.
  std::function<base::result<std::unique_ptr<venues::machine>, std::string>()> make_machine;
  /// Empty: what it was made from holds for ever.
  std::function<session_settings()> settings = {};
  std::shared_ptr<connection_record> record;           // never null
  std::shared_ptr<notice_sink> notices;                // never null
  std::shared_ptr<rate_budget> budget;                 // of its account; null without a login
  std::shared_ptr<login_hold> logins;                  // of its key; null without a login
  std::shared_ptr<dial_pace> dials;                    // of its address; null: dial at once
  std::shared_ptr<market_sink> market;                 // null: nobody listens
  std::shared_ptr<orders::order_records> records = {}; // null: orders are kept in memory
  call_maker make_call = {};                           // empty: no HTTP request is made

  /// Of its exchange, shared by all connections to it. Null: nothing is known of instruments, and no order is refused
  /// for what its instrument is.
  std::shared_ptr<orders::instrument_book> instruments = {};
  link_maker make_reader_link = {}; // of the socket that reads them; empty: this connection reads none
  std::function<std::unique_ptr<venues::machine>()> make_reader_machine = {}; // for that socket, without a login

  mastery master = {};
  std::shared_ptr<session::tenure> tenure = {}; // null: it is of no pool
  std::shared_ptr<risk::risk_board> risk = {};  // null: there are no limits
  std::shared_ptr<witness_book> witness = {};   // of its account; null: it is neither of a pool nor a spare

  /// Makes what the three makers above do, also through a proxy. Null: it always dials directly.
  std::shared_ptr<connection_sockets> sockets = {};

  std::weak_ptr<session_context> spare = {}; // on the same thread: the first client takes its socket

  /// Of this connection, for other reasons than its key; never null.
  std::shared_ptr<login_hold> refusals = std::make_shared<login_hold>();

  /// Takes the time of each answer, and tells the node's connections to this exchange of a step back. May be empty.
  std::function<void(const orders::clock_reading&)> share_time = {};
  /// Has the recorder for what `make_machine` has made last. May be null.
  std::shared_ptr<recording::recorder_source> recorders = {};
  own_account_inputs own_account = {};
};

/// What the three processes of one connection share, and what outlives them: its orders, and what was learned of its
/// link. All three are pinned to one thread, and only they touch it, so nothing here is locked; others get copies
/// of the orders through the board.
struct session_context {
  session_context(session_config settings, session_outside world, std::int64_t birth_ms);

  session_config config;
  session_outside outside;
  std::shared_ptr<orders::kept_ledger> orders; // the board shows it to others; never null
  orders::account_positions* positions;        // of the account, in the records of the orders; null: not compared
  std::int64_t made_ms;                        // when this process made it, by the wall clock
  std::uint64_t trades_seen = 0;               // of those that others of the account came upon
  orders::exchange_clock exchange;
  spender spending;
  login_hold& refusals = *outside.refusals;
  bool has_taken_settings = false;
  bool retries_at_once = false; // a person asked for it while it waited after a refusal
  bool inherits_refusal = true; // its own holds know nothing yet, so it waits out what an earlier process or owner met
  bool was_live = false;        // in this process
  std::optional<base::time_point> lost_at; // the first close since it was live; none: there was none
  /// The labels of orders whose edit was refused as crossing, which may have cancelled them; kept while they live.
  std::set<std::string, std::less<>> crossing_edits;
  link_pulse pulse;
  heartbeat_watch answers;
  std::uint64_t last_token = 0; // names commands of the gate; never used twice, whichever gate asks

  // Where the three find each other, whichever of them is up first: each writes its place when it begins, tells those
  // that are up already, and empties it when it ends. Null while it is not running.
  caf::actor client;
  caf::actor manager;
  caf::actor gate;

  const lane_table* links = nullptr;     // of the client that runs
  std::shared_ptr<egress::way> next_way; // reserved for the next client, by one that changes its proxy

  bool awaits_positions = false; // new orders wait until it is known what the account held before them

  /// Takes over what the configuration says now; gives what the machine has to know of it. Only on the connection's
  /// own thread.
  venues::live_settings take_settings();

  /// From now on its positions count in that account, and its requests in that budget.
  void move_to_account(const std::string& account, std::shared_ptr<rate_budget> budget, base::time_point now);

  /// The ledger of a connection, with whatever is known of its orders from before.
  static std::shared_ptr<orders::kept_ledger>
  open_orders(const session_config& config, std::shared_ptr<orders::order_records> records, std::int64_t birth_ms);

  /// Counts the ledger among those of its account; null without one.
  static orders::account_positions* join_account(const session_config& config, orders::kept_ledger& ledger);

  /// Empties `place` if `who` is in it: one that was given up ends late, when its successor has the place.
  static void leave(caf::actor& place, const caf::abstract_actor& who) {
    if (place && place->id() == who.id())
      place = nullptr;
  }

  /// Fills that a gate left untold when it ended, by the records that have to be kept before.
  using untold_fills = std::vector<std::pair<std::uint64_t, notice>>;
  untold_fills untold;

  [[nodiscard]] notice make_notice(fact::any what, base::moment at, std::string cause) const;
  void notify(fact::any what, base::moment at, std::string cause) const;
};

} // namespace cafnode::session
