#pragma once

#include "sim/engine/options.hpp"
#include "sim/engine/order.hpp"

#include <map>
#include <string>
#include <vector>

namespace cafnode::sim {

/// What an account holds of one instrument. `size` is signed: USD for inverse instruments, else base coin.
struct position {
  numeric size;
  numeric cost{}; // unrounded, never negative
  numeric realized;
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
};

/// The price each instrument is valued at, by its index.
using mark_prices = std::vector<numeric>;

/// The accounts' money and positions. Accounts come into being when first asked for.
class ledger {
public:
  ledger(const exchange_options& options, const std::vector<instrument>& instruments)
      : options_{options}, instruments_{instruments} {}

  /// Null when there are too many accounts already.
  [[nodiscard]] account* of(const std::string& name);

  [[nodiscard]] const std::map<std::string, account>& all() const noexcept { return accounts_; }

  struct booked {
    numeric fee;
    numeric profit; // realised by what the fill closed
  };

  /// Books one side of a trade.
  booked book(account& who, std::size_t on, side direction, numeric amount, numeric price, bool maker);

  /// The currency that holds margin for such an order, and how much a new order needs.
  [[nodiscard]] const std::string& margin_currency(std::size_t on, side direction) const;
  [[nodiscard]] numeric margin_for(const account& who, std::size_t on, side direction, numeric amount,
                                   numeric price) const;

  [[nodiscard]] numeric profit_of(std::size_t on, const position& held, numeric mark) const;
  [[nodiscard]] numeric margin_of(std::size_t on, const position& held, numeric mark) const;

  /// Sums over an account's positions settled in `currency`.
  [[nodiscard]] numeric unrealized(const account& who, const std::string& currency, const mark_prices& marks) const;
  [[nodiscard]] numeric positions_margin(const account& who, const std::string& currency,
                                         const mark_prices& marks) const;
  [[nodiscard]] numeric equity(const account& who, const std::string& currency, const mark_prices& marks) const;
  [[nodiscard]] numeric available(const account& who, const std::string& currency, const mark_prices& marks) const;

private:
  numeric fee_of(const instrument& on, numeric amount, numeric price, bool maker) const;
  numeric move_position(position& held, const instrument& on, numeric change, numeric price) const;

  exchange_options options_;
  const std::vector<instrument>& instruments_;
  std::map<std::string, account> accounts_;
};

/// The wallet of a currency; an empty one when the account has none.
[[nodiscard]] wallet wallet_of(const account& who, const std::string& currency);

} // namespace cafnode::sim
