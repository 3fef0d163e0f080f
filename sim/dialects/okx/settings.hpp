#pragma once

#include "sim/host/host_services.hpp"

namespace cafnode::sim::okx {

/// OKX's limits, and each behaviour that its documentation leaves open. `rows` says what they mean.
struct settings final : host_settings {
  settings() {
    connections_per_ip_max = 1'000;
    request_bytes_max = 65'536;
    too_slow_close_code = 4005;
  }

  [[nodiscard]] std::vector<setting> rows() override;

  bool credits = true;
  std::int64_t orders_per_instrument = 60;
  std::int64_t orders_per_account = 1'000;
  std::int64_t queries_max = 60;
  std::int64_t address_dials_max = 3;
  std::int64_t socket_requests_max = 480;
  std::int64_t channel_connections_max = 30;
  std::int64_t open_orders_max = 500;
  std::int64_t stops_max = 100;
  std::int64_t market_lots_max = 0;
  std::int64_t account_orders_max = 4'000;
  std::int64_t idle_cut_ms = 30'000;
  std::int64_t notice_ms = 60'000;
  std::string passphrase = "sim-passphrase";
  bool demo = false;
  bool failed_login_closes = true;
  std::string position_mode = "net_mode";
  std::int64_t account_level = 2;
  std::int64_t listed_code_offset = 0;
  std::int64_t engine_delay_ms = 2;
  bool engine_checks_deadline = false;
  bool spot_fee_in_base = false;
  bool cancel_follows_orders = true;
  std::int64_t amends_under_way_max = 3;
  bool crossing_amend_cancels = true;
  bool crossing_post_only_goes_live = false;
  bool auto_borrow = false;
  bool prevents_self_trades = true;
  bool liquidation_is_pushed = true;
  std::int64_t repeat_percent = 0;
  std::int64_t query_lag_ms = 0;
  std::int64_t history_lag_ms = 0;
  std::int64_t unfilled_history_ms = 7'200'000;
  std::int64_t page_rows_max = 0;
  std::int64_t timer_min_s = 10;
  std::int64_t timer_tags_max = 20;
  std::int64_t timer_delay_ms = 0;
  std::int64_t timer_cancel_every_ms = 0;
  bool timer_takes_stops = false;
  std::int64_t book_idle_ms = 60'000;
  std::int64_t funding_every_ms = 28'800'000;
};

/// The settings of a host that serves OKX.
[[nodiscard]] inline const settings& settings_of(const host_services& host) {
  return static_cast<const settings&>(host.options);
}

} // namespace cafnode::sim::okx
