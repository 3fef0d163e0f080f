#pragma once

#include "actors/venues/event.hpp"
#include "actors/venues/http.hpp"
#include "actors/venues/lane.hpp"
#include "actors/venues/market_price.hpp"
#include "actors/venues/settings.hpp"
#include "runtime/base/secret.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::venues {

/// Why a machine gives its connection up.
enum class give_up : std::uint8_t {
  unavailable, // the exchange is silent, busy or broken: dial again after a back-off
  refused,     // it says no for good: wrong credentials, forbidden
  over_rate,   // it says that the account's budget is spent: as unavailable, and the budget is empty
  banned,      // it refuses this outgoing address: nothing may leave from there for `retry_after`
};

/// Where an exchange counts a request.
enum class cost_class : std::uint8_t { matching, other, subscribe };

struct request_cost {
  cost_class pool = cost_class::other;
  std::int64_t credits = 0; // of `other` and `subscribe`; matching requests count one each
};

/// Credits of each pool of an account.
struct credits {
  std::int64_t matching = 0;
  std::int64_t other = 0;
  std::int64_t subscribe = 0;

  [[nodiscard]] std::int64_t& of(cost_class pool) noexcept {
    return pool == cost_class::matching ? matching : pool == cost_class::other ? other : subscribe;
  }

  friend bool operator==(const credits&, const credits&) = default;
};

/// What the requests of a connection have cost since it began, and how much of that the exchange has answered. Neither
/// ever falls. A request that ran into our own deadline is not answered: it may still be on its way.
struct traffic {
  credits sent;
  credits answered;
};

/// What a machine may do, all of it. Called only from inside a call to the machine.
class outbox {
public:
  virtual ~outbox() = default;

  /// One text frame to the exchange. Those of one lane keep their order.
  virtual void send(venues::lane to, std::string_view frame) = 0;

  void send(std::string_view frame) { send(first_lane, frame); }

  virtual void emit(const event& happened) = 0;

  /// Makes an HTTP request. What comes of it is told by `machine::answered`, once, never from inside this call, and not
  /// any more when the connection has ended. False, and nothing was done, while `http_requests_max` are under way.
  [[nodiscard]] virtual bool ask(const http_request&) { return false; }

  /// Dials a lane that was to be opened `later`. Once a lane.
  virtual void open_lane(venues::lane, const lane_spec&) {}

  /// Whether the machine may ask now for what costs this much, beyond its set-up: `false` means later, ask again. Not
  /// asked for what must not wait: heartbeats, the login's renewal.
  [[nodiscard]] virtual bool may_spend(const credits&) { return true; }

  /// Whether a cancel timer may be set: the connection is this node's, and the deadlines that it announced are durable.
  [[nodiscard]] virtual bool may_write() { return true; }

  /// Whether the session has orders or a position in this instrument.
  [[nodiscard]] virtual bool trades(std::string_view /*instrument*/) { return true; }

  /// The account's settings allow no orders. True: the session stays, and asks for nothing but cancels and queries.
  /// False: the machine has to give up.
  [[nodiscard]] virtual bool stays_to_cancel(std::string_view /*why*/) { return false; }

  /// Sends the frame of an order or an edit that was held back, after `place` or `edit` had returned `request`. False,
  /// and nothing was sent: the lease under which it was decided is over.
  [[nodiscard]] virtual bool send_held(request_id /*request*/, venues::lane to, std::string_view frame) {
    send(to, frame);
    return true;
  }

  /// The connection is of no more use; the machine does nothing further. `retry_after`: how long the exchange asked to
  /// be left alone; zero when it did not say.
  virtual void close(give_up why, std::string_view text, std::chrono::milliseconds retry_after) = 0;
};

enum class auth_method : std::uint8_t { none, client_credentials, client_signature };

class listing_state;

struct machine_config {
  auth_method auth = auth_method::client_credentials;
  std::string client_id;
  base::secret client_secret;
  std::chrono::seconds heartbeat_interval{10}; // 10 s or more (the exchange's minimum)
  bool cancel_on_disconnect = true;
  std::vector<std::string> channels;               // replayed as they are written at every connect
  std::chrono::milliseconds answer_deadline{5000}; // for requests that make, change or cancel orders
  std::chrono::milliseconds query_deadline{5000};  // for all others: none of them leaves an order in doubt
  std::size_t pending_max = 256;                   // requests without an answer
  std::uint64_t nonce_seed = 0;                    // for signatures; chance is an argument
  venue_settings own = {};                         // of the venue alone
  bool follows_orders = true;                      // false: with a login too, it subscribes to nothing but `channels`
  base::secret passphrase = {};                    // of the key, where an exchange has one
  std::chrono::milliseconds cancel_after{30'000};  // of a cancel timer, where `cancel_on_disconnect` is one
  std::string timer_tag =
      {}; // 1 to 16 letters and digits, the same on every node; empty: this connection sets no timer
  std::shared_ptr<listing_state> listing = {}; // null: no other connection is known
};

/// What can change while a machine runs.
struct live_settings {
  std::vector<std::string> channels;           // all of them, as in machine_config
  std::chrono::milliseconds answer_deadline{}; // likewise
  std::chrono::milliseconds query_deadline{};  // likewise
};

/// One exchange's protocol on one connection: (input, now) in, `outbox` calls out. No socket, no clock, no CAF. A
/// machine lives as long as its connection; a new connection gets a new one.
class machine {
public:
  virtual ~machine() = default;

