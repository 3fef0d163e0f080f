#pragma once

#include "sim/dialects/deribit/exchange.hpp"
#include "sim/engine/market_control.hpp"
#include "sim/engine/number.hpp"

#include <chrono>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::sim {

/// The answer of a call that will be executed later has this code: the client must not be answered at all.
inline constexpr int answer_withheld = -1;

/// What tests and the fault controls may look at and do behind the clients' backs.
class inspection : public market_control {
public:
  [[nodiscard]] virtual std::vector<order_report> open_orders_by_label(const std::string& label) = 0;
  [[nodiscard]] virtual std::map<std::uint64_t, std::size_t> open_orders_by_connection() = 0;

  /// While settlement runs, matching methods answer 10041; under maintenance, all methods answer 11051.
  virtual void set_settlement(bool running) = 0;
  virtual void set_maintenance(bool on, base::moment now) = 0;
  /// How old the answers of open-order and state queries are, up to 30 s; may be set for one call alone.
  virtual void set_query_lag(std::chrono::milliseconds lag) = 0;

  /// Closes that part of every position of an account, or of all accounts if it is empty. With a `state` of the channel
  /// user.liquidation, it is moved away without a trade.
  virtual void liquidate(std::string_view account, base::moment now, std::int64_t percent, std::string_view state) = 0;

  /// See ledger::book_for_positions.
  virtual void book_for_positions(std::string_view account, const std::string& word, numeric amount,
                                  base::moment now) = 0;

  /// Settles the funding of their perpetuals.
  virtual void pay_funding(std::string_view account, base::moment now) = 0;

  /// Calls of `method` are executed this much later and never answered (`answer_withheld`); zero ends it.
  virtual void execute_late(const std::string& method, std::chrono::milliseconds by) = 0;
};

/// The inspection of an exchange that `make_exchange` made.
[[nodiscard]] inspection& inspect(exchange& made);

} // namespace cafnode::sim
