#pragma once

#include "sim/engine/listing.hpp"
#include "sim/engine/market_control.hpp"
#include "sim/engine/options.hpp"
#include "sim/engine/order.hpp"

#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace cafnode::sim {

/// What an account holds of one instrument. `size` is signed: USD for inverse instruments, else base coin.
struct position {
  numeric size;
  numeric cost{}; // unrounded, never negative
  numeric realized;
  numeric fees{};
  numeric base_fees{}; // of spot buys that pay in the base coin
  numeric funding{};   // received
};

struct funding_payment {
  std::uint64_t id = 0; // rises over all accounts
  std::size_t on = 0;
  numeric size; // of the position
  numeric mark;
  numeric rate;
  numeric amount;  // received
  numeric balance; // afterwards
  base::moment at;
  std::string word{}; // the venue's, of a booking that is no funding

  [[nodiscard]] std::int64_t at_ms() const { return base::to_unix_ms(at.wall); }
};

/// A position that was closed at the expiry of its instrument.
struct delivered_position {
  std::uint64_t id = 0; // as of a funding payment
  std::string account;
  std::size_t on = 0;
  numeric size;
  numeric price;
  numeric profit;
  base::moment at;
};

struct wallet {
  numeric balance;
  numeric held; // by open orders
  numeric fees;
};

struct account {
  std::string name;
  std::int64_t user_id = 0;
  std::map<std::string, wallet> wallets;
  std::map<std::size_t, position> positions;
  std::map<std::size_t, position> spot_trades{}; // what they add up to; the coins are in the wallets
  std::map<std::size_t, numeric> leverages{};
};

/// The price each instrument is valued at, by its index.
using mark_prices = std::vector<numeric>;

/// The accounts' money and positions. Accounts come into being when first asked for.
class ledger {
public:
  ledger(const exchange_options& options, listings& floor)
      : options_{options}, floor_{floor}, instruments_{floor.instruments()} {}

  /// Null when there are too many accounts already.
  [[nodiscard]] account* of(const std::string& name);

  [[nodiscard]] const std::map<std::string, account>& all() const noexcept { return accounts_; }

  struct booked {
    numeric fee;
    numeric profit; // realised by what the fill closed
  };

  /// Books one side of a trade.
  booked book(account& who, std::size_t on, side direction, numeric amount, numeric price, bool maker);

  /// Books the funding of a position of `size` at the instrument's rate.
  funding_payment pay_funding(account& who, std::size_t on, numeric size, numeric mark, base::moment now);

  /// Books `amount` under the venue's `word` for each position of that account, or of all if it is empty.
  void book_for_positions(std::string_view account, const std::string& word, numeric amount, base::moment now);

  /// The latest `trades_max`, oldest first.
  [[nodiscard]] const std::deque<funding_payment>& funding_of(const std::string& name) { return payments_[name]; }

  /// Closes all positions in the instrument at its mark price, without a fee.
  void deliver(const listing& expired, base::moment now);

  /// Drops the closed positions and the deliveries of these instruments. The wallets keep what they brought.
  void forget_instruments(const std::set<std::size_t>& numbers);

  /// Oldest first; at most one for each account and instrument.
  [[nodiscard]] const std::vector<delivered_position>& deliveries() const noexcept { return deliveries_; }

  [[nodiscard]] numeric leverage_of(const account& who, std::size_t on) const;

  /// False, and nothing changes, if the position would need more margin than is free. Open orders keep what they hold.
  bool set_leverage(account& who, std::size_t on, numeric leverage) const;

  /// Under cross margin within the settlement currency, while the other positions stay at their marks.
  [[nodiscard]] margin_figures figures_of(const account& who, std::size_t on, const position& held) const;
  [[nodiscard]] numeric maintenance_margin(const account& who, const std::string& currency) const;

  /// The currency that holds margin for such an order, and how much a new order needs.
  [[nodiscard]] const std::string& margin_currency(std::size_t on, side direction) const;
  [[nodiscard]] numeric margin_for(const account& who, std::size_t on, side direction, numeric amount,
                                   numeric price) const;

  [[nodiscard]] numeric profit_of(std::size_t on, const position& held, numeric mark) const;
  [[nodiscard]] numeric margin_of(const account& who, std::size_t on, const position& held, numeric mark) const;

  /// Sums over an account's positions settled in `currency`.
  [[nodiscard]] numeric unrealized(const account& who, const std::string& currency, const mark_prices& marks) const;
  [[nodiscard]] numeric positions_margin(const account& who, const std::string& currency,
                                         const mark_prices& marks) const;
  [[nodiscard]] numeric equity(const account& who, const std::string& currency, const mark_prices& marks) const;
  [[nodiscard]] numeric available(const account& who, const std::string& currency, const mark_prices& marks) const;

private:
  [[nodiscard]] numeric maintenance_of(const account& who, std::size_t on, const position& held) const;
  [[nodiscard]] numeric liquidation_price(const account& who, std::size_t on, const position& held) const;
  funding_payment keep_payment(const account& who, funding_payment paid);
  numeric fee_of(const instrument& on, numeric amount, numeric price, bool maker) const;
  numeric move_position(position& held, const instrument& on, numeric change, numeric price) const;

  exchange_options options_;
  listings& floor_;
  const std::vector<instrument>& instruments_;
  std::map<std::string, account> accounts_;
  std::map<std::string, std::deque<funding_payment>> payments_;
  std::uint64_t last_payment_ = 0;
  std::vector<delivered_position> deliveries_;
};

/// The wallet of a currency; an empty one when the account has none.
[[nodiscard]] wallet wallet_of(const account& who, const std::string& currency);

/// That part of a position's size, in whole steps of its instrument, but at least one.
[[nodiscard]] numeric part_of(numeric size, std::int64_t percent, const instrument& on);

/// How much an order of this side can trade before it opens a position.
[[nodiscard]] numeric reducible(const account& who, std::size_t on, side direction);

} // namespace cafnode::sim