  /// The sockets that this connection needs, the first one first; the same as long as the machine lives. All but those
  /// for `later` are open before `open`, and with the first one that is lost the connection ends. A silence is judged
  /// over all of them together: a machine with several sees to it that each is alive, and gives up where one is not.
  [[nodiscard]] virtual std::vector<lane_spec> lanes() const { return {lane_spec{}}; }

  /// All lanes that are not for `later` are open: sends the handshake. First call, once.
  virtual void open(base::moment now, outbox& out) = 0;

  /// A lane that was for `later` is open.
  virtual void lane_opened(lane, base::moment, outbox&) {}

  /// The host has no such path as this optional lane. Before `open`.
  virtual void lane_missing(lane) {}

  /// What came of an HTTP request.
  virtual void answered(const http_answer&, base::moment, outbox&) {}

  /// One text frame. At least net::frame_padding readable bytes lie behind its end. Never trusted.
  virtual void receive(lane from, std::string_view frame, base::moment now, outbox& out) = 0;

  void receive(std::string_view frame, base::moment now, outbox& out) { receive(first_lane, frame, now, out); }

  /// When `tick` has work next: a deadline, a token to refresh.
  [[nodiscard]] virtual std::optional<base::time_point> next_due() const = 0;
  virtual void tick(base::moment now, outbox& out) = 0;

  /// Takes new values from now on: subscribes and unsubscribes the difference, as the budget allows. Requests that are
  /// on their way keep their deadlines. At any time after `open`.
  virtual void change(const live_settings&, base::moment, outbox&) {}

  /// The exchange pinged by a frame of the WebSocket protocol; the link has answered it.
  virtual void pinged(lane, base::moment, outbox&) {}

  /// Answers a test request, or asks for a sign of life. Ahead of any budget. The answer to it is
  /// `heartbeat_acknowledged`, in either direction of `keep_alive`.
  virtual void answer_heartbeat(base::moment now, outbox& out) = 0;

  /// Asks the socket of the orders for a sign of life. Once a second at most.
  virtual void probe_orders(base::moment now, outbox& out) { answer_heartbeat(now, out); }

  // Orders and queries: each is sent at once and answered by exactly one of order_accepted, order_acknowledged,
  // cancel_counted, all_cancelled, a *_listed or request_failed, with the id given back here. 0: not sent, because
  // `pending_max` requests wait or the session is not resumed.
  virtual request_id place(const order_request& order, base::moment now, outbox& out) = 0;
  virtual request_id edit(const edit_request& change, base::moment now, outbox& out) = 0;

  // The session names an order by instrument and id. Where the id is enough, a machine may define `cancel`,
  // `query_order` and `list_fills_of_order` instead of these three. Where `proof_rules::cancels_absent`, a cancel may
  // lack the id: it goes by the label then, and fails as `gone` if no such order is open.
  // A stop is cancelled and looked up by its label too. Once it has fired, its cancel may fail as `gone`, and its
  // look-up lists the order that it has made; or its own report, as triggered, while that order cannot be found.
  virtual request_id cancel_order(const order_ref& order, base::moment now, outbox& out) {
    return cancel(order.order_id, now, out);
  }

  virtual request_id look_up_order(const order_ref& order, base::moment now, outbox& out) {
    return query_order(order.order_id, now, out);
  }

  virtual request_id list_order_fills(const order_ref& order, bool is_old, base::moment now, outbox& out) {
    return list_fills_of_order(order.order_id, is_old, now, out);
  }

  virtual request_id cancel(std::string_view /*order_id*/, base::moment, outbox&) { return 0; }

  virtual request_id cancel_by_label(std::string_view /*label*/, base::moment, outbox&) { return 0; }

  /// Cancels every order of the account, whoever placed it; of one instrument, unless that is empty. 0 also where an
  /// exchange has no mass cancel.
  virtual request_id cancel_all(std::string_view, base::moment, outbox&) { return 0; }

  /// The owner may have orders in this instrument. Said before `list_open_orders`, which may leave other ones out.
  virtual void expect_orders_in(std::string_view /*instrument*/) {}

