#include "sim/dialects/deribit/settings.hpp"

#include <utility>

namespace cafnode::sim {

std::vector<setting> settings::rows() {
  return {
      {"connections_per_ip_max", &connections_per_ip_max, "open connections per address, 0 for no limit; beyond: 429"},
      {"address_refill_per_second", &address_refill_per_second,
       "refill of the bucket that measures an address's requests without a login", 1},
      {"sessions_per_key_max", &sessions_per_key_max, "named sessions per key; the next one ends the oldest", 1},
      {"request_bytes_max", &request_bytes_max, "longest request; beyond: -32600", 64},
      {"outbound_queue_limit", &outbound_queue_limit, "unread bytes per connection; beyond: connection_too_slow", 1024},
      {"too_slow_close_code", &too_slow_close_code, "close code of connection_too_slow", 1000, 4999},
      {"channels_per_connection_max", &channels_per_connection_max, "subscriptions of one connection", 1},
      {"http_recycle_ms", &http_recycle_ms, "an HTTP connection is closed after this time", 1},
      {"handshake_timeout_ms", &handshake_timeout_ms, "TLS and the first request must be in by then", 1},
      {"hb_interval_min_s", &hb_interval_min_s, "smallest heartbeat interval that is accepted", 1},
      {"hb_granularity_ms", &hb_granularity_ms, "test_request and heartbeat come this much after the interval"},
      {"hb_grace_ms", &hb_grace_ms, "an unanswered test_request closes after this time; 0: after one interval"},
      {"hb_answer", &hb_answer, "what answers a test_request", 0, 0, {"public_test_only", "any_request"}},
      {"hb_close_code", &hb_close_code, "close code of an unanswered test_request", 1000, 4999},
      {"hb_close_reason", &hb_close_reason, "close reason of an unanswered test_request"},
      {"hb_late_ms", &hb_late_ms, "an answer after this time counts as late"},
      {"idle_close_no_heartbeat_ms", &idle_close_no_heartbeat_ms,
       "closes a connection without heartbeat and subscription; 0: never"},
      {"idle_close_style", &idle_close_style, "how an idle connection ends", 0, 0, {"tcp_reset", "close_frame"}},
      {"token_expires_s", &token_expires_s, "expires_in of an access token", 1},
      {"signature_window_ms", &signature_window_ms, "a signature's timestamp may be this old", 1},
      {"login_failures_max", &login_failures_max, "failed logins per key before login_over_limit, 0 for no limit"},
      {"login_failures_window_ms", &login_failures_window_ms, "over which time failed logins count", 1},
      {"tokens_max", &tokens_max, "live tokens kept; beyond: the oldest dies", 16},
      {"cod_delay_min_ms", &cod_delay_min_ms, "cancel on disconnect: least delay"},
      {"cod_delay_max_ms", &cod_delay_max_ms, "cancel on disconnect: greatest delay"},
      {"credits", &credits, "whether requests cost credits"},
      {"credits_pool", &credits_pool, "credits an account can save up", 1},
      {"credits_per_second", &credits_per_second, "credits that come back each second", 1},
      {"credits_cost", &credits_cost, "credits of an ordinary request", 1},
      {"matching_burst", &matching_burst, "order requests at once", 1},
      {"matching_per_second", &matching_per_second, "order requests per second", 1},
      {"too_many_requests_close_code", &too_many_requests_close_code, "close code after 10028; 0: stays open", 0, 4999},
      {"matching_latency_ms", &matching_latency_ms, "time of one order request in the matching engine", 0, 60'000},
      {"matching_queue_max", &matching_queue_max, "waiting order requests per account and currency; beyond: 10047", 1},
      {"shuffle_ms", &shuffle_ms, "answers come up to this much later, out of order", 0, 60'000},
      {"events_before_reply_percent", &events_before_reply_percent, "how often an order's events overtake the reply", 0,
       100},
      {"stops_max", &stops_max, "waiting stops of an account; beyond: 11035; read at the start"},
      {"extra_instruments", &extra_instruments, "a chain of so many more options, without makers; read at the start", 0,
       20'000},
      {"chain_days", &chain_days, "the chain expires on so many mornings in turn, and is renewed; read at the start", 0,
       365},
      {"chain_tick_ms", &chain_tick_ms, "the chain's marks move this often; 0: with the index; read at the start"},
      {"funding_every_ms", &funding_every_ms, "perpetuals settle funding at multiples of this; 0: never"},
      {"testnet", &testnet, "the testnet flag of every answer"},
      {"version", &version, "version in the answers of public/test and public/hello"},
      {"step_ms", &step_ms, "how often the market moves", 1, 1000},
      {"accounts", &accounts, "extra accounts sim-key-1, sim-key-2, ...", 0, 10'000},
  };
}

std::string settings::conflict() const {
  return cod_delay_min_ms > cod_delay_max_ms ? "cod_delay_min_ms is greater than cod_delay_max_ms" : "";
}

base::result<settings, std::string> read_settings(const boost::json::object& given, settings base) {
  if (auto why = change_settings(base, given))
    return base::failure{std::move(*why)};
  return base;
}

std::string print_settings(settings values) {
  return print_values(values);
}

std::string explain_settings() {
  settings defaults;
  return explain_values(defaults);
}

} // namespace cafnode::sim
