#pragma once

#include "sim/dialects/binance/queries.hpp"

namespace cafnode::sim::binance {

/// Money and configuration.
[[nodiscard]] std::string list_balances(query& asked);
[[nodiscard]] std::string describe_account(query& asked);
[[nodiscard]] std::string describe_config(query& asked);
[[nodiscard]] std::string list_symbol_configs(query& asked);
[[nodiscard]] std::string list_brackets(query& asked);
[[nodiscard]] std::string set_leverage(query& asked);
[[nodiscard]] std::string read_position_mode(query& asked);
[[nodiscard]] std::string change_position_mode(query& asked);
[[nodiscard]] std::string set_countdown(query& asked);

[[nodiscard]] std::string start_listen_key(query& asked);
[[nodiscard]] std::string renew_listen_key(query& asked);
[[nodiscard]] std::string stop_listen_key(query& asked);

/// Only on the order socket.
[[nodiscard]] std::string log_on(query& asked);
[[nodiscard]] std::string describe_session(query& asked);
[[nodiscard]] std::string log_out(query& asked);

} // namespace cafnode::sim::binance
