#pragma once

#include "sim/dialects/binance/user_streams.hpp"
#include "sim/dialects/common/cancel_timers.hpp"
#include "sim/host/delivery.hpp"

namespace cafnode::sim::binance {

/// One request that is not for the matching engine. A reader gives its `result`, or notes a mistake in `given`.
struct query {
  host_services& host;
  backend& exchange;
  user_streams& users;
  cancel_timers& countdowns;
  request_params& given;
  const request_tag& tag;
  const std::string& key;
  std::chrono::milliseconds lag{}; // that a fault forces

  [[nodiscard]] account_records& records() const { return exchange.state_of(tag.account).records; }

  /// The one that `symbol` names, or all without it; none after a mistake.
  [[nodiscard]] std::vector<const symbol_row*> symbols() const;
};

/// Orders, trades and positions, which may lag.
[[nodiscard]] std::string query_order(query& asked);
[[nodiscard]] std::string list_open_orders(query& asked);
[[nodiscard]] std::string list_all_orders(query& asked);
[[nodiscard]] std::string query_algo(query& asked);
[[nodiscard]] std::string list_open_algos(query& asked);
[[nodiscard]] std::string list_all_algos(query& asked);
[[nodiscard]] std::string list_trades(query& asked);
/// Only the fees of trades, and funding.
[[nodiscard]] std::string list_income(query& asked);
[[nodiscard]] std::string list_positions(query& asked); // where there is a position or an open order
[[nodiscard]] std::string list_all_positions(query& asked);

} // namespace cafnode::sim::binance
