#include "sim/dialects/binance/settings.hpp"

namespace cafnode::sim::binance {

std::vector<setting> settings::rows() {
  const std::vector<setting> own{
      {"credits", &credits, "enforce the limits of accounts, addresses and stream sockets"},
      {"weight_per_minute", &weight_per_minute, "request weight of an address; beyond: 429", 1},
      {"orders_per_10s", &orders_per_10s, "places and edits of an account; beyond: -1015", 1},
      {"orders_per_minute", &orders_per_minute, "the same for a minute", 1},
      {"socket_weight_is_shared", &socket_weight_is_shared,
       "the order socket and REST count one weight; else each its own"},
      {"warnings_max", &warnings_max, "requests within the Retry-After of a 429; one more bans the address"},
      {"warning_grace_ms", &warning_grace_ms, "requests so soon after a 429 do not count towards a ban"},
      {"ban_ms", &ban_ms, "how long an address gets 418; twice as long each time, up to 3 days"},
      {"ban_hits_sockets", &ban_hits_sockets, "open order sockets of a banned address get status 418"},
      {"socket_life_ms", &socket_life_ms, "every socket is closed at this age", 1},
      {"ping_every_ms", &ping_every_ms, "pause between ping frames", 1},
      {"pong_limit_ms", &pong_limit_ms, "a socket that has not echoed a ping by then is closed", 1},
      {"stream_messages_per_second", &stream_messages_per_second, "one more closes a stream socket", 1},
      {"socket_has_time", &socket_has_time, "the order socket knows the methods ping and time"},
      {"listen_key_life_ms", &listen_key_life_ms, "a listen key expires so long after its last renewal"},
      {"refuses_unknown_listen_key", &refuses_unknown_listen_key,
       "the upgrade with such a key gets 400; else the stream is silent"},
      {"open_orders_max", &open_orders_max, "of an account in one symbol"},
      {"stops_max", &stops_max, "waiting algo orders of an account, then -4045"},
      {"market_lots_max", &market_lots_max,
       "of a market order in a contract; 0: as of a limit order; read at the start", 0, 1'000'000},
      {"notional_min", &notional_min, "least value of an order that does not only reduce"},
      {"engine_delay_ms", &engine_delay_ms, "the way from the gateway to the engine takes up to this long"},
      {"engine_checks_socket_window", &engine_checks_socket_window,
       "the engine checks recvWindow for the order socket, as for REST"},
      {"engine_checks_stop_window", &engine_checks_stop_window, "the engine checks recvWindow for algo orders"},
      {"cancel_follows_orders", &cancel_follows_orders,
       "a cancel or edit waits for an order that is on its way to the engine"},
      {"cancelling_edit_is_refused", &cancelling_edit_is_refused,
       "an edit that cancels its order gets an error; else the order"},
      {"edit_cancels_as_expired", &edit_cancels_as_expired, "such an order ends as EXPIRED; else as CANCELED"},
      {"answers_have_averages", &answers_have_averages, "answers to order requests have avgPrice and cumQuote"},
      {"lists_keep_newest", &lists_keep_newest, "a list with startTime that is too long keeps its newest rows"},
      {"orders_listed_by_update", &orders_listed_by_update,
       "the times of allOrders mean the last change; else the creation"},
      {"query_lag_ms", &query_lag_ms, "orders and positions are shown up to this old, drawn for each query", 0,
       120'000},
      {"history_lag_ms", &history_lag_ms, "the same for allOrders and userTrades", 0, 120'000},
      {"unfilled_history_ms", &unfilled_history_ms,
       "orders that ended without a fill are kept so long after their creation"},
      {"shared_order_ids", &shared_order_ids, "each symbol counts order and trade ids by itself; read at the start"},
      {"edits_max", &edits_max, "of one order; a further edit gets -5026", 1, 1'000'000},
      {"needs_events", &needs_events, "a stream with ?listenKey= and without events= is mute"},
      {"lists_chinese_symbol", &lists_chinese_symbol, "ETHUSDT is called 测试USDT; read at the start"},
      {"allows_self_trades", &allows_self_trades, "else the account's own maker expires; read at the start"},
      {"counts_open_reduce_only", &counts_open_reduce_only, "such orders together must fit the position; at the start"},
      {"maker_levels", &maker_levels, "of each side of a book, if not 0; a snapshot has 500; read at the start", 0,
       2'000},
      {"countdown_delay_ms", &countdown_delay_ms, "from the end of a countdown to its first cancel"},
      {"countdown_cancel_every_ms", &countdown_cancel_every_ms, "pause between its cancels"},
      {"countdown_takes_stops", &countdown_takes_stops, "a countdown cancels waiting algo orders, too"},
      {"funding_every_ms", &funding_every_ms, "positions pay funding at multiples of this; 0: never"},
  };
  std::vector<setting> all = host_settings::rows();
  all.insert(all.end(), own.begin(), own.end());
  return all;
}

} // namespace cafnode::sim::binance
