#include "chaos/plan/venues/common_draws.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "runtime/net/signing.hpp"

#include <fmt/format.h>

#include <array>
#include <map>

namespace cafnode::chaos {

namespace {

constexpr std::array binance_markets{simulated_market{.instrument = "BTCUSDT",
                                                      .hedge_instrument = "ETHUSDT",
                                                      .plan_units = 10'000,
                                                      .twin_instrument = "BTCUSDC",
                                                      .units_per_coin = 1}};
constexpr std::array<std::string_view, 1> binance_orders{"order.place"};

constexpr drawn_kind key_expires{"exchange_expire_tokens"};
constexpr drawn_kind long_warning{"exchange_rate_limit", "retry_after_s", "4"};
constexpr auto binance_faults =
    joined(common_faults, std::array{key_expires, key_expires, long_warning, drawn_kind{"exchange_fire_timers"}});
// A countdown that fires early looks like a person, and pools are held to restoring what it takes.
constexpr auto binance_pool_faults = joined(common_pool_faults, std::array{key_expires, key_expires, long_warning});

void configure_binance(const world_plan& world, conf::exchange_config& exchange) {
  exchange.cancel_on_disconnect = world.cancel_after.count() != 0;
  exchange.orders.exclusive_account = world.is_exclusive;
  if (exchange.cancel_on_disconnect)
    exchange.cancel_after = world.cancel_after;
  exchange.binance.listen_key_every = std::chrono::seconds{15};
  if (world.socket_age.count() != 0)
    exchange.binance.renew_after = world.socket_age * 3 / 4;
}

std::string binance_limits(const world_plan& world) {
  return fmt::format(
      R"({{"orders_per_10s":{},"orders_per_minute":{},"notional_min":1,"allows_self_trades":{},"socket_life_ms":{}}})",
      15 * world.orders_per_second, 60 * world.orders_per_second, world.self_trades != self_trade_rule::cancel_maker,
      world.socket_age.count() != 0 ? world.socket_age.count() : 86'400'000);
}

/// Whatever Binance's pages leave open is drawn.
void draw_binance(world_plan& world, std::size_t accounts, base::rng& chance) {
  world.query_lag = std::chrono::seconds{chance.chance(2, 3) ? 2 : 0};
  world.keeps_lag = chance.chance(2, 3);
  world.is_exclusive = world.has_switch = chance.chance(1, 2);
  world.cancel_after = std::chrono::seconds{world.has_switch ? 30 : 0};
  world.socket_age = std::chrono::seconds{!chance.chance(1, 6) ? 0 : world.has_switch ? 120 : 40}; // both cost weight
  settings_text settings{accounts};
  for (const auto* name : {"engine_checks_socket_window", "cancel_follows_orders", "cancelling_edit_is_refused",
                           "edit_cancels_as_expired", "answers_have_averages", "lists_keep_newest",
                           "orders_listed_by_update", "refuses_unknown_listen_key", "ban_hits_sockets"})
    settings.set(name, chance.chance(1, 2));
  draw_delays(settings, chance);
  settings.set("listen_key_life_ms", 45'000);
  settings.set("countdown_cancel_every_ms", chance.chance(1, 2) ? 10 : 0);
  world.exchange_settings = settings.text();
}

/// Each request is signed, so there is no login.
std::string binance_greeting(std::string_view, std::string_view, std::int64_t) {
  return R"({"id":1,"method":"session.status"})";
}

std::string binance_request(const foreign_request& wanted) {
  constexpr std::array methods{"order.place", "order.modify", "order.cancel"};
  std::map<std::string, std::string> params{{"apiKey", wanted.key},
                                            {"symbol", std::string{binance_markets.at(wanted.market).instrument}},
                                            {"timestamp", std::to_string(wanted.now_ms)}};
  if (wanted.act == user_act::place)
    params.insert({{"type", "LIMIT"}, {"timeInForce", "GTC"}});
  else
    params.emplace("orderId", wanted.order_id);
  if (wanted.act == user_act::place && !wanted.label.empty())
    params.emplace("newClientOrderId", wanted.label);
  if (wanted.act != user_act::cancel)
    params.insert({{"side", wanted.buys ? "BUY" : "SELL"}, {"quantity", wanted.amount}, {"price", wanted.price}});
  std::string signed_text;
  std::string members;
  for (const auto& [name, value] : params) {
    signed_text += fmt::format("{}{}={}", signed_text.empty() ? "" : "&", name, value);
    members += fmt::format(R"("{}":"{}",)", name, value);
  }
  return fmt::format(R"({{"id":2,"method":"{}","params":{{{}"signature":"{}"}}}})",
                     methods.at(static_cast<std::size_t>(wanted.act)), members,
                     net::hmac_hex(wanted.secret, signed_text));
}

} // namespace

constinit const simulated_venue simulated_binance{
    .markets = binance_markets,
    .has_thin_books = true,
    .lowest_tier = 20,
    .address_load = 8,
    .configure = configure_binance,
    .limit_settings = binance_limits,
    .draw_settings = draw_binance,
    .faults = binance_faults,
    .pool_faults = binance_pool_faults,
    .late_execution = "exchange_hold_orders",
    .late_cancel = "exchange_late_cod",
    .login_text = "session.",
    .order_texts = binance_orders,
    .foreign = {"/ws-fapi/v1", binance_greeting, R"("status":200)", binance_request, "/result/orderId", "127.0.0.2"},
    .timer_path = "/fapi/v1/countdownCancelAll",
    .has_listen_key = true,
};

} // namespace cafnode::chaos
