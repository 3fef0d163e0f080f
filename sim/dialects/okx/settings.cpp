#include "sim/dialects/okx/settings.hpp"

namespace cafnode::sim::okx {

std::vector<setting> settings::rows() {
  const std::vector<setting> own{
      {"credits", &credits, "enforce the limits of accounts and addresses"},
      {"orders_per_instrument", &orders_per_instrument,
       "each of place, amend and cancel in 2 s, then 50011; batches count apart, five times as many"},
      {"orders_per_account", &orders_per_account, "places and amends in 2 s, then 50061"},
      {"queries_max", &queries_max,
       "trade/order, orders-pending and fills, each in 2 s; the other endpoints in proportion"},
      {"address_dials_max", &address_dials_max, "WebSocket upgrades of an address in 1 s, then 429; 0: no limit"},
      {"socket_requests_max", &socket_requests_max,
       "logins and changes of subscriptions of a socket in an hour, then 60014"},
      {"channel_connections_max", &channel_connections_max, "sockets of an account on one private channel"},
      {"open_orders_max", &open_orders_max, "of an account in one instrument"},
      {"stops_max", &stops_max, "waiting algo orders of an account in one instrument, then 51261"},
      {"market_lots_max", &market_lots_max,
       "of a market order in a contract; 0: as of a limit order; read at the start", 0, 1'000'000},
      {"account_orders_max", &account_orders_max, "open orders of an account"},
      {"idle_cut_ms", &idle_cut_ms, "a socket to which nothing was sent for this long is closed with 4004"},
      {"notice_ms", &notice_ms, "from notice 64008 to the close"},
      {"passphrase", &passphrase, "of every key that POST /keys gave none"},
      {"demo", &demo, "keys are for demo trading: REST needs x-simulated-trading: 1; else it is refused"},
      {"failed_login_closes", &failed_login_closes, "a socket whose login failed is closed with 4001"},
      {"position_mode", &position_mode, "of accounts that have set none", 0, 0, {"net_mode", "long_short_mode"}},
      {"account_level", &account_level, "acctLv; 1 trades only spot, and from 3 on spot needs tdMode cross", 1, 4},
      {"listed_code_offset", &listed_code_offset, "each published instIdCode is off by this, so sockets refuse it"},
      {"engine_delay_ms", &engine_delay_ms, "the engine acts up to this long after an order request was answered"},
      {"engine_checks_deadline", &engine_checks_deadline,
       "the engine checks expTime again; else only the gateway does"},
      {"spot_fee_in_base", &spot_fee_in_base, "a spot buy pays its fee in the base coin; read at the start"},
      {"cancel_follows_orders", &cancel_follows_orders,
       "a cancel or amend waits for an order that was taken; else it is refused"},
      {"amends_under_way_max", &amends_under_way_max, "of one order, then 51513"},
      {"crossing_amend_cancels", &crossing_amend_cancels,
       "a post-only amend that would trade cancels the order; else it fails late"},
      {"crossing_post_only_goes_live", &crossing_post_only_goes_live,
       "a post-only order that would trade is pushed as live before its cancel"},
      {"auto_borrow", &auto_borrow, "what the account's configuration says of autoLoan"},
      {"prevents_self_trades", &prevents_self_trades,
       "an account's own resting order is cancelled, not traded with; read at the start"},
      {"liquidation_is_pushed", &liquidation_is_pushed, "a liquidation is on the orders channel, too"},
      {"repeat_percent", &repeat_percent, "chance that an order update is sent again, with another uTime", 0, 100},
      {"query_lag_ms", &query_lag_ms, "trade/order, orders-pending and positions show a state up to this old", 0,
       120'000},
      {"history_lag_ms", &history_lag_ms, "the same for the history of orders and for fills", 0, 120'000},
      {"unfilled_history_ms", &unfilled_history_ms, "how long cancelled orders that never traded are kept"},
      {"page_rows_max", &page_rows_max, "above 0: no page is longer, so that a short page need not be the last"},
      {"timer_min_s", &timer_min_s, "shortest timeOut of cancel-all-after", 1, 120},
      {"timer_tags_max", &timer_tags_max, "running timers with a tag, per account, then 51071"},
      {"timer_delay_ms", &timer_delay_ms, "from the end of a timer to its first cancel"},
      {"timer_cancel_every_ms", &timer_cancel_every_ms, "pause between the cancels of a timer"},
      {"timer_takes_stops", &timer_takes_stops, "cancel-all-after cancels waiting algo orders, too"},
      {"book_idle_ms", &book_idle_ms, "a book that has not changed for this long is sent an empty update", 1},
      {"funding_every_ms", &funding_every_ms, "swaps pay funding at multiples of this; 0: never"},
  };
  std::vector<setting> all = host_settings::rows();
  all.insert(all.end(), own.begin(), own.end());
  return all;
}

} // namespace cafnode::sim::okx
