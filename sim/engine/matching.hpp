#pragma once

#include "sim/engine/ledger.hpp"
#include "sim/engine/listener.hpp"
#include "sim/engine/listing.hpp"
#include "sim/engine/order_store.hpp"
#include "sim/engine/venue_rules.hpp"

#include <optional>
#include <string_view>
#include <vector>

namespace cafnode::sim {

/// Price-time matching over all books. Knows accounts' orders (in the store, booked in the ledger, audited) and the
/// market's own (account empty), which are only matched.
class matching {
public:
  matching(const exchange_options& options, const venue_rules& rules, listings& floor, order_store& orders,
           ledger& accounts, matching_listener& listener, order_recorder& recorder);

  /// Whose request is carried out from now on, by connection: the log names it with what becomes of orders. None: the
  /// exchange acts by itself.
  void serve(std::optional<std::uint64_t> connection) noexcept { served_ = connection; }

  /// Trades the order against the other side as far as `limit` allows.
  void take(order& taker, numeric limit, base::moment now);
  /// Puts the rest of an order into its book.
  void rest(order& maker);
  /// Takes an order out of its book and closes it as cancelled; an order that does not rest is only closed.
  void cancel(order& closing, cancel_reason reason, base::moment now, bool in_book = true);
  /// Trades `amount` of a resting order with nobody in particular.
  void fill_resting(order& maker, numeric amount, base::moment now);
  /// A public trade of the least amount, outside the book.
  void print_trade(listing& at, numeric price, base::moment now);

  /// Closes a position at the mark price, by an order of the exchange's that never rests. The recorder is not told.
  user_trade liquidate(const std::string& account, std::size_t on, base::moment now, std::int64_t percent);

  /// Holds, and gives back, the margin for the open rest of an order.
  void hold_margin(order& opening, numeric margin);
  void release_margin(order& closing);

  /// Tells listeners and the audit log of a change that the caller made.
  void announce(order_event event, const order& changed);

  /// The account's trades that are kept, oldest first, and how many it ever made.
  [[nodiscard]] const std::deque<user_trade>& user_trades(const std::string& account);
  [[nodiscard]] std::uint64_t user_trades_made(const std::string& account) const;

  /// Drops the accounts' trades in these instruments.
  void forget_instruments(const std::set<std::size_t>& numbers);

  [[nodiscard]] std::string next_order_id(const instrument& on);
  [[nodiscard]] std::string next_trigger_id(const instrument& on, const order& waiting);

  /// For an execution outside the book, such as a liquidation.
  [[nodiscard]] std::string next_trade_id(const instrument& on);

  [[nodiscard]] std::uint64_t next_key() { return ++keys_; }

private:
  struct trade_tape {
    std::deque<user_trade> kept;
    std::uint64_t made = 0;
  };

  void fill(order& taker, order& maker, numeric amount, base::moment now);
  trade make_trade(listing& at, side direction, numeric amount, numeric price, base::moment now);
  void book_side(order& of, const trade& made, bool maker, bool self_trade, base::moment now);
  void trade_legs(const order& taker, const order& maker, const trade& spread, base::moment now);
  void book_leg(const order& of, const trade& leg, const trade& spread, bool is_bought, bool maker);
  void keep(const user_trade& made);
  void apply(order& of, numeric amount, numeric price, base::moment now);

  exchange_options options_;
  const venue_rules& rules_;
  listings& floor_;
  order_store& orders_;
  ledger& accounts_;
  matching_listener& listener_;
  order_recorder& recorder_;
  std::uint64_t keys_ = 0;
  std::map<std::string, std::uint64_t> order_numbers_; // by `id_scope`
  std::map<std::string, std::uint64_t> trade_numbers_;
  std::uint64_t triggers_ = 0;
  std::optional<std::uint64_t> served_;
  std::map<std::string, trade_tape> user_trades_;
};

} // namespace cafnode::sim
