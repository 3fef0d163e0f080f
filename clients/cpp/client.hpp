#pragma once

#include "clients/cpp/options.hpp"
#include "clients/cpp/requests.hpp"
#include "clients/cpp/task.hpp"

#include <boost/json/value.hpp>

#include <memory>

namespace cafnode::strategy {

/// A strategy's connection to a cluster. It moves on when a node fails, and repeats open requests with the same IDs.
///
/// Use it from the one thread or strand of its executor. Several calls may run at once, and those that have
/// begun fail when it is destroyed. What the accessors give changes at each co_await.
class client {
public:
  client(boost::asio::any_io_executor executor, client_options options);
  client(const client&) = delete;
  client& operator=(const client&) = delete;
  /// Without `close`, the orders rest until the lease runs out.
  ~client();

  /// Checks the options, and logs in at the first node that answers. See client_options::waits_for_key.
  [[nodiscard]] task<outcome<done>> connect();
  /// Logs out, which cancels the strategy's orders but for protective stops. It does not wait until they are gone;
  /// `cancel_all` does. With `hands_over`, a copy that waits for the exclusive key gets the orders instead.
  [[nodiscard]] task<void> close(bool hands_over = true);

  /// Own orders and fills, each once and in order, and the newest market data. An error is final, but for
  /// `lease_ended`: this copy has lost its exclusive key, and may `wait_for_key`.
  ///
  /// Asking for the next event renews the lease, and so does waiting for any request. Nothing does in the
  /// background, so that a strategy that hangs loses its orders.
  [[nodiscard]] task<outcome<event>> next_event();
  /// The same; none if no event comes in that time.
  [[nodiscard]] task<outcome<std::optional<event>>> next_event(std::chrono::milliseconds within);
  /// For a strategy that does not read events: call it from its main loop, several times in a lease.
  [[nodiscard]] task<outcome<done>> renew();

  [[nodiscard]] task<outcome<order>> place(new_order wanted);
  /// The stop-loss is placed first, and stays if the take-profit fails. Refused as `id_taken` if either has ended.
  [[nodiscard]] task<outcome<exit_pair>> place_exits(new_exits wanted);
  /// `amount` includes what is filled.
  [[nodiscard]] task<outcome<order>> edit(std::string id, std::optional<number> price,
                                          std::optional<number> amount = {}, std::optional<number> trigger_price = {});
  /// For good. If the order says `cancelling`, the node keeps trying. None: it was taken back before it
  /// was recorded. An ID without an order is refused as `not_found`.
  [[nodiscard]] task<outcome<std::optional<order>>> cancel(std::string id);
  /// The key's orders, of all its sessions. Gives how many there were. The error is `unknown` if one may still live.
  [[nodiscard]] task<outcome<std::uint64_t>> cancel_all(std::string instrument = {},
                                                        std::optional<order_side> side = {},
                                                        protective_stops stops = protective_stops::keep);

  [[nodiscard]] task<outcome<done>> subscribe(subscription wanted);
  [[nodiscard]] task<outcome<done>> unsubscribe(subscription which);
  /// From now on the events have the newest `budget` of each pool.
  [[nodiscard]] task<outcome<done>> subscribe_budget();

  /// A read-only key gives ID@KEY or the order_id.
  [[nodiscard]] task<outcome<order>> get_order(std::string id);
  /// The key's last 1,000.
  [[nodiscard]] task<outcome<std::vector<fill>>> fills();
  [[nodiscard]] task<outcome<instrument_rules>> instrument(std::string name, std::string exchange = {});
  [[nodiscard]] task<outcome<std::vector<instrument_rules>>> instruments(std::string kind = {},
                                                                         std::string exchange = {});
  /// Both are of the pool's whole account, as the exchange has them.
  [[nodiscard]] task<outcome<std::vector<account_balance>>> balances(std::string pool = {});
  [[nodiscard]] task<outcome<by_name<number>>> account_positions(std::string pool = {});
  /// Any method of the strategy API, repeated at the next node if this one fails.
  [[nodiscard]] task<outcome<boost::json::value>> call(std::string method, boost::json::object params);

  /// The name of the node that was last logged in at.
  [[nodiscard]] const std::string& node() const noexcept;
  /// The key's open orders by ID, of all its sessions. They include what place, edit and cancel have returned.
  [[nodiscard]] const by_name<order>& orders() const noexcept;
  /// The key's positions by instrument, summed over its pools.
  [[nodiscard]] const by_name<number>& positions() const noexcept;
  /// 0 for an instrument that it has not traded.
  [[nodiscard]] number position(std::string_view instrument) const;
  /// In one pool. An error if that is no pool of the key.
  [[nodiscard]] outcome<number> position(std::string_view instrument, std::string_view pool) const;
  /// By pool, for the pools in which the key is halted or reduce-only.
  [[nodiscard]] const by_name<halt>& halts() const noexcept;
  [[nodiscard]] const by_name<pool_state>& pool_states() const noexcept;
  /// By pool; empty before `subscribe_budget`.
  [[nodiscard]] const by_name<budget>& budgets() const noexcept;

private:
  struct parts;

  friend task<outcome<done>> wait_for_key(client& node);

  std::shared_ptr<parts> parts_; // shared with the calls that are open
};

/// Ends once this copy holds its exclusive key; at once for any other key. The events then begin with a snapshot, since
/// the fills until then were the last holder's.
[[nodiscard]] task<outcome<done>> wait_for_key(client& node);

// Typed forms of `client::call`.

/// Keeps a short UTF-8 text for whoever has the key next.
[[nodiscard]] task<outcome<done>> save(client& node, std::string state);
/// What the key has saved last; none: nothing.
[[nodiscard]] task<outcome<std::optional<std::string>>> load(client& node);

/// The key's positions with their profit, and the margin of its pools' accounts. Sums are in `currency`; empty: in the
/// quote currency of the positions.
[[nodiscard]] task<outcome<account_summary>> get_account(client& node, std::string currency = {});
/// From now on the events have the newest `account_summary`.
[[nodiscard]] task<outcome<done>> subscribe_account(client& node, std::string currency = {});
/// For the pool's whole account. The key needs the right to it.
[[nodiscard]] task<outcome<done>> set_leverage(client& node, std::string instrument, number leverage,
                                               std::string pool = {});
/// Funding and open interest; of an option, its volatility and greeks.
[[nodiscard]] task<outcome<market_stats>> get_stats(client& node, std::string instrument, std::string exchange = {});
/// The oldest first. The last may still change.
[[nodiscard]] task<outcome<std::vector<candle>>> get_candles(client& node, candle_request wanted);

} // namespace cafnode::strategy
