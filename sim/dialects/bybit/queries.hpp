#pragma once

#include "sim/dialects/bybit/backend.hpp"
#include "sim/dialects/bybit/params.hpp"

namespace cafnode::sim::bybit {

/// One request over REST that is no order request.
struct query {
  host_services& host;
  backend& exchange;
  params& given;
  std::uint64_t connection = 0;
  std::string account{}; // empty for a public one
  std::string key{};
  std::chrono::milliseconds lag{}; // that a fault asks for
};

/// Each gives the `result` of its endpoint, which is void if it notes a mistake in `given`.
[[nodiscard]] std::string server_time(query& asked);
[[nodiscard]] std::string list_instruments(query& asked);
[[nodiscard]] std::string list_tickers(query& asked);
[[nodiscard]] std::string read_book(query& asked);
[[nodiscard]] std::string list_realtime(query& asked);
[[nodiscard]] std::string list_history(query& asked);
[[nodiscard]] std::string list_executions(query& asked);
[[nodiscard]] std::string list_positions(query& asked);
[[nodiscard]] std::string switch_mode(query& asked);
[[nodiscard]] std::string read_wallet(query& asked);
[[nodiscard]] std::string describe_account(query& asked);
[[nodiscard]] std::string describe_key(query& asked);
[[nodiscard]] std::string list_coins(query& asked);
[[nodiscard]] std::string list_klines(query& asked);
[[nodiscard]] std::string set_leverage(query& asked);
[[nodiscard]] std::string list_transactions(query& asked); // only funding

} // namespace cafnode::sim::bybit