  /// Likewise for stops that have not fired, which some exchanges list apart. It holds for the next list.
  virtual void expect_stops_in(std::string_view /*instrument*/) {}

  /// All of them: where the exchange has pages, the answer comes after the last one, or is `request_failed`.
  virtual request_id list_open_orders(base::moment now, outbox& out) = 0;

  virtual request_id query_order(std::string_view /*order_id*/, base::moment, outbox&) { return 0; }

  /// `instrument` tells the currency that the exchange wants beside the label.
  virtual request_id query_label(std::string_view label, std::string_view instrument, base::moment now,
                                 outbox& out) = 0;

  /// `is_old`: the order is over for so long that an exchange may have it in its history only.
  virtual request_id list_fills_of_order(std::string_view /*order_id*/, bool /*is_old*/, base::moment, outbox&) {
    return 0;
  }

  /// One page, the oldest first, from that time on by the exchange's clock; the next begins at `next_ms()`. Trades
  /// carry the labels of their orders: where the exchange lists none, the machine finds them among the orders.
  virtual request_id list_fills_since(std::string_view instrument, std::int64_t since_ms, base::moment now,
                                      outbox& out) = 0;
  /// The latest of an instrument that are over. The history (`is_old`) may lack those that never traded.
  virtual request_id list_closed_orders(std::string_view instrument, bool is_old, base::moment now, outbox& out) = 0;

  /// A later page of `list_closed_orders`, after one that `has_more`: it leaves out the latest `offset` recent orders.
  virtual request_id list_more_closed_orders(std::string_view, std::size_t, base::moment, outbox&) { return 0; }

  virtual request_id list_positions(base::moment now, outbox& out) = 0;

  /// Asks for a part of the list of instruments, answered by `instruments_listed`: the first, when `part` is empty,
  /// then those that the answers name. Also without a login. 0 where an exchange has no such list.
  virtual request_id list_instruments(std::string_view, base::moment, outbox&) { return 0; }

  /// Answered by `balances_listed`. 0 where an exchange has no such list.
  virtual request_id list_balances(base::moment, outbox&) { return 0; }

  /// Calls a method of the exchange's own API that changes nothing; `params` is a JSON object. Answered by
  /// `read_answered`. The caller vouches for the method. Also without a login.
  virtual request_id read(std::string_view /*method*/, std::string_view /*params*/, base::moment, outbox&) { return 0; }

  /// For both sides of one instrument. Answered by `read_answered`, also if the leverage was so already. 0 where an
  /// exchange has no such setting.
  virtual request_id set_leverage(std::string_view /*instrument*/, numeric /*leverage*/, base::moment, outbox&) {
    return 0;
  }

  /// What to `read` for the price of a marker. Empty where no marker follows the market.
  [[nodiscard]] virtual ticker_query ticker_of(std::string_view /*instrument*/) const { return {}; }

  /// Whether a close frame with this code says that the exchange misses the answer to a test request.
  [[nodiscard]] virtual bool ends_for_heartbeat(std::uint16_t) const noexcept { return false; }

  /// Logs out: the exchange closes without an answer, and keeps the orders even with cancel-on-disconnect.
  virtual void log_out(base::moment now, outbox& out) = 0;

  /// False: there is no logout, and the owner closes the sockets instead.
  [[nodiscard]] virtual bool has_logout() const noexcept { return true; }

  /// The link is gone: every request without an answer fails with disposition unknown. Last call.
  virtual void abandon(base::moment now, outbox& out) = 0;

  /// What the way from `open` to `resumed` will cost. Its owner sees to it that the account can pay before it opens.
  [[nodiscard]] virtual credits setup_cost() const { return {}; }

  /// What the exchange's clock showed in the latest answer since the last call, in Unix ms; 0: none told.
  [[nodiscard]] virtual std::int64_t take_exchange_ms() noexcept { return 0; }

  /// When the request of that answer was sent; none: it is not known.
  [[nodiscard]] virtual std::optional<base::time_point> exchange_ms_asked_at() const noexcept { return std::nullopt; }

  /// The owner has learned elsewhere that the exchange's clock showed `shown_ms` between `asked` and `read`.
  virtual void correct_clock(std::int64_t /*shown_ms*/, base::time_point /*asked*/,
                             base::time_point /*read*/) noexcept {}

  /// Why it would hold back or refuse a new order now, although it is resumed; for a person. Empty: it would not.
  [[nodiscard]] virtual std::string why_no_orders(base::time_point) const { return {}; }

  /// What was spent so far.
  [[nodiscard]] virtual venues::traffic traffic() const noexcept { return {}; }

  /// Which requests have no answer yet, as a count.
  [[nodiscard]] virtual std::size_t pending() const noexcept = 0;
};

} // namespace cafnode::venues
