#pragma once

#include "sim/host/host_services.hpp"

namespace cafnode::sim::binance {

/// Binance's limits, and each behaviour that its documentation leaves open. `rows` says what they mean.
struct settings final : host_settings {
  settings() { connections_per_ip_max = 1'000; }

  [[nodiscard]] std::vector<setting> rows() override;

  bool credits = true;
  std::int64_t weight_per_minute = 2'400;
  std::int64_t orders_per_10s = 300;
  std::int64_t orders_per_minute = 1'200;
  bool socket_weight_is_shared = false;
  std::int64_t warnings_max = 5;
  std::int64_t warning_grace_ms = 1'000;
  std::int64_t ban_ms = 120'000;
  bool ban_hits_sockets = true;
  std::int64_t socket_life_ms = 86'400'000;
  std::int64_t ping_every_ms = 180'000;
  std::int64_t pong_limit_ms = 600'000;
  std::int64_t stream_messages_per_second = 10;
  bool socket_has_time = false;
  std::int64_t listen_key_life_ms = 3'600'000;
  bool refuses_unknown_listen_key = false;
  std::int64_t open_orders_max = 200;
  std::int64_t stops_max = 200;
  std::int64_t market_lots_max = 0;
  std::int64_t maker_levels = 0;
  std::int64_t notional_min = 5;
  std::int64_t engine_delay_ms = 2;
  bool engine_checks_socket_window = true;
  bool engine_checks_stop_window = false;
  bool cancel_follows_orders = true;
  bool cancelling_edit_is_refused = false;
  bool edit_cancels_as_expired = false;
  bool answers_have_averages = false;
  bool lists_keep_newest = false;
  bool orders_listed_by_update = false;
  std::int64_t query_lag_ms = 0;
  std::int64_t history_lag_ms = 0;
  std::int64_t unfilled_history_ms = 259'200'000;
  bool shared_order_ids = true;
  std::int64_t edits_max = 10'000;
  bool needs_events = false;
  bool lists_chinese_symbol = false;
  bool allows_self_trades = false;
  bool counts_open_reduce_only = false;
  std::int64_t countdown_delay_ms = 0;
  std::int64_t countdown_cancel_every_ms = 0;
  bool countdown_takes_stops = false;
  std::int64_t funding_every_ms = 28'800'000;
};

/// The settings of a host that serves Binance.
[[nodiscard]] inline const settings& settings_of(const host_services& host) {
  return static_cast<const settings&>(host.options);
}

} // namespace cafnode::sim::binance
