#pragma once

#include "runtime/base/time.hpp"
#include "sim/engine/number.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::sim {

/// One order as tests and the control API see it.
struct order_report {
  std::string order_id;
  std::string account;
  std::string label;
  std::string instrument;
  std::uint64_t connection = 0;
  numeric amount;
  numeric filled;
  numeric trigger_price{}; // of a stop that waits
  std::string stop_id{};   // of the stop that made it
};

/// What a position ties up, in its settlement currency.
struct margin_figures {
  numeric leverage{};
  numeric initial{};
  numeric maintenance{};
  numeric liquidation_price{}; // zero: no price would liquidate it
};

/// What one account has made of one instrument. Profits are before fees and funding.
struct position_report {
  std::string account;
  std::string instrument;
  std::string_view style; // linear, inverse or spot
  std::string currency;
  numeric size;
  numeric entry_price;
  numeric mark_price;
  numeric realized_profit;
  numeric open_profit;
  numeric fees;      // paid
  numeric base_fees; // paid in the base coin, on spot
  numeric funding;   // received
  margin_figures margin;
};

/// A move of one instrument's market. What has no value stays as it is.
struct price_move {
  std::string instrument{};
  std::optional<numeric> mark{}; // these two then stand still
  std::optional<numeric> index{};
  std::optional<numeric> last{};
  std::optional<numeric> funding_rate{};
  numeric liquidity{};   // rests on each side of the mark until the next move
  bool releases = false; // mark and index follow the market again
  std::optional<std::int64_t> expires_in_ms{};
  bool has_gap = false;     // until the next move, others bid and offer only beyond the price band
  bool fails_stops = false; // until then, a stop that fires is refused without a reason
};

struct label_report {
  std::string account;
  std::string label;
  std::size_t uses = 0;
};

/// What tests and the control API may read and do without a client's login.
class market_control {
public:
  virtual ~market_control() = default;

  [[nodiscard]] virtual std::vector<order_report> open_orders() = 0;

  /// Labels that were ever used for more than one order: what must stay empty when each order is placed exactly once.
  [[nodiscard]] virtual std::vector<label_report> labels_used_twice() = 0;

  /// Fills (`amount` zero: all that is left) or cancels an open order as others on the market would; false when there
  /// is no such open order. `order_id` may be written ID@SYMBOL, and must be if two open orders have the id.
  virtual bool fill_order(const std::string& order_id, numeric amount, base::moment now) = 0;
  virtual bool cancel_order(const std::string& order_id, std::string_view reason, base::moment now) = 0;

  /// Makes up to `count` trades of `amount`, each with a resting order that is drawn by chance. Only orders that have
  /// more left than that are drawn, so none ends. Gives the ids of the trades.
  virtual std::vector<std::string> fill_partly(std::size_t count, numeric amount, base::moment now) = 0;

  /// Fires the stops that the move reaches. False: there is no such instrument, or it cannot expire.
  virtual bool move_price(const price_move& move, base::moment now) = 0;

  /// False: there is no such currency, or no room for the account.
  virtual bool set_balance(const std::string& account, const std::string& currency, numeric amount) = 0;

  /// Every instrument that an account has traded.
  [[nodiscard]] virtual std::vector<position_report> positions() = 0;
};

} // namespace cafnode::sim
