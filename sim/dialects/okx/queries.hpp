#pragma once

#include "sim/dialects/common/cancel_timers.hpp"
#include "sim/dialects/okx/access_control.hpp"

namespace cafnode::sim::okx {

/// One request over REST that is no order request.
struct query {
  host_services& host;
  backend& exchange;
  access_control& access;
  cancel_timers& timers;
  params& given;
  const request_tag& tag;
  std::chrono::milliseconds lag{}; // that a fault asks for
};

/// Each gives the rows of its endpoint's `data`, which are void if it notes a mistake in `given`.
[[nodiscard]] std::string server_time(query& asked);
[[nodiscard]] std::string list_instruments(query& asked);
[[nodiscard]] std::string list_tickers(query& asked);
[[nodiscard]] std::string read_ticker(query& asked);
[[nodiscard]] std::string read_book(query& asked);
[[nodiscard]] std::string read_order(query& asked);
[[nodiscard]] std::string list_pending(query& asked);
[[nodiscard]] std::string list_history(query& asked);
[[nodiscard]] std::string list_fills(query& asked);
[[nodiscard]] std::string list_positions(query& asked);
[[nodiscard]] std::string read_balance(query& asked);
[[nodiscard]] std::string read_config(query& asked);
[[nodiscard]] std::string list_currencies(query& asked);
[[nodiscard]] std::string set_position_mode(query& asked);
[[nodiscard]] std::string cancel_all_after(query& asked);
[[nodiscard]] std::string read_algo(query& asked);
[[nodiscard]] std::string list_algos(query& asked);
[[nodiscard]] std::string list_candles(query& asked);
[[nodiscard]] std::string read_funding_rate(query& asked);
[[nodiscard]] std::string list_open_interest(query& asked);
[[nodiscard]] std::string read_leverage(query& asked);
[[nodiscard]] std::string set_leverage(query& asked);
[[nodiscard]] std::string list_bills(query& asked); // only funding

} // namespace cafnode::sim::okx
