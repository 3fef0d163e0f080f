#include "chaos/plan/venues/simulated_venue.hpp"
#include "runtime/net/signing.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::chaos {

namespace {

constexpr std::array bybit_markets{simulated_market{"BTCUSD", "ETHUSD", 1, "order.inverse"},
                                   simulated_market{"BTCUSDT", {}, 10'000, "order.linear"},
                                   simulated_market{"BTCUSDT", {}, 100'000, "order.spot"}};
constexpr std::array bybit_categories{conf::bybit_category::inverse, conf::bybit_category::linear,
                                      conf::bybit_category::spot};
constexpr std::array<std::string_view, 1> bybit_orders{"order.create"};

// Orders are valid for 5 s, and `orders.query_lag` is 2 s or 10 s: each lag is drawn within both, and beyond them.
constexpr std::array bybit_faults{
    drawn_kind{"exchange_close", "how", "code"},
    drawn_kind{"exchange_close", "how", "rst"},
    drawn_kind{"exchange_garble", "shape", "half_frame"},
    drawn_kind{"exchange_garble", "shape", "not_json"},
    drawn_kind{"exchange_garble", "shape", "reply_to_nobody"},
    drawn_kind{"exchange_mute"},
    drawn_kind{"exchange_freeze"},
    drawn_kind{"exchange_delay", "ms", "300"},
    drawn_kind{"exchange_drop_acks"},
    drawn_kind{"exchange_duplicate_replies"},
    drawn_kind{"exchange_delay_events", "ms", "700"},
    drawn_kind{"exchange_duplicate_events"},
    drawn_kind{"exchange_lose_events"},
    drawn_kind{"exchange_reorder_events"},
    drawn_kind{"exchange_refuse_auth", "code", "10003"},
    drawn_kind{"exchange_query_lag"},

    drawn_kind{"exchange_maintenance"},
    drawn_kind{"exchange_reject_next", "code", "10019"},
    drawn_kind{"exchange_rate_limit"},
    drawn_kind{"exchange_ignore_upgrade"},
    drawn_kind{"exchange_refuse_upgrade"},
    drawn_kind{"exchange_hold_orders", "ms", "1500"},
    drawn_kind{"exchange_hold_orders", "ms", "6000"},
    drawn_kind{"exchange_hold_orders", "ms", "20000"},
    drawn_kind{"exchange_delay_queries", "ms", "1500"},
    drawn_kind{"exchange_delay_queries", "ms", "4000"},
    drawn_kind{"exchange_unknown_outcome", "execute", "true"},
    drawn_kind{"exchange_unknown_outcome", "execute", "false"},
    drawn_kind{"exchange_fail_edits"},
    drawn_kind{"exchange_ignore_test"},
    drawn_kind{"exchange_execute_late", "ms", "1500"},
    drawn_kind{"exchange_forget_orders"},
    drawn_kind{"exchange_funding"},
    drawn_kind{"exchange_http_error"},
    drawn_kind{"exchange_bad_pages"},
    drawn_kind{"exchange_clock_offset", "ms", "3000"},
    drawn_kind{"exchange_clock_offset", "ms", "-3000"},
};

constexpr std::array bybit_pool_faults{
    drawn_kind{"exchange_close"},
    drawn_kind{"exchange_delay"},
    drawn_kind{"exchange_delay_events"},
    drawn_kind{"exchange_drop_acks"},
    drawn_kind{"exchange_duplicate_events"},
    drawn_kind{"exchange_duplicate_replies"},
    drawn_kind{"exchange_freeze"},
    drawn_kind{"exchange_garble"},
    drawn_kind{"exchange_lose_events"},
    drawn_kind{"exchange_maintenance"},
    drawn_kind{"exchange_mute"},
    drawn_kind{"exchange_query_lag"},
    drawn_kind{"exchange_rate_limit"},
    drawn_kind{"exchange_refuse_upgrade"},
    drawn_kind{"exchange_reorder_events"},
    drawn_kind{"exchange_delay_queries"},
    drawn_kind{"exchange_unknown_outcome", "execute", "true"},
    drawn_kind{"exchange_unknown_outcome", "execute", "false"},
    drawn_kind{"exchange_fail_edits"},
    drawn_kind{"exchange_forget_orders"},
    drawn_kind{"exchange_funding"},
    drawn_kind{"exchange_http_error"},
    drawn_kind{"exchange_bad_pages"},
    drawn_kind{"exchange_reject_next", "code", "10019"},
};

void configure_bybit(const world_plan& world, conf::exchange_config& exchange) {
  exchange.bybit.category = bybit_categories[world.market];
  exchange.cancel_on_disconnect = world.has_switch;
}

std::string bybit_limits(const world_plan& world) {
  return fmt::format(R"({{"orders_per_second":{}}})", world.orders_per_second);
}

/// Whatever Bybit's pages leave open is drawn, unless a promise rests on it. One order for each ID rests on either of
/// two things, so an exchange that forgets labels keeps within the lag.
void draw_bybit(world_plan& world, std::size_t accounts, base::rng& chance) {
  world.market = chance.next() % bybit_markets.size();
  world.query_lag = std::chrono::seconds{chance.chance(2, 3) ? 2 : 0};
  world.has_switch = chance.chance(1, 4);
  world.keeps_lag = chance.chance(1, 4);
  auto text = fmt::format(R"({{"step_ms":50,"accounts":{})", accounts);
  const auto set = [&text](std::string_view name, auto value) { text += fmt::format(R"(,"{}":{})", name, value); };
  for (const auto* name :
       {"engine_checks_window", "gateway_checks_label", "cancel_follows_orders", "crossing_amend_cancels",
        "failed_amend_is_told", "post_only_is_rejected", "double_filled", "cursor_on_last_page"})
    set(name, chance.chance(1, 2));
  set("shuffle_ms", chance.between(0, 20));
  set("engine_delay_ms", chance.between(0, 10));
  set("realtime_lag_ms", chance.chance(1, 2) ? chance.between(0, 300) : 0);
  set("history_lag_ms", chance.chance(1, 2) ? chance.between(0, 900) : 0);
  set("page_rows_max", chance.chance(1, 3) ? 8 : 0);
  set("recent_closed_max", chance.chance(1, 4) ? 3 : 500);
  set("funding_every_ms", chance.chance(1, 3) ? 7'000 : 28'800'000);
  if (world.keeps_lag)
    set("label_memory_ms", 0);
  if (world.has_switch) {
    set("dcp_accounts", R"("all")");
    set("dcp_window_ms", 3'000);
    set("dcp_cancel_every_ms", chance.chance(1, 2) ? 100 : 0);
  }
  world.exchange_settings = text + "}";
}

std::string bybit_login(std::string_view key, std::string_view secret, std::int64_t now_ms) {
  const auto expires_ms = now_ms + 10'000;
  return fmt::format(R"({{"op":"auth","args":["{}",{},"{}"]}})", key, expires_ms,
                     net::hmac_hex(secret, fmt::format("GET/realtime{}", expires_ms)));
}

std::string bybit_request(const foreign_request& wanted) {
  constexpr std::array operations{"order.create", "order.amend", "order.cancel"};
  auto params = fmt::format(R"("category":"{}","symbol":"{}")", conf::word_of(bybit_categories[wanted.market]),
                            bybit_markets[wanted.market].instrument);
  if (wanted.act == user_act::place)
    params += fmt::format(R"(,"side":"{}","orderType":"Limit","orderLinkId":"{}")", wanted.buys ? "Buy" : "Sell",
                          wanted.label);
  else
    params += fmt::format(R"(,"orderId":"{}")", wanted.order_id);
  if (wanted.act != user_act::cancel)
    params += fmt::format(R"(,"qty":"{}","price":"{}")", wanted.amount, wanted.price);
  return fmt::format(R"({{"header":{{"X-BAPI-TIMESTAMP":"{}"}},"op":"{}","args":[{{{}}}]}})", wanted.now_ms,
                     operations.at(static_cast<std::size_t>(wanted.act)), params);
}

} // namespace

constinit const simulated_venue simulated_bybit{
    .markets = bybit_markets,
    .has_thin_books = true,
    .lowest_tier = 10,
    .address_load = 8,
    .configure = configure_bybit,
    .limit_settings = bybit_limits,
    .draw_settings = draw_bybit,
    .faults = bybit_faults,
    .pool_faults = bybit_pool_faults,
    .late_execution = "exchange_hold_orders",
    .late_cancel = "exchange_late_cod",
    .login_text = R"("auth")",
    .order_texts = bybit_orders,
    .foreign = {"/v5/trade", bybit_login, R"("retCode":0)", bybit_request, "/data/orderId", "127.0.0.2"},
};

} // namespace cafnode::chaos
