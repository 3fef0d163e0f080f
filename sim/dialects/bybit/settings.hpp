#pragma once

#include "sim/host/host_settings.hpp"

namespace cafnode::sim::bybit {

/// Bybit's limits, and each behaviour that its documentation leaves open. `rows` says what they mean.
struct settings final : host_settings {
  settings() { connections_per_ip_max = 1'000; }

  [[nodiscard]] std::vector<setting> rows() override;

  bool credits = true;
  std::int64_t orders_per_second = 10;
  std::int64_t queries_per_second = 50;
  std::int64_t address_requests_max = 600;
  std::int64_t address_dials_max = 500;
  std::int64_t ban_ms = 600'000;
  std::int64_t private_sockets_max = 100;
  std::int64_t open_orders_max = 500;
  std::int64_t stops_max = 10;
  std::int64_t market_lots_max = 0;
  std::int64_t idle_cut_ms = 600'000;
  std::int64_t idle_scan_ms = 30'000;
  std::int64_t engine_delay_ms = 2;
  bool engine_checks_window = false;
  std::int64_t bid_floor_percent = 0;
  bool gateway_checks_label = true;
  std::int64_t label_memory_ms = 604'800'000;
  bool spot_fee_in_base = false;
  bool cancel_follows_orders = true;
  bool amend_qty_includes_fills = true;
  bool crossing_amend_cancels = true;
  bool failed_amend_is_told = true;
  bool post_only_is_rejected = false;
  bool has_trade_socket = true;
  std::int64_t edit_band_percent = 0;
  std::string pre_market;
  bool double_filled = true;
  bool shared_order_ids = false;
  std::int64_t realtime_lag_ms = 0;
  std::int64_t history_lag_ms = 0;
  std::int64_t recent_closed_max = 500;
  std::int64_t unfilled_history_ms = 86'400'000;
  std::int64_t page_rows_max = 0;
  bool cursor_on_last_page = true;
  std::int64_t book_u_step_max = 1;
  std::int64_t funding_every_ms = 28'800'000;
  std::string dcp_accounts;
  std::int64_t dcp_window_ms = 10'000;
  std::int64_t dcp_change_ms = 10'000;
  std::int64_t dcp_cancel_every_ms = 0;
  bool dcp_needs_pings = true;
  bool dcp_takes_stops = true;
};

} // namespace cafnode::sim::bybit
