#include "chaos/plan/venues/common_draws.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "runtime/net/signing.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::chaos {

namespace {

constexpr std::array bybit_markets{simulated_market{"BTCUSD", "ETHUSD", 1, "order.inverse"},
                                   simulated_market{"BTCUSDT", {}, 10'000, "order.linear", {}, 1},
                                   simulated_market{"BTCUSDT", {}, 100'000, "order.spot", {}, 1}};
constexpr std::array bybit_categories{conf::bybit_category::inverse, conf::bybit_category::linear,
                                      conf::bybit_category::spot};
constexpr std::array<std::string_view, 1> bybit_orders{"order.create"};

void configure_bybit(const world_plan& world, conf::exchange_config& exchange) {
  exchange.bybit.category = bybit_categories[world.market];
  exchange.cancel_on_disconnect = world.has_switch;
  exchange.orders.exclusive_account = world.is_exclusive;
  if (world.self_trades != self_trade_rule::cancel_maker) // at Bybit, the order names the rule
    exchange.orders.self_trade = conf::self_trade_rule::allow;
}

std::string bybit_limits(const world_plan& world) {
  return fmt::format(R"({{"orders_per_second":{}}})", world.orders_per_second);
}

/// Whatever Bybit's pages leave open is drawn, unless a promise rests on it. One order for each ID rests on either of
/// two things, so an exchange that forgets labels keeps within the lag.
void draw_bybit(world_plan& world, std::size_t accounts, base::rng& chance) {
  world.market = chance.next() % bybit_markets.size();
  world.query_lag = std::chrono::seconds{chance.chance(2, 3) ? 2 : 0};
  world.is_exclusive = world.has_switch = chance.chance(1, 4);
  world.keeps_lag = chance.chance(1, 4);
  settings_text settings{accounts};
  for (const auto* name :
       {"engine_checks_window", "gateway_checks_label", "cancel_follows_orders", "crossing_amend_cancels",
        "failed_amend_is_told", "post_only_is_rejected", "double_filled", "cursor_on_last_page"})
    settings.set(name, chance.chance(1, 2));
  settings.set("shuffle_ms", chance.between(0, 20));
  settings.set("engine_delay_ms", chance.between(0, 10));
  settings.set("realtime_lag_ms", chance.chance(1, 2) ? chance.between(0, 300) : 0);
  settings.set("history_lag_ms", chance.chance(1, 2) ? chance.between(0, 900) : 0);
  settings.set("page_rows_max", chance.chance(1, 3) ? 8 : 0);
  settings.set("recent_closed_max", chance.chance(1, 4) ? 3 : 500);
  settings.set("funding_every_ms", chance.chance(1, 3) ? 7'000 : 28'800'000);
  settings.set("bid_floor_percent", 10);
  if (world.keeps_lag)
    settings.set("label_memory_ms", 0);
  if (world.has_switch) {
    settings.set("dcp_accounts", R"("all")");
    settings.set("dcp_window_ms", 3'000);
    settings.set("dcp_cancel_every_ms", chance.chance(1, 2) ? 100 : 0);
  }
  world.exchange_settings = settings.text();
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
    .faults = common_faults,
    .pool_faults = common_pool_faults,
    .late_execution = "exchange_hold_orders",
    .late_cancel = "exchange_late_cod",
    .login_text = R"("auth")",
    .order_texts = bybit_orders,
    .foreign = {"/v5/trade", bybit_login, R"("retCode":0)", bybit_request, "/data/orderId", "127.0.0.2"},
};

} // namespace cafnode::chaos
