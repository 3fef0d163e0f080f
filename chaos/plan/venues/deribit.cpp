#include "chaos/plan/venues/simulated_venue.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::chaos {

namespace {

constexpr std::array deribit_markets{simulated_market{"BTC-PERPETUAL", "ETH-PERPETUAL"}};
constexpr std::array<std::string_view, 2> deribit_orders{"private/buy", "private/sell"};

constexpr std::array deribit_faults{
    drawn_kind{"exchange_close", "how", "code"},
    drawn_kind{"exchange_close", "how", "rst"},
    drawn_kind{"exchange_garble", "shape", "half_frame"},
    drawn_kind{"exchange_garble", "shape", "not_json"},
    drawn_kind{"exchange_garble", "shape", "reply_to_nobody"},
    drawn_kind{"exchange_test_request_storm", "count", "1"},
    drawn_kind{"exchange_test_request_storm", "count", "5"},
    drawn_kind{"exchange_test_request_storm", "count", "3"},
    drawn_kind{"exchange_expire_tokens"},
    drawn_kind{"exchange_mute"},
    drawn_kind{"exchange_freeze"},
    drawn_kind{"exchange_delay", "ms", "300"},
    drawn_kind{"exchange_drop_acks"},
    drawn_kind{"exchange_duplicate_replies"},
    drawn_kind{"exchange_delay_events", "ms", "700"},
    drawn_kind{"exchange_duplicate_events"},
    drawn_kind{"exchange_lose_events"},
    drawn_kind{"exchange_reorder_events"},
    drawn_kind{"exchange_refuse_auth"},
    drawn_kind{"exchange_late_cod", "ms", "3000"},
    drawn_kind{"exchange_no_cod"},
    drawn_kind{"exchange_query_lag"},
    drawn_kind{"exchange_maintenance"},
    drawn_kind{"exchange_settlement"},
    drawn_kind{"exchange_reject_next"},
    drawn_kind{"exchange_ignore_test"},
    drawn_kind{"exchange_ignore_upgrade"},
    drawn_kind{"exchange_refuse_upgrade"},
    drawn_kind{"exchange_stop_heartbeats"},
    drawn_kind{"exchange_execute_late", "ms", "1500"},
    drawn_kind{"exchange_execute_late", "ms", "3500"}, // longer than an answer is awaited
    drawn_kind{"exchange_gap"},
};

constexpr std::array deribit_pool_faults{drawn_kind{"exchange_close"},
                                         drawn_kind{"exchange_delay"},
                                         drawn_kind{"exchange_delay_events"},
                                         drawn_kind{"exchange_drop_acks"},
                                         drawn_kind{"exchange_duplicate_events"},
                                         drawn_kind{"exchange_duplicate_replies"},
                                         drawn_kind{"exchange_expire_tokens"},
                                         drawn_kind{"exchange_freeze"},
                                         drawn_kind{"exchange_garble"},
                                         drawn_kind{"exchange_lose_events"},
                                         drawn_kind{"exchange_maintenance"},
                                         drawn_kind{"exchange_mute"},
                                         drawn_kind{"exchange_no_cod"},
                                         drawn_kind{"exchange_query_lag"},
                                         drawn_kind{"exchange_rate_limit"},
                                         drawn_kind{"exchange_refuse_upgrade"},
                                         drawn_kind{"exchange_reorder_events"}};

void configure_deribit(const world_plan& world, conf::exchange_config& exchange) {
  exchange.rate.matching_burst = static_cast<std::uint32_t>(world.orders_burst);
}

std::string deribit_limits(const world_plan& world) {
  return fmt::format(R"({{"matching_per_second":{},"matching_burst":{}}})", world.orders_per_second,
                     world.orders_burst);
}

void draw_deribit(world_plan& world, std::size_t accounts, base::rng& chance) {
  if (world.pool)
    return;
  world.exchange_settings =
      fmt::format(R"({{"step_ms":50,"cod_delay_max_ms":{},"shuffle_ms":{},"matching_latency_ms":{},"accounts":{}}})",
                  chance.between(0, 400), chance.between(0, 20), chance.between(0, 5), accounts);
}

std::string json_rpc(std::string_view method, std::string_view params) {
  return fmt::format(R"({{"jsonrpc":"2.0","id":1,"method":"{}","params":{{{}}}}})", method, params);
}

std::string deribit_login(std::string_view key, std::string_view secret, std::int64_t) {
  return json_rpc(
      "public/auth",
      fmt::format(R"("grant_type":"client_credentials","client_id":"{}","client_secret":"{}")", key, secret));
}

std::string deribit_request(const foreign_request& wanted) {
  if (wanted.act == user_act::place)
    return json_rpc(deribit_orders[wanted.buys ? 0 : 1],
                    fmt::format(R"("instrument_name":"{}","type":"limit","amount":{},"price":{}{})",
                                deribit_markets[wanted.market].instrument, wanted.amount, wanted.price,
                                wanted.label.empty() ? "" : fmt::format(R"(,"label":"{}")", wanted.label)));
  if (wanted.act == user_act::edit)
    return json_rpc("private/edit", fmt::format(R"("order_id":"{}","amount":{},"price":{})", wanted.order_id,
                                                wanted.amount, wanted.price));
  return json_rpc("private/cancel", fmt::format(R"("order_id":"{}")", wanted.order_id));
}

} // namespace

constinit const simulated_venue simulated_deribit{
    .markets = deribit_markets,
    .has_spreads = true,
    .configure = configure_deribit,
    .limit_settings = deribit_limits,
    .draw_settings = draw_deribit,
    .faults = deribit_faults,
    .pool_faults = deribit_pool_faults,
    .late_execution = "exchange_execute_late",
    .late_cancel = "exchange_late_cod",
    .login_text = "public/auth",
    .order_texts = deribit_orders,
    .foreign = {"/ws/api/v2", deribit_login, "\"access_token\"", deribit_request, "/result/order/order_id"},
};

} // namespace cafnode::chaos
