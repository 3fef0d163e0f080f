#include "sim/dialects/bybit/settings.hpp"

namespace cafnode::sim::bybit {

std::vector<setting> settings::rows() {
  const std::vector<setting> own{
      {"credits", &credits, "enforce the limits of accounts and addresses"},
      {"orders_per_second", &orders_per_second,
       "each of create, amend, cancel and cancel-all, per account; twice that for spot but amend"},
      {"queries_per_second", &queries_per_second, "each private query, per account"},
      {"address_requests_max", &address_requests_max, "HTTP requests of an address in 5 s; one more bans it"},
      {"address_dials_max", &address_dials_max, "WebSocket upgrades of an address in 5 min; one more bans it"},
      {"ban_ms", &ban_ms, "how long a banned address gets 403"},
      {"private_sockets_max", &private_sockets_max, "logged-in sockets of an account; the next login gets 10003"},
      {"open_orders_max", &open_orders_max, "of an account in one symbol"},
      {"stops_max", &stops_max, "waiting stops of an account in one symbol, then 110009"},
      {"market_lots_max", &market_lots_max,
       "of a market order in a contract; 0: as of a limit order; read at the start", 0, 1'000'000},
      {"idle_cut_ms", &idle_cut_ms, "a socket without ping or data is cut after this, unless it gave max_active_time"},
      {"idle_scan_ms", &idle_scan_ms, "how often idle sockets are looked for"},
      {"engine_delay_ms", &engine_delay_ms, "the engine acts up to this long after an order request was answered"},
      {"engine_checks_window", &engine_checks_window, "the engine checks the receive window, as the gateway does"},
      {"bid_floor_percent", &bid_floor_percent, "a limit buy below this share of the mark price is refused", 0, 100},
      {"gateway_checks_label", &gateway_checks_label,
       "a used orderLinkId gets 110072; else it is taken, then rejected on the stream"},
      {"label_memory_ms", &label_memory_ms, "how long the orderLinkId of a closed order stays used"},
      {"spot_fee_in_base", &spot_fee_in_base, "a spot buy pays its fee in the base coin; read at the start"},
      {"cancel_follows_orders", &cancel_follows_orders,
       "a cancel or amend waits for an order that was taken; else it gets 110001"},
      {"amend_qty_includes_fills", &amend_qty_includes_fills, "an amend's qty is the new total; else the open rest"},
      {"crossing_amend_cancels", &crossing_amend_cancels,
       "a post-only amend that would trade cancels the order; else it fails late"},
      {"failed_amend_is_told", &failed_amend_is_told,
       "an amend that fails late pushes the unchanged order with a rejectReason"},
      {"post_only_is_rejected", &post_only_is_rejected,
       "a post-only order that would trade ends as Rejected; else as Cancelled"},
      {"has_trade_socket", &has_trade_socket, "false: /v5/trade is not there, as at demo trading"},
      {"edit_band_percent", &edit_band_percent,
       "an edit moves a contract's bid to this percentage of the mark at most; 0: no band", 0, 200},
      {"pre_market", &pre_market, "this contract is listed only with status=PreLaunch"},
      {"double_filled", &double_filled, "a cancel that loses against a fill pushes a second Filled"},
      {"shared_order_ids", &shared_order_ids,
       "each symbol counts order ids by itself, so they repeat; read at the start"},
      {"realtime_lag_ms", &realtime_lag_ms,
       "order/realtime and position/list show a state up to this old, drawn for each query", 0, 120'000},
      {"history_lag_ms", &history_lag_ms, "the same for order/history and execution/list", 0, 120'000},
      {"recent_closed_max", &recent_closed_max, "closed orders of a category that order/realtime knows"},
      {"unfilled_history_ms", &unfilled_history_ms, "how long order/history keeps orders that never traded"},
      {"page_rows_max", &page_rows_max, "above 0: no page of a list is longer"},
      {"cursor_on_last_page", &cursor_on_last_page,
       "the last page of orders or executions has a cursor to an empty page"},
      {"book_u_step_max", &book_u_step_max, "a book's u rises by 1 to this much", 1},
      {"funding_every_ms", &funding_every_ms, "positions pay funding at multiples of this; 0: never"},
      {"dcp_accounts", &dcp_accounts, "accounts that have DCP: names with commas between them, or all"},
      {"dcp_window_ms", &dcp_window_ms, "the DCP window of an account that has set none"},
      {"dcp_change_ms", &dcp_change_ms, "until a new DCP window holds"},
      {"dcp_cancel_every_ms", &dcp_cancel_every_ms, "pause between the cancels of DCP"},
      {"dcp_takes_stops", &dcp_takes_stops, "DCP cancels waiting stops, too"},
      {"dcp_needs_pings", &dcp_needs_pings, "only pings hold DCP off; else any open socket that subscribed does"},
  };
  std::vector<setting> all = host_settings::rows();
  all.insert(all.end(), own.begin(), own.end());
  return all;
}

} // namespace cafnode::sim::bybit
